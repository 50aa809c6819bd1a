//! What the Network pictures of the clocks share.

use super::history::ClockHistory;
use crate::model::ProcessId;
use crate::sim::{PartItem, PartStyle, ProcessParts};

/// The hand of a clock goes around once in this time, so that an offset of a few milliseconds can be seen.
pub const TURN_MICROS: i64 = 240_000;

/// The timestamps of a process's events. One is red unless it's higher than that of everything that happened before it,
/// and blue if the highest of those came from another process.
pub fn timestamps<S: Clone + Ord + std::fmt::Display>(
    parts: &mut ProcessParts,
    history: &ClockHistory<S>,
    process: ProcessId,
) {
    let cell = |number: u32| {
        let stamp = history.event_at(process, number)?.stamp;
        let item = PartItem::new(stamp);
        Some(
            match history.predecessors_of(process, number).max_by_key(|cause| (cause.stamp, cause.process == process)) {
                Some(cause) if cause.stamp >= stamp => {
                    item.under(format!("after {}", cause.stamp)).style(PartStyle::Bad)
                }
                Some(cause) if cause.process != process => {
                    item.under(format!("after {}", cause.stamp)).style(PartStyle::Active)
                }
                _ => item,
            },
        )
    };
    let count = history.count_at(process);
    parts.log("timestamps", count as usize, |index| cell(index as u32 + 1).unwrap_or_else(|| PartItem::new("")));
    if cell(count).is_some_and(|latest| latest.style == PartStyle::Bad) {
        parts.fill(PartItem::new("out of order").style(PartStyle::Bad));
    }
}
