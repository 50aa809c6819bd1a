//! Folded stretches of the step axis: events that concern one process alone, and heartbeats, take the room of one step.
//! The numbers of the axis stay true.

use crate::model::{IndicationKind, MessageFamily, Set};
use crate::sim::{EventKind, EventRow, flags};
use crate::trace::{MessageRow, Recording};

/// Least number of events in a folded stretch.
const LEAST: u32 = 4;

/// Greatest number of events in a folded stretch; a longer one is divided.
const MOST: u32 = 400;

/// Folded stretch. `saved`: number of steps that it and all earlier ones take off the axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::scene) struct Run {
    pub first: u32,
    pub last: u32,
    saved: u32,
}

/// The folded runs of a recording.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FoldedStretches {
    pub(in crate::scene) runs: Vec<Run>,
    /// Number of events that have been looked at.
    upto: u32,
    /// First event of the stretch that is still growing.
    since: u32,
    /// Runs that the person unfolded, by their first event.
    opened: Set<u32>,
}

impl FoldedStretches {
    pub fn new(opened: Set<u32>) -> FoldedStretches {
        FoldedStretches { opened, ..FoldedStretches::default() }
    }

    /// Looks at the events that have been recorded since the last time.
    pub fn extend(&mut self, recording: &Recording) {
        if let Some(last) = self.runs.last().filter(|last| last.last + 1 == self.upto).copied() {
            // It may go on.
            (self.since, _) = (last.first, self.runs.pop());
        }
        for event in self.upto..recording.len() {
            let quiet = event > 0 && recording.row(event).is_some_and(|row| is_quiet(recording, row));
            if !quiet || event - self.since >= MOST {
                self.close(event);
                self.since = if quiet { event } else { event + 1 };
            }
        }
        self.upto = recording.len();
        self.close(self.upto);
    }

    /// The run that began at `since` ends before this event.
    fn close(&mut self, end: u32) {
        if end < self.since + LEAST || self.opened.contains(&self.since) {
            return;
        }
        let saved = self.runs.last().map_or(0, |run| run.saved) + (end - 1 - self.since) - 1;
        self.runs.push(Run { first: self.since, last: end - 1, saved });
    }

    /// The run that an event belongs to.
    fn run_at(&self, event: u32) -> Option<&Run> {
        let place = self.runs.partition_point(|run| run.last < event);
        self.runs.get(place).filter(|run| run.first <= event)
    }

    pub fn is_folded(&self, event: u32) -> bool {
        self.run_at(event).is_some()
    }

    /// Did all of a message happen within one run?
    pub fn swallows(&self, row: &MessageRow) -> bool {
        self.run_at(row.sent).is_some_and(|run| row.ended <= run.last)
    }

    /// Place of an event on the step axis.
    pub fn place(&self, event: u32) -> f32 {
        let after = self.runs.partition_point(|run| run.last < event);
        let before = after.checked_sub(1).map_or(0, |place| self.runs[place].saved);
        match self.runs.get(after).filter(|run| run.first <= event) {
            // A run takes the room of one step.
            Some(run) => (run.first - before) as f32 + (event - run.first) as f32 / (run.last - run.first) as f32,
            None => (event - before) as f32,
        }
    }
}

/// Did nothing happen that others could tell apart from silence: no message but heartbeats and the answers to them, no
/// change that was noted?
pub(in crate::scene) fn is_quiet(recording: &Recording, row: &EventRow) -> bool {
    let family = |message: &MessageRow| {
        let kinds = recording.algorithm().kinds();
        kinds.get(usize::from(message.kind)).map_or(MessageFamily::Control, |kind| kind.family)
    };
    let is_beat =
        |serial: u32| recording.message(serial).is_none_or(|message| family(message) == MessageFamily::Control);
    let is_idle = |serial: u32| {
        let answers = |message: &MessageRow| {
            let to = recording.row(message.sent).filter(|row| row.kind == EventKind::Deliver);
            family(message) == MessageFamily::Answer && to.is_some_and(|row| is_beat(row.message))
        };
        is_beat(serial) || recording.message(serial).is_some_and(answers)
    };
    let loud = flags::USER | flags::SCRIPT | flags::BADGE | flags::IGNORED | flags::CLOCK;
    let plain = matches!(row.kind, EventKind::Deliver | EventKind::Fire | EventKind::Request | EventKind::Local);
    let received = row.kind != EventKind::Deliver || is_idle(row.message);
    let sends = row.first_sent..row.first_sent + u32::from(row.sent);
    let noted = row.is_interesting() || row.has(loud) || row.mark == Some(IndicationKind::Note);
    plain && !noted && received && sends.into_iter().all(is_idle)
}
