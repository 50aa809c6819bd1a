//! What Network draws for a process: the majorities that it belongs to, its value, and its tallies.

use super::*;
use crate::algorithms::replication::parts::{SLATE, value_color};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &Paxos, parts: &mut ProcessParts, env: &LocalEnv) {
    parts.fill(fill(process));

    // A value can't get lost, because these two sets overlap once both are majorities.
    let Stable { promised, accepted, .. } = process.stable;
    if let Some(Vote { value, .. }) = accepted {
        parts.outline(PartItem::new(format!("accepted {value}")).color(value_color(value)), [env.me]);
    }
    if let Some(ballot) = promised {
        parts.outline(PartItem::new(format!("promised {ballot}")).style(PartStyle::Waiting), [env.me]);
    }

    // A proposer shows its promises, each in the color of the value that it reported.
    let has_proposed = (*process.learned).as_ref().is_some_and(|learned| learned.ballot.proposer == env.me);
    if let Some(attempt) = &process.attempt {
        let pip = |(acceptor, vote): (&ProcessId, &Option<Vote>)| {
            PartItem::new(acceptor).color(vote.map_or(SLATE, |vote| value_color(vote.value)))
        };
        let silent = ProcessId::all(env.process_count).filter(|acceptor| !attempt.promises.contains_key(acceptor));
        let pips = attempt.promises.iter().map(pip).chain(silent.map(|acceptor| PartItem::new(acceptor).pending(true)));
        parts.tally("promises", pips, u32::from(process.quorums.promises));
    } else if has_proposed {
        parts.column("promises", "promises");
    } else {
        let item = |Vote { ballot, value }| PartItem::new(value).under(ballot).color(value_color(value));
        parts.cells("accepted", accepted.map(item));
    }
    if process.attempt.is_some() || has_proposed || process.quorums.fast_votes.is_some() {
        parts.column("accepts", "votes");
    } else {
        parts.keep_room();
    }
}

fn fill(process: &Paxos) -> PartItem {
    let colored = |text: String, value: u32| PartItem::new(text).color(value_color(value));
    let own = (*process.learned).as_ref().map_or(process.own, |learned| learned.own);
    let instead = |value: u32| own.filter(|own| *own != value).map_or(String::new(), |own| format!(", not {own}"));
    let proposed = process.attempt.as_ref().and_then(|attempt| attempt.value);
    match (process.chosen, proposed, own, process.stable.accepted) {
        (Some(value), ..) => colored(format!("learned {value}{}", instead(value)), value).symbol(PartSymbol::Check),
        (_, Some(value), ..) => colored(format!("proposes {value}{}", instead(value)), value).symbol(PartSymbol::Flag),
        (_, _, Some(value), _) => colored(format!("wants {value}"), value).symbol(PartSymbol::Question),
        (.., Some(vote)) => colored("acceptor".to_owned(), vote.value),
        _ => PartItem::new("acceptor"),
    }
}
