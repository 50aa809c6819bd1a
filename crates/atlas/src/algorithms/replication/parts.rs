//! The parts that replicated services have in common: values, logs, and clients.

use super::client::{Client, Command, Request};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

/// The color of whatever has no value yet.
pub const SLATE: u32 = 4;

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

/// A log of commands, in which those after the first `settled` are dashed.
pub fn command_log(parts: &mut ProcessParts, label: &'static str, log: &[Command], settled: u32) {
    if log.is_empty() {
        return parts.cells(label, [PartItem::new("empty").style(PartStyle::Faint)]);
    }
    parts.log(label, log.len(), |index| entry_item(log.get(index).copied()).pending(index >= settled as usize));
}

/// What a client is waiting for, or else its last result.
pub fn client_parts(parts: &mut ProcessParts, client: &Client) {
    let Some((request, value)) = client.last.filter(|_| client.open.is_none()) else {
        return client_fill(parts, client);
    };
    let verb = if request == Request::Read { "read" } else { "wrote" };
    parts.fill(PartItem::new(format!("client, {verb} x={value}")).color(value_color(value)).symbol(PartSymbol::Check));
}

pub fn client_fill(parts: &mut ProcessParts, client: &Client) {
    parts.fill(match client.open {
        Some(Request::Write(value)) => PartItem::new(format!("writing {value}")).style(PartStyle::Waiting),
        Some(Request::Read) => PartItem::new("reading").style(PartStyle::Waiting).symbol(PartSymbol::Question),
        None => PartItem::new("client"),
    });
}
