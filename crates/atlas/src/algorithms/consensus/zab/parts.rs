//! What Network draws for a server: its phase, and its history in the colors of the epochs.

use super::*;
use crate::algorithms::replication::parts::{entry_item, newest, value_color};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(server: &Zab, parts: &mut ProcessParts) {
    let epoch = server.stable.current_epoch;
    parts.fill(match server.phase {
        Phase::Looking => PartItem::new("looking").symbol(PartSymbol::Question),
        Phase::Following { synced: false, .. } => PartItem::new("not synced"),
        Phase::Following { synced: true, .. } => PartItem::new(format!("follows in epoch {epoch}")).color(value_color(epoch)),
        Phase::Discovering { .. } => PartItem::new("discovering").style(PartStyle::Waiting).symbol(PartSymbol::Question),
        Phase::Leading { established: false, .. } => PartItem::new("synchronizing").style(PartStyle::Waiting),
        Phase::Leading { established: true, .. } => PartItem::new(format!("leads epoch {epoch}")).color(value_color(epoch)),
    });

    let history = &server.stable.history;
    let entry = |index: usize| {
        let transaction = history.get(index)?;
        let item = entry_item(Some(transaction.command)).under(format!("zxid {}", transaction.zxid()));
        Some(item.color(value_color(transaction.epoch)).pending(index >= server.delivered as usize))
    };
    parts.cells("", newest(history.len(), entry));
    if matches!(server.phase, Phase::Looking | Phase::Following { .. }) {
        parts.keep_room();
    } else {
        parts.column("", "Quorum");
    }
}
