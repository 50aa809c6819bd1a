//! What Network draws for a replica: how far each of its newest blocks has come, and a leader’s votes.

use super::*;
use crate::algorithms::replication::parts::{newest};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(replica: &HotStuff, parts: &mut ProcessParts) {
    let view = replica.view;
    match replica.part {
        ReplicaRole::Gone => return,
        ReplicaRole::Replica => parts.fill(PartItem::new(format!("in view {view}"))),
        ReplicaRole::Collecting | ReplicaRole::Leader => {
            parts.fill(PartItem::new(format!("leads view {view}")).style(PartStyle::Active).symbol(PartSymbol::Flag));
        }
    }

    let chain = &replica.tip().chain;
    let [committed, locked, certified] =
        [&replica.committed, &replica.locked, &replica.highest].map(|block| chain.common_len(&block.chain));
    let block = |index: usize| {
        let item = PartItem::new(chain.get(index)?.command.map_or("–".to_owned(), |value| format!("x={value}")));
        Some(if index < committed {
            item.style(PartStyle::Good).under("final")
        } else if index < locked {
            item.style(PartStyle::Waiting).symbol(PartSymbol::Lock).under("locked")
        } else if index < certified {
            item.style(PartStyle::Active).under("QC")
        } else {
            item.pending(true).under("new")
        })
    };
    parts.cells("", newest(chain.len(), block));
    if replica.part == ReplicaRole::Replica {
        parts.keep_room();
    } else {
        parts.column("votes", "votes");
    }
}
