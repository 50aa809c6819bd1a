//! What Network draws for a general: its decision, and what it knows about each message of the handshake.

use super::*;
use crate::algorithms::replication::parts::{SLATE, newest};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(general: &TwoGenerals, parts: &mut ProcessParts, options: &Options) {
    parts.place(u32::from(!general.is_proposer));
    parts.fill(match (general.decision, general.plan) {
        (Some(Decision::Attack), _) => PartItem::new("attacks").color(1).symbol(PartSymbol::Up),
        (Some(Decision::Hold), _) => PartItem::new("stays in camp").color(SLATE).symbol(PartSymbol::Pause),
        (None, Some(_)) => PartItem::new("knows the plan").style(PartStyle::Active),
        (None, None) => PartItem::new("has no plan"),
    });

    // A general learns that its own message arrived only from the next one.
    let message = |index: usize| {
        let number = index as u32 + 1;
        let item = PartItem::new(if number == 1 { "plan" } else { "ACK" });
        let is_own = (number % 2 == 1) == general.is_proposer;
        let is_sent = if number == 1 { general.plan.is_some() } else { general.got.contains(&(number - 1)) };
        Some(if general.got.contains(&number) {
            item.style(PartStyle::Good).under("received")
        } else if is_own && general.got.contains(&(number + 1)) {
            item.style(PartStyle::Good).under("arrived")
        } else if is_own && is_sent {
            item.style(PartStyle::Waiting).symbol(PartSymbol::Question).under("sent")
        } else {
            item.pending(true).under(if is_own { "not sent" } else { "missing" })
        })
    };
    let reached = general.got.iter().next_back().map_or(0, |last| *last) + 3;
    parts.cells("handshake", newest(options.length.min(reached) as usize, message));
}
