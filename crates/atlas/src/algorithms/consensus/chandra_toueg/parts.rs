//! What Network draws for a process: its estimate, and the coordinator that it waits for or has given up on.

use super::*;
use crate::algorithms::replication::parts::{value_color};
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &ChandraToueg, parts: &mut ProcessParts, env: &LocalEnv) {
    let round = process.round.max(1);
    let coordinator = coordinator_of(round, env.process_count);
    parts.fill(match process.decided {
        Some(value) => PartItem::new(format!("decided {value}")).color(value_color(value)).symbol(PartSymbol::Check),
        None if coordinator == env.me => {
            PartItem::new(format!("leads round {round}")).style(PartStyle::Waiting).symbol(PartSymbol::Flag)
        }
        None => PartItem::new(format!("in round {round}")),
    });

    let origin = if process.ts == 0 { "own input".to_owned() } else { format!("from round {}", process.ts) };
    parts.cells("estimate", [PartItem::new(process.x).under(origin).color(value_color(process.x))]);
    if coordinator == env.me {
        parts.column("", "Quorum");
    } else {
        parts.keep_room();
    }

    let previous = (round > 1).then(|| coordinator_of(round - 1, env.process_count));
    if let Some(previous) = previous.filter(|previous| *previous != env.me) {
        parts.belief(previous, PartItem::new(format!("gave up on {previous}")), Claim::Unjudged);
    }
}
