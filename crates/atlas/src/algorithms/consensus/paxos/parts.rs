//! What Network draws for a process: the majorities that it belongs to, its value, and its tallies.

use super::*;
use crate::algorithms::replication::parts::value_color;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

/// The color of promises.
const AMBER: u32 = 3;
/// How many ballots are searched for a chosen value.
const RECENT_BALLOTS: usize = 64;

pub(super) fn declare(process: &Paxos, parts: &mut ProcessParts, env: &LocalEnv) {
    parts.place(0);
    parts.fill(fill(process));

    // An acceptor's card holds its latest vote, and its promise if that is for a later ballot.
    let Stable { promised, accepted, .. } = process.stable;
    let vote = accepted.map(|Vote { ballot, value }| {
        PartItem::new(format!("accepted {value}")).under(format!("in {ballot}")).color(value_color(value))
    });
    let promise = promised.filter(|ballot| accepted.is_none_or(|vote| vote.ballot < *ballot));
    let promise = promise.map(|ballot| PartItem::new("promised").under(ballot).color(AMBER));
    parts.cells("", vote.into_iter().chain(promise));

    // In phase 1, each pip is the value that a promise reported.
    let has_proposed = (*process.learned).as_ref().is_some_and(|learned| learned.ballot.proposer == env.me);
    match &process.attempt {
        Some(attempt) if attempt.value.is_none() => {
            let pip = |vote: &Option<Vote>| match vote {
                Some(vote) => PartItem::new(vote.value).color(value_color(vote.value)),
                None => PartItem::new("–").color(AMBER),
            };
            let silent =
                (attempt.promises.len()..usize::from(env.process_count)).map(|_| PartItem::new("").pending(true));
            parts.tally(
                "promises",
                attempt.promises.values().map(pip).chain(silent),
                u32::from(process.quorums.promises),
            );
        }
        Some(_) => parts.column("", "votes"),
        None if has_proposed || process.quorums.fast_votes.is_some() => parts.column("", "votes"),
        None => parts.keep_room(),
    }
}

/// Outlines the quorum that chose a value, and the quorum of a later ballot, which has to overlap it.
pub(super) fn declare_quorums(all: &GlobalState<'_, Paxos>, process: ProcessId, parts: &mut ProcessParts) {
    if all.live().next().is_none_or(|(first, _)| first != process) {
        return;
    }

    // The recent ballots in which a quorum has accepted a value, from the lowest up.
    let ghost = all.ghost();
    let quorums = Quorums::for_properties(all.options(), all.count());
    let fast = ghost
        .accepted_fast
        .iter()
        .filter(|(_, voters)| quorums.fast_votes.is_some_and(|size| voters.len() >= usize::from(size)));
    let classic = ghost.votes.iter().skip(ghost.votes.len().saturating_sub(RECENT_BALLOTS));
    let classic = classic.filter(|(_, voters)| voters.len() >= usize::from(quorums.votes));
    let chosen: Vec<_> = fast
        .map(|(value, voters)| ((fast::FAST_BALLOT, *value), voters))
        .chain(classic.map(|(vote, voters)| (*vote, voters)))
        .collect();

    let first = chosen.first();
    if let Some(&((ballot, value), voters)) = first {
        parts.outline(
            PartItem::new(format!("chose {value} in {ballot}")).color(value_color(value)),
            voters.iter().copied(),
        );
        if let Some(((_, other), voters)) = chosen.iter().find(|((_, other), _)| *other != value) {
            return parts
                .outline(PartItem::new(format!("also chose {other}")).style(PartStyle::Bad), voters.iter().copied());
        }
    }

    // The later quorum is that of the highest open ballot, or else of the last one that succeeded.
    let attempts = all.live().filter_map(|(_, proposer)| proposer.attempt.as_ref());
    let later = attempts
        .filter(|attempt| attempt.promises.len() > 1 && first.is_none_or(|((ballot, _), _)| *ballot < attempt.ballot));
    if let Some(attempt) = later.max_by_key(|attempt| attempt.ballot) {
        let tag = PartItem::new(format!("promised {}", attempt.ballot)).style(PartStyle::Waiting);
        parts.outline(tag, attempt.promises.keys().copied());
    } else if let [_, .., ((ballot, value), voters)] = chosen[..] {
        parts.outline(
            PartItem::new(format!("kept {value} in {ballot}")).style(PartStyle::Waiting),
            voters.iter().copied(),
        );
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
