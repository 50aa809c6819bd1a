//! Plays the changed run and the original one far enough to compare them, and finds where the what-if ends.

use super::outcomes::{Outcome, OutcomeKind, PlayedRun};
use crate::model::Time;
use crate::model::compact_sort::compact_sort;
use crate::player::lookup::time_of;
use crate::player::run_page::footer::ending::Ending;
use crate::scene::words::narration::narration;
use crate::sim::play::typical_delay;
use crate::sim::{EventKind, EventRow, flags};
use crate::trace::Recording;

/// An outcome may only be late, so both runs go on for this many typical delays after the later of their endings.
const SPARE_DELAYS: u64 = 30;
/// They go on for at most this many events, though.
const MAX_SPARE_EVENTS: u32 = 600;
/// This many steps of a process are compared with the story's last one.
const MAX_CANDIDATES: usize = 200;

pub(super) struct PlayedRuns {
    pub original: PlayedRun,
    pub changed: PlayedRun,
    /// The last event that both runs have.
    pub shared: u32,
    pub last_move: u32,
    /// The story's ending, in the original run.
    pub story_end: u32,
    /// The event at which the changed run has settled.
    pub settled_at: u32,
    pub last_step: LastStep,
}

/// What has become of the story's last step. Many stories end with one that has no outcome.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LastStep {
    /// It has a result or a violation that speaks for it, or it comes before the first move.
    Irrelevant,
    /// It happens again at this event.
    Repeated(u32),
    /// The run is over, and the same kind of step went differently at this event.
    Altered(u32),
    Missing,
}

impl PlayedRuns {
    pub(super) fn of(recording: &Recording, story_end: u32, last_move: u32) -> PlayedRuns {
        let shared = recording.decisions().first().map_or(0, |decision| decision.after);
        let mut original = recording.truncated_with(shared, []);
        original.record_to(story_end + 1);
        let story_end = story_end.min(original.last());

        // The result mustn't depend on how far the shown run happens to be recorded.
        let mut changed =
            recording.truncated_with(last_move.min(recording.last()), recording.decisions().iter().cloned());
        let last_decision = recording.decisions().last().map_or(0, |decision| decision.after + 1);
        let settled_at = Ending::of(changed.clone(), last_move).shown_at.max(last_decision);
        changed.record_to(settled_at + 1);
        let settled_at = settled_at.min(changed.last());

        let latest = time_of(&changed, settled_at).max(time_of(&original, story_end));
        let horizon = latest.after(SPARE_DELAYS.saturating_mul(typical_delay(recording.plan())));
        let max_events = settled_at.max(story_end) + MAX_SPARE_EVENTS;
        let [original, changed] =
            [original, changed].map(|run| PlayedRun::of(played_to(run, horizon, max_events), shared));
        let has_outcome = original.outcomes_at(story_end).any(|outcome| outcome.is_result() || outcome.is_violation());
        let last_step = match has_outcome || story_end <= shared {
            true => LastStep::Irrelevant,
            false => last_step(&original.recording, story_end, &changed.recording, shared),
        };
        let last_move = last_move.min(settled_at);
        PlayedRuns { original, changed, shared, last_move, story_end, settled_at, last_step }
    }

    /// The original run and the changed one.
    pub(super) fn recordings(&self) -> [&Recording; 2] {
        [&self.original.recording, &self.changed.recording]
    }

    /// The event at which the what-if ends.
    pub(super) fn ending(&self, first_difference: Option<u32>) -> u32 {
        let original = self.original.recording.head();
        let is_new_violation = |outcome: &&Outcome| matches!(outcome.kind, OutcomeKind::Violation(property) if !original.has_violated(property));
        let earliest = first_difference.unwrap_or(self.last_move);
        if let Some(violation) = self.changed.outcomes.iter().filter(is_new_violation).find(|it| it.event >= earliest) {
            return violation.event;
        }

        // The story's own ending says nothing about a request of the user, or about a difference that comes later.
        let recording = &self.changed.recording;
        let is_own_request = recording.row(self.last_move).is_some_and(|row| row.kind == EventKind::Request);
        let repeated =
            self.repeated_ending().filter(|end| !is_own_request && *end > self.last_move && *end >= earliest);
        let script = self.original.entry_events.iter().zip(&self.changed.entry_events);
        let owed = script.filter(|(as_written, _)| as_written.is_some_and(|event| event <= self.story_end));
        let script_end = owed.filter_map(|(_, event)| *event).max().unwrap_or(0);
        let end = repeated.filter(|end| *end >= script_end).unwrap_or(self.settled_at).max(script_end).max(earliest);

        // A step that only lets time pass belongs to the one that follows it.
        let is_wait = recording.row(end).is_some_and(|row| row.has(flags::USER)) && end > self.last_move;
        (end + u32::from(is_wait)).min(recording.last())
    }

    /// The event by which the changed run has had the story's results again, provided that it has the last one.
    fn repeated_ending(&self) -> Option<u32> {
        let outcomes = self.original.outcomes_up_to(self.story_end);
        let results = outcomes.iter().filter(|outcome| outcome.is_result() || outcome.is_violation());
        let last = match self.last_step {
            LastStep::Repeated(event) | LastStep::Altered(event) => event,
            LastStep::Missing => return None,
            LastStep::Irrelevant => {
                let last = results.clone().next_back()?;
                self.changed.equivalent(last).or_else(|| self.changed.in_place_of(&self.original, last))?.event
            }
        };
        let again = results.filter_map(|result| self.changed.equivalent(result));
        again.map(|outcome| outcome.event).chain([last]).max()
    }
}

/// Looks for the original run's event `story_end` in the changed run, as near to its time as possible.
fn last_step(original: &Recording, story_end: u32, changed: &Recording, shared: u32) -> LastStep {
    let Some(as_written) = original.row(story_end) else { return LastStep::Irrelevant };
    let told = narration(original, story_end);
    let own_rows = changed.rows(shared + 1, changed.last()).filter(|(_, row)| row.process == as_written.process);
    let mut candidates: Vec<(u32, &EventRow)> = own_rows.collect();
    compact_sort(&mut candidates, |(event, row)| (row.at.0.abs_diff(as_written.at.0), *event));
    candidates.truncate(MAX_CANDIDATES);

    let is_repeated = |(event, _): &&(u32, &EventRow)| {
        let step = narration(changed, *event);
        step.headline == told.headline || !told.key.is_empty() && step.key == told.key && !changed.head().is_over()
    };
    if let Some((event, _)) = candidates.iter().find(is_repeated) {
        return LastStep::Repeated(*event);
    }

    // In a run that goes on, such steps recur and differ in their numbers anyway.
    let kind = |run: &Recording, row: &EventRow| (row.kind, row.peer, run.message(row.message).map(|it| it.kind));
    match candidates.iter().find(|(_, row)| kind(changed, row) == kind(original, as_written)) {
        Some((event, _)) if changed.head().is_over() => LastStep::Altered(*event),
        Some((event, _)) if told.key.is_empty() => LastStep::Repeated(*event),
        _ => LastStep::Missing,
    }
}

fn played_to(mut recording: Recording, horizon: Time, max_events: u32) -> Recording {
    while recording.len() < max_events
        && recording.next_event_time().is_some_and(|next| next <= horizon)
        && recording.record()
    {}
    recording
}
