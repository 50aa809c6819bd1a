//! Delivery of a message by the moment that is drawn: held back, or delayed by hand.

use super::scene_input::SceneInput;
use crate::sim::{EventKind, flags};
use crate::trace::MessageRow;

/// Has the message arrived, and is its receiver still buffering it?
pub fn is_held_back(input: &SceneInput<'_>, row: &MessageRow) -> bool {
    let arrived = input.has_ended(row) && input.recording.row(row.ended).is_some_and(|row| row.has(flags::BUFFERED));
    let Some(state) = input.world.host(row.id.to).and_then(|host| host.state.as_ref()).filter(|_| arrived) else {
        return false;
    };
    let before = input.recording.world_at(row.ended.saturating_sub(1));
    let message = before.message(row.id);
    message.is_some_and(|message| input.world.algorithm().holds(&**state, row.id.from, &*message.payload))
}

/// The event by which a message was delayed by hand, if it was by now.
pub fn delayed(input: &SceneInput<'_>, serial: u32, row: &MessageRow) -> Option<u32> {
    if row.moved && input.viewpoint().is_none() { last_fault_event(input, serial, EventKind::Delay) } else { None }
}

/// The last fault of this kind that befell a message by now.
pub(crate) fn last_fault_event(input: &SceneInput<'_>, serial: u32, kind: EventKind) -> Option<u32> {
    let events = input.recording.interesting();
    let until = events.partition_point(|event| *event <= input.event);
    let is_fault =
        |event: &u32| input.recording.row(*event).is_some_and(|row| row.kind == kind && row.message == serial);
    events[..until].iter().rev().take(MAX_FAULT_LOOKBACK).copied().find(is_fault)
}

/// Number of recent interesting events that are searched for a fault.
pub(crate) const MAX_FAULT_LOOKBACK: usize = 256;
