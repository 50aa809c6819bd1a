//! What Network draws for a replica: its value, the replicas that share it, and the quorums of its operation.

use super::*;
use crate::algorithms::replication::parts::{value_color, write_item};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(replica: &Abd, parts: &mut ProcessParts, env: &LocalEnv) {
    let TaggedValue { tag, value } = replica.stable.pair;
    let fill = match &replica.operation {
        None => PartItem::new("replica"),
        Some(Operation { request: Request::Write(value), .. }) => PartItem::new(format!("writing {value}")).symbol(PartSymbol::Flag),
        Some(Operation { phase: Phase::Ask { .. }, .. }) => PartItem::new("reading").symbol(PartSymbol::Question),
        Some(_) => PartItem::new("writing back").symbol(PartSymbol::Flag),
    };
    parts.fill(if tag.number > 0 { fill.color(value_color(value)) } else { fill });
    if tag.number > 0 {
        parts.outline(PartItem::new(format!("stored {value}")).color(value_color(value)), [env.me]);
    }
    parts.cells("", [write_item(value).under(format!("time {}", tag.number))]);

    // In phase 1, each pip has the color of the value that the replica reported.
    match &replica.operation {
        Some(Operation { phase: Phase::Ask { replies }, quorum_size, .. }) => {
            let pip = |(from, pair): (&ProcessId, &TaggedValue)| PartItem::new(from).color(value_color(pair.value));
            let silent = ProcessId::all(env.process_count).filter(|other| !replies.contains_key(other));
            let pips = replies.iter().map(pip).chain(silent.map(|other| PartItem::new(other).pending(true)));
            parts.tally("replies", pips, u32::from(*quorum_size));
        }
        _ => parts.column("ACKs", "acks"),
    }
    if let Some(Operation { phase, .. }) = &replica.operation {
        let answered: Vec<ProcessId> = match phase {
            Phase::Ask { replies } => replies.keys().copied().collect(),
            Phase::Spread { acks, .. } => acks.iter().copied().collect(),
        };
        parts.outline(PartItem::new(format!("answered {}", env.me)).style(PartStyle::Waiting), answered);
    }
}
