//! The parts of the Network picture that the broadcast algorithms share.

use orrery_core::internal::ranges_of;

use super::reliable::{BroadcastId, broadcast_name};
use crate::sim::prelude::*;
use crate::sim::{Claim, PartItem, PartStyle, ProcessParts};

/// The most delivered messages that are drawn beside a process.
pub const SHOWN_DELIVERIES: usize = 4;

/// A message, in the color of its sender.
pub fn message_item(key: BroadcastId) -> PartItem {
    PartItem::new(broadcast_name(key)).color_of(key.0)
}

/// The latest deliveries, each with its position in the order of delivery.
pub fn delivery_order(parts: &mut ProcessParts, delivered: &[BroadcastId]) {
    let latest = delivered.iter().enumerate().skip(delivered.len().saturating_sub(SHOWN_DELIVERIES));
    parts.cells("delivered", latest.map(|(index, key)| message_item(*key).under(format!("#{}", index + 1))));
}

/// The latest message that has been delivered from each sender.
pub fn latest_deliveries(parts: &mut ProcessParts, delivered: &RangeSet) {
    let latest = ranges_of(delivered).chunk_by(|one, next| one.0 == next.0).filter_map(<[_]>::last);
    parts.cells("delivered", latest.map(|&(sender, _, number)| message_item((sender, number))));
}

/// An arrow to each process that the failure detector suspects.
pub fn suspicions(parts: &mut ProcessParts, suspects: &Set<ProcessId>) {
    for &suspect in suspects {
        parts.belief(suspect, PartItem::new(format!("suspects {suspect}")).style(PartStyle::Waiting), Claim::Crashed);
    }
}
