//! The parts that replicated services have in common: values, logs, and clients.

use super::client::{Client, Command, Request};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

/// The color of whatever has no value yet.
pub const SLATE: u32 = 4;
/// The most entries of a log that are drawn.
const MAX_ENTRIES: usize = 5;

/// Values take blue, magenta, and green in turn, which leaves amber for waiting and red for what is wrong.
pub fn value_color(value: u32) -> u32 {
    value.checked_sub(1).map_or(SLATE, |index| index % 3)
}

pub fn write_item(value: u32) -> PartItem {
    PartItem::new(format!("x={value}")).color(value_color(value))
}

/// An entry of a log, where `None` is a no-op.
pub fn entry_item(command: Option<Command>) -> PartItem {
    match command.map(|command| command.what) {
        Some(Request::Write(value)) => write_item(value),
        Some(Request::Read) => PartItem::new("read"),
        None => PartItem::new("no-op"),
    }
}

/// The newest entries of a log of this length, after an ellipsis if there are more. `entry` gets an index from 0.
pub fn newest(length: usize, entry: impl FnMut(usize) -> Option<PartItem>) -> impl Iterator<Item = PartItem> {
    let first = length.saturating_sub(MAX_ENTRIES);
    let earlier = (first > 0).then(|| PartItem::new("…").style(PartStyle::Faint));
    earlier.into_iter().chain((first..length).filter_map(entry))
}

/// The newest commands of a log. Those after the first `settled` are dashed.
pub fn log_items(log: &[Command], settled: u32) -> impl Iterator<Item = PartItem> {
    newest(log.len(), move |index| Some(entry_item(Some(*log.get(index)?)).pending(index >= settled as usize)))
}

pub fn client_fill(parts: &mut ProcessParts, client: &Client) {
    parts.fill(match client.open {
        Some(Request::Write(value)) => PartItem::new(format!("writing {value}")).style(PartStyle::Waiting),
        Some(Request::Read) => PartItem::new("reading").style(PartStyle::Waiting).symbol(PartSymbol::Question),
        None => PartItem::new("client"),
    });
}
