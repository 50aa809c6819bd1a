//! What Network draws for a replica: its value, and each replica’s entry in that replica’s color.

use super::*;
use crate::sim::{PartItem, PartStyle, ProcessParts};

pub(super) fn declare(replica: &CrdtCounters, parts: &mut ProcessParts, env: &LocalEnv) {
    let crdt = &replica.state.crdt;
    parts.fill(PartItem::new("replica").color_of(env.me));
    let value = crdt.value();
    parts.gauge("", PartItem::new(value.map_or("none".to_owned(), |value| value.to_string())), (value.unwrap_or(0), 0), None);

    match crdt {
        Crdt::GCounter { p } => parts.cells("sum of", entries(p)),
        Crdt::PnCounter { p, m } => {
            parts.cells("plus", entries(p));
            parts.cells("minus", entries(m));
        }
        Crdt::LwwRegister { x, t } => {
            parts.cells("written at", x.map(|_| PartItem::new(t.to_value()).color_of(t.process)));
        }
    }
}

fn entries(counts: &PerProcess) -> impl Iterator<Item = PartItem> {
    counts.iter().zip(ProcessId::all(u16::MAX)).map(|(count, owner)| {
        let item = PartItem::new(count).under(owner);
        if *count > 0 { item.color_of(owner) } else { item.style(PartStyle::Faint) }
    })
}
