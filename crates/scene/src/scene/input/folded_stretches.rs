//! Folded stretches of the step axis: consecutive local events and heartbeats take the width of one step.
//! The numbers of the axis stay true.

use orrery_core::internal::sent_serials;

use crate::model::{IndicationKind, MessageFamily, Set};
use crate::sim::{EventKind, EventRow, flags};
use crate::trace::{MessageRow, Recording};

/// Least number of events in a folded stretch.
const MIN_EVENTS: u32 = 4;

/// Greatest number of events in a folded stretch; a longer one is divided.
const MAX_EVENTS: u32 = 400;

/// Folded stretch. `steps_saved`: number of steps that it and all earlier ones take off the axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FoldedStretch {
    pub first: u32,
    pub last: u32,
    steps_saved: u32,
}

/// The folded stretches of a recording.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FoldedStretches {
    pub(crate) stretches: Vec<FoldedStretch>,
    /// Number of events that have been looked at.
    scanned: u32,
    /// First event of the stretch that is still growing.
    growing_from: u32,
    /// Stretches that the person unfolded, by their first event.
    unfolded: Set<u32>,
}

impl FoldedStretches {
    pub fn new(unfolded: Set<u32>) -> FoldedStretches {
        FoldedStretches { unfolded, ..FoldedStretches::default() }
    }

    /// Looks at the events that have been recorded since the last time.
    pub fn extend(&mut self, recording: &Recording) {
        if let Some(last) = self.stretches.last().filter(|last| last.last + 1 == self.scanned).copied() {
            // Reopen the last stretch: new events may extend it.
            (self.growing_from, _) = (last.first, self.stretches.pop());
        }
        for event in self.scanned..recording.len() {
            let quiet = event > 0 && recording.row(event).is_some_and(|row| is_quiet(recording, row));
            if !quiet || event - self.growing_from >= MAX_EVENTS {
                self.close_stretch(event);
                self.growing_from = if quiet { event } else { event + 1 };
            }
        }
        self.scanned = recording.len();
        self.close_stretch(self.scanned);
    }

    /// Ends the growing stretch before this event.
    fn close_stretch(&mut self, end: u32) {
        if end < self.growing_from + MIN_EVENTS || self.unfolded.contains(&self.growing_from) {
            return;
        }
        let saved = self.stretches.last().map_or(0, |stretch| stretch.steps_saved) + (end - 1 - self.growing_from) - 1;
        self.stretches.push(FoldedStretch { first: self.growing_from, last: end - 1, steps_saved: saved });
    }

    /// The folded stretch that an event belongs to.
    fn stretch_at(&self, event: u32) -> Option<&FoldedStretch> {
        let index = self.stretches.partition_point(|stretch| stretch.last < event);
        self.stretches.get(index).filter(|stretch| stretch.first <= event)
    }

    pub fn is_folded(&self, event: u32) -> bool {
        self.stretch_at(event).is_some()
    }

    /// Was the message sent and ended within one folded stretch?
    pub fn swallows(&self, row: &MessageRow) -> bool {
        self.stretch_at(row.sent).is_some_and(|stretch| row.ended <= stretch.last)
    }

    /// Position of an event on the step axis.
    pub fn place(&self, event: u32) -> f32 {
        let next_index = self.stretches.partition_point(|stretch| stretch.last < event);
        let steps_saved = next_index.checked_sub(1).map_or(0, |index| self.stretches[index].steps_saved);
        match self.stretches.get(next_index).filter(|stretch| stretch.first <= event) {
            // A folded stretch is as wide as one step.
            Some(stretch) => {
                (stretch.first - steps_saved) as f32
                    + (event - stretch.first) as f32 / (stretch.last - stretch.first) as f32
            }
            None => (event - steps_saved) as f32,
        }
    }
}

/// Is this event routine: no messages but heartbeats and their answers, and no notable change?
pub(in crate::scene) fn is_quiet(recording: &Recording, row: &EventRow) -> bool {
    let family = |message: &MessageRow| {
        let kinds = recording.algorithm().kinds();
        kinds.get(usize::from(message.kind)).map_or(MessageFamily::Control, |kind| kind.family)
    };
    let is_heartbeat =
        |serial: u32| recording.message(serial).is_none_or(|message| family(message) == MessageFamily::Control);
    let is_idle = |serial: u32| {
        let answers_heartbeat = |message: &MessageRow| {
            let trigger = recording.row(message.sent).filter(|row| row.kind == EventKind::Deliver);
            family(message) == MessageFamily::Answer && trigger.is_some_and(|row| is_heartbeat(row.message))
        };
        is_heartbeat(serial) || recording.message(serial).is_some_and(answers_heartbeat)
    };
    let notable_flags = flags::USER | flags::SCRIPT | flags::BADGE | flags::IGNORED | flags::CLOCK;
    let is_plain_kind =
        matches!(row.kind, EventKind::Deliver | EventKind::Fire | EventKind::Request | EventKind::Local);
    let is_receipt_idle = row.kind != EventKind::Deliver || is_idle(row.message);
    let sends = sent_serials(recording, row);
    let is_notable = row.is_interesting() || row.has(notable_flags) || row.mark == Some(IndicationKind::Note);
    is_plain_kind && !is_notable && is_receipt_idle && sends.into_iter().all(is_idle)
}
