//! What Network draws for a replica: its slots in the colors of their proposers, and the ballot that it has promised.

use super::*;
use crate::algorithms::replication::parts::{entry_item, newest};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &MultiPaxos, parts: &mut ProcessParts, env: &LocalEnv) {
    match process.leadership {
        Leading::No => parts.fill(PartItem::new("acceptor")),
        Leading::Preparing { .. } => parts.fill(PartItem::new("in phase 1").color_of(env.me).symbol(PartSymbol::Question)),
        Leading::Yes { .. } => parts.fill(PartItem::new("leader in phase 2").color_of(env.me)),
    }
    if let Some(ballot) = process.stable.promised {
        parts.outline(PartItem::new(format!("promised {ballot}")).color_of(ballot.proposer), [env.me]);
    }

    let log = &process.stable.log;
    let slot = |index: usize| {
        let number = index as u32 + 1;
        let item = match log.get(&number) {
            Some(slot) => entry_item(slot.command).color_of(slot.ballot.proposer).pending(number > process.committed),
            None => PartItem::new("gap").style(PartStyle::Bad).pending(true),
        };
        Some(item.under(format!("slot {number}")))
    };
    parts.cells("", newest(log.keys().next_back().map_or(0, |last| *last as usize), slot));
    if matches!(process.leadership, Leading::No) {
        parts.keep_room();
    } else {
        parts.column("", "Quorum");
    }
}
