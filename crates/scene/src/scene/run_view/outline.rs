//! What the view has to know about a whole run: the phase and caption of each step, and how large its cells get.
//!
//! Columns are sized once from the outline, so that the now line doesn't move during playback. An outline only covers
//! the events that it was extended to, so one that ends at an open question reveals nothing about the answer.

use std::cell::RefCell;
use std::rc::Rc;

use orrery_core::internal::with_process_names;

use super::rows::Reading;
use super::table::model::former_role;
use super::table::samples::Samples;
use crate::model::{Map, ProcessId, ReplyVerdict, Value, interned};
use crate::scene::input::timestamps::{TimestampCache, own_stamp};
use crate::scene::words::narration::narrate_replayed;
use crate::scene::words::sentence;
use crate::sim::{EventKind, EventRow, MessageLabel, Narration, StateCell, StateColumn, flags};
use crate::trace::{Recording, ReplayedEvent};

/// An outline that would have to read more events than this at once starts over near its end.
const MAX_READ_AT_ONCE: u32 = 1_500;
const LOOKBACK: u32 = 300;
/// Sizes are sampled from at most this many processes when an outline starts.
const MAX_SAMPLED_PROCESSES: u16 = 32;

/// Which columns to show instead of the algorithm's usual ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ColumnChoice {
    /// The built-in scenario that the run comes from, which may have columns of its own.
    pub scenario: Option<String>,
    /// Exactly these columns or variables, if there are any.
    pub only: Vec<String>,
    /// Variables that the user has added as columns.
    pub pinned: Vec<String>,
}

/// Where a step is in its sequence of phases.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PhaseStrip {
    /// The ballot, term, or transaction that the phases belong to.
    pub scope: Rc<str>,
    pub sequence: &'static [&'static str],
    /// The current phase, or an empty string before the first one.
    pub current: &'static str,
}

/// What the outline keeps of one step.
#[derive(Clone, Debug, Default)]
pub(super) struct StepNote {
    pub phases: PhaseStrip,
    pub caption: String,
    /// Whether the caption is a logical clock's timestamp, which every event shows.
    pub is_timestamp: bool,
    pub key: String,
    pub is_routine: bool,
    pub compared: Vec<(ProcessId, &'static str, Option<u32>)>,
}

/// A quorum that its process has forgotten, or a blank cell if the process has crashed since.
#[derive(Clone, Debug)]
struct FinishedQuorum {
    event: u32,
    process: ProcessId,
    column: &'static str,
    cell: StateCell,
}

pub type Fields = Rc<Vec<(&'static str, Value)>>;

#[derive(Clone, Default)]
pub struct Outline {
    choice: ColumnChoice,
    first: u32,
    steps: Vec<StepNote>,
    pub(super) samples: Samples,
    finished_quorums: Vec<FinishedQuorum>,
    /// The fields of the messages that were labeled, by serial.
    pub(super) fields: RefCell<Map<u32, Fields>>,
    pub(super) timestamps: RefCell<TimestampCache>,
}

impl Outline {
    /// The outline of a run up to the event `until`.
    pub fn of(recording: &Recording, choice: &ColumnChoice, until: u32) -> Outline {
        let mut outline = Outline { choice: choice.clone(), ..Outline::default() };
        outline.cover(recording, until, until);
        outline
    }

    pub fn choice(&self) -> &ColumnChoice {
        &self.choice
    }

    /// Makes the outline cover the event `current`, and also the events up to `until` unless they are too many.
    pub fn cover(&mut self, recording: &Recording, current: u32, until: u32) {
        let current = current.min(recording.last());
        let next = self.first + self.steps.len() as u32;
        if self.steps.is_empty() || current < self.first || current > next + MAX_READ_AT_ONCE {
            let first = if current > MAX_READ_AT_ONCE { current - LOOKBACK } else { 0 }.max(recording.first());
            *self = Outline { choice: self.choice.clone(), first, ..Outline::default() };
            self.samples = Samples::new(chosen_columns(recording, &self.choice));
        }
        let last = until.min(self.first + MAX_READ_AT_ONCE).max(current).min(recording.last());
        with_process_names(recording.process_names(), || {
            for (event, row) in recording.rows(self.first + self.steps.len() as u32, last) {
                self.read(recording, event, row);
            }
        });
    }

    /// The phases at this event.
    pub fn phases(&self, event: u32) -> PhaseStrip {
        self.step(event).map(|step| step.phases.clone()).unwrap_or_default()
    }

    pub fn is_routine(&self, event: u32) -> bool {
        self.step(event).is_some_and(|step| step.is_routine)
    }

    pub(super) fn step(&self, event: u32) -> Option<&StepNote> {
        self.steps.get(event.checked_sub(self.first)? as usize)
    }

    /// The last quorum that a process had finished and forgotten by this event.
    pub(super) fn finished_quorum(&self, event: u32, process: ProcessId, column: &str) -> StateCell {
        let mut earlier = self.finished_quorums.iter().rev().skip_while(|quorum| quorum.event > event);
        let found = earlier.find(|quorum| quorum.process == process && quorum.column == column);
        found.map(|quorum| quorum.cell.clone()).unwrap_or_default()
    }

    /// The quorum that a process finishes and forgets in exactly this event.
    pub(super) fn quorum_finished_at(&self, event: u32, process: ProcessId, column: &str) -> Option<StateCell> {
        let first = self.finished_quorums.partition_point(|quorum| quorum.event < event);
        let mut at_event = self.finished_quorums[first..].iter().take_while(|quorum| quorum.event == event);
        at_event.find(|quorum| quorum.process == process && quorum.column == column).map(|quorum| quorum.cell.clone())
    }

    fn read(&mut self, recording: &Recording, event: u32, row: &EventRow) {
        let replayed = recording.replayed(event);
        let narration = narrate_replayed(recording, event, &replayed);
        let is_routine = narration.is_routine;
        let earlier = self.steps.last().map(|step| step.phases.clone());
        let first_sequence = recording.algorithm().view_spec().phases.first().copied().unwrap_or_default();
        let earlier = earlier.unwrap_or(PhaseStrip { sequence: first_sequence, ..PhaseStrip::default() });
        let phases = if is_routine { earlier } else { next_phases(recording, row, &narration, earlier) };
        let timestamp = own_stamp(recording, event).map(|(_, text)| text);
        if self.steps.is_empty() {
            for process in ProcessId::all(recording.plan().processes.min(MAX_SAMPLED_PROCESSES)) {
                self.sample(recording, event, process, &replayed);
            }
        } else if let Some(process) = row.at_process() {
            self.sample(recording, event, process, &replayed);
        }
        let Narration { caption, key, compared, counted, .. } = narration;
        let finished = |(column, cell)| FinishedQuorum { event, process: row.process, column, cell };
        self.finished_quorums.extend(counted.into_iter().map(finished));
        let (is_timestamp, caption) = (timestamp.is_some(), timestamp.unwrap_or(caption));
        self.steps.push(StepNote { phases, caption, is_timestamp, key, is_routine, compared });
    }

    fn sample(&mut self, recording: &Recording, event: u32, process: ProcessId, replayed: &ReplayedEvent) {
        let time = replayed.after.true_time();
        let before = Reading::of(&replayed.before, process, time);
        let after = Reading::of(&replayed.after, process, time);
        if let Some(after) = &after {
            self.samples.add(&replayed.after, process, before.as_ref(), after);
        } else if replayed.step.row.has(flags::CRASHED)
            && let Some(stored) = Reading::after_recovery(&replayed.after, process)
        {
            // A process that crashes in the middle of a step may have stored something that no state has shown.
            self.samples.add(&replayed.after, process, None, &stored);
        }
        if let (Some(before), None) = (&before, &after) {
            self.samples.add_role("crashed", former_role(recording, &before.row.role));
        }
        let columns = self.samples.columns.iter().map(|samples| samples.column);
        for column in columns.filter(|column| !column.counted_kinds.is_empty()) {
            let cell = match (before.as_ref().map(|before| before.cell(&column)), &after) {
                (Some(_), None) => StateCell::Blank,
                (Some(quorum @ StateCell::Quorum { .. }), Some(after)) if after.cell(&column) == StateCell::Blank => {
                    with_last_reply(quorum, &column, recording, &replayed.step.row)
                }
                _ => continue,
            };
            self.finished_quorums.push(FinishedQuorum { event, process, column: column.name, cell });
        }
    }
}

/// The quorum with the sender of the message that this event handled, if that message counts toward it.
fn with_last_reply(mut quorum: StateCell, column: &StateColumn, recording: &Recording, row: &EventRow) -> StateCell {
    let reply = recording.message(row.message).filter(|message| {
        let kind = recording.algorithm().kinds().get(usize::from(message.kind));
        let is_counted = kind.is_some_and(|kind| column.counted_kinds.contains(&kind.name));
        is_counted
            && row.kind == EventKind::Deliver
            && !row.has(flags::IGNORED)
            && message.sign != Some(ReplyVerdict::No)
    });
    if let (StateCell::Quorum { members, .. }, Some(reply)) = (&mut quorum, reply)
        && !members.contains(&reply.id.from)
    {
        members.push(reply.id.from);
    }
    quorum
}

/// The label that the algorithm declares for a kind of message.
pub(super) fn declared_label(recording: &Recording, kind: u16) -> Option<&'static MessageLabel> {
    let algorithm = recording.algorithm();
    algorithm.view_spec().message(algorithm.kinds().get(usize::from(kind))?.name)
}

/// The phase of a step is the one that it names, or else that of what it sends, or else that of what it handles.
fn next_phases(recording: &Recording, row: &EventRow, narration: &Narration, earlier: PhaseStrip) -> PhaseStrip {
    let sequences = recording.algorithm().view_spec().phases;
    let handled = recording.message(row.message).filter(|_| row.kind == EventKind::Deliver && !row.has(flags::IGNORED));
    let sent = if row.kind == EventKind::Duplicate { Vec::new() } else { sentence::sent_by(recording, row) };
    let of_messages = sent.into_iter().chain(handled).filter_map(|message| declared_label(recording, message.kind));
    let current =
        [narration.phase].into_iter().chain(of_messages.map(|label| label.phase)).find(|phase| !phase.is_empty());
    let is_same_scope = narration.scope.is_empty() || *narration.scope == *earlier.scope;
    let scope = if is_same_scope { earlier.scope.clone() } else { narration.scope.as_str().into() };
    let Some(current) = current else {
        return if sequences.is_empty() { PhaseStrip { scope, ..earlier } } else { earlier };
    };
    let mut candidates = sequences.iter().copied().filter(|sequence| sequence.contains(&current));
    let sequence = match is_same_scope && earlier.sequence.contains(&current) {
        true => Some(earlier.sequence),
        false => {
            let continued = candidates.clone().find(|sequence| is_same_scope && sequence.contains(&earlier.current));
            continued.or_else(|| candidates.next())
        }
    };
    PhaseStrip { scope, sequence: sequence.unwrap_or_default(), current }
}

/// The usual columns and the pinned ones. There are no usual columns if the view has to find them itself.
fn chosen_columns(recording: &Recording, choice: &ColumnChoice) -> (Vec<StateColumn>, Vec<StateColumn>) {
    let spec = recording.algorithm().view_spec();
    let named = |name: &str| {
        let declared = spec.columns.iter().find(|column| column.name == name || column.heading == name);
        declared.copied().unwrap_or_else(|| StateColumn::new(interned(name)))
    };
    let of_scenario = choice.scenario.as_deref().map_or(&[][..], |id| spec.scenario(id).columns);
    let usual = match (choice.only.as_slice(), of_scenario) {
        ([], []) => spec.columns.iter().filter(|column| !column.is_optional).copied().collect(),
        ([], names) => names.iter().map(|name| named(name)).collect(),
        (names, _) => names.iter().map(|name| named(name)).collect(),
    };
    (usual, choice.pinned.iter().map(|name| named(name)).collect())
}
