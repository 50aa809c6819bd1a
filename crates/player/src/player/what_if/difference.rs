//! Finds the first step after a move at which the changed run differs from the story in a way that matters.

use super::ending::PlayedRuns;
use super::outcomes::Outcome;
use crate::model::Time;
use crate::player::lookup::time_of;
use crate::scene::words::moves::is_wait;
use crate::scene::words::narration::narration;
use crate::sim::play::typical_delay;
use crate::trace::{ComparedSide, RunComparison};

const CHANGED: ComparedSide = 1;
/// This many steps after the move are searched for one that goes differently.
const MAX_NARRATED_STEPS: u32 = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The event in the changed run.
    pub event: u32,
    /// What the original run does instead.
    pub original: String,
    /// What the changed run does.
    pub changed: String,
    /// Why it does that. It's empty for a step that the algorithm doesn't explain.
    pub reason: String,
}

/// The first step with another outcome than in the original run, or else with the same one at another time.
pub(super) fn first_other_outcome(runs: &PlayedRuns, comparison: &RunComparison) -> Option<Difference> {
    let search = Search { runs, comparison };
    let events = || runs.last_move + 1..=runs.settled_at;
    let other_outcome = events().find_map(|event| search.other_outcome(event));
    other_outcome
        .or_else(|| events().find_map(|event| search.lost_outcome(event)))
        .or_else(|| events().find_map(|event| search.other_time(event)))
}

/// The first step up to `end` that goes differently or is new, whether it has an outcome or not.
pub(super) fn first_other_step(runs: &PlayedRuns, comparison: &RunComparison, end: u32) -> Option<Difference> {
    let search = Search { runs, comparison };
    (runs.last_move + 1..=end.min(runs.last_move + MAX_NARRATED_STEPS)).find_map(|event| search.other_step(event))
}

struct Search<'a> {
    runs: &'a PlayedRuns,
    comparison: &'a RunComparison,
}

impl Search<'_> {
    /// The event has an outcome that the original run lacks, or lacks one that it had there and never gets it.
    fn other_outcome(&self, event: u32) -> Option<Difference> {
        let PlayedRuns { original, changed, .. } = self.runs;
        let counterpart = self.counterpart(event);
        let Some(new) = changed.outcomes_at(event).find(|outcome| original.same(outcome).is_none()) else {
            return self.told(event, Some(counterpart.filter(|other| self.has_missing_outcome(*other))?));
        };

        // The process may get to the outcome that this one replaces by another step.
        let is_replaced =
            |other: &&Outcome| (other.process, other.kind) == (new.process, new.kind) && changed.same(other).is_none();
        let replaced = original.outcomes.iter().find(is_replaced).map(|other| other.event);
        self.told(event, if new.is_result() { replaced.or(counterpart) } else { counterpart.or(replaced) })
    }

    /// A message is lost at a crashed process, and with it an outcome.
    fn lost_outcome(&self, event: u32) -> Option<Difference> {
        let delivery = self.delivery_of_lost(event).filter(|other| self.has_missing_outcome(*other))?;
        self.told(event, Some(delivery))
    }

    /// If a message is lost on arrival in this event, the event at which it arrives in the original run.
    fn delivery_of_lost(&self, event: u32) -> Option<u32> {
        let [original, changed] = self.runs.recordings();
        let lost = changed.message(changed.row(event).filter(|row| row.kind.is_lost_arrival())?.message)?;
        let mut messages = (0..original.messages()).filter_map(|serial| original.message(serial));
        let same = messages.find(|message| (message.id, message.kind) == (lost.id, lost.kind))?;
        Some(same.ended).filter(|ended| *ended <= original.last())
    }

    /// A key step comes at least one typical delay earlier or later.
    fn other_time(&self, event: u32) -> Option<Difference> {
        let [original, changed] = self.runs.recordings();
        let at = time_of(changed, event);
        let is_far = |other: &u32| time_of(original, *other).0.abs_diff(at.0) >= typical_delay(changed.plan());
        let others = self.runs.changed.outcomes_at(event).filter_map(|outcome| self.runs.original.same(outcome));
        let other = others.map(|other| other.event).chain(self.counterpart(event)).next().filter(is_far)?;

        let step = narration(changed, event);
        if step.key.is_empty() && !self.runs.changed.outcomes_at(event).any(Outcome::is_result) {
            return None;
        }
        let other_at = time_of(original, other);
        let direction = if at < other_at { "earlier" } else { "later" };
        Some(Difference {
            event,
            original: format!("At {other_at}: {}", narration(original, other).headline),
            changed: format!("At {at}: {}", step.headline),
            reason: format!("This happens {} {direction} than in the original run.", Time(at.0.abs_diff(other_at.0))),
        })
    }

    /// The step is told differently than in the original run, where it may not happen at all, and it isn't routine.
    fn other_step(&self, event: u32) -> Option<Difference> {
        let [original, changed] = self.runs.recordings();
        let counterpart = self.counterpart(event).or_else(|| self.delivery_of_lost(event));
        let is_lost = changed.row(event)?.kind.is_lost_arrival();
        let is_routine = (is_lost || narration(changed, event).is_routine)
            && counterpart.is_none_or(|other| narration(original, other).is_routine);
        self.told(event, counterpart).filter(|_| !is_routine && !is_wait(changed, event))
    }

    /// The event of the original run that has the same cause.
    fn counterpart(&self, event: u32) -> Option<u32> {
        let other = self.comparison.pairing(CHANGED, event).other()?;

        // Messages are numbered on each link, so the same number may now belong to a different one.
        let [original, changed] = self.runs.recordings();
        let kinds =
            [(original, other), (changed, event)].map(|(run, at)| Some(run.message(run.row(at)?.message)?.kind));
        (kinds[0] == kinds[1]).then_some(other)
    }

    /// Whether this event of the original run has an outcome that the changed run never gets.
    fn has_missing_outcome(&self, event: u32) -> bool {
        self.runs.original.outcomes_at(event).any(|outcome| self.runs.changed.same(outcome).is_none())
    }

    /// The sentences of both runs. A difference that they don't show is none to a reader.
    fn told(&self, event: u32, counterpart: Option<u32>) -> Option<Difference> {
        let [original, changed] = self.runs.recordings();
        let step = narration(changed, event);
        let instead = match counterpart {
            Some(other) => narration(original, other).headline,
            None => "This step doesn’t happen.".to_owned(),
        };
        (instead != step.headline).then_some(Difference {
            event,
            original: instead,
            changed: step.headline,
            reason: step.reason,
        })
    }
}

/// The sending of each message that a move is about, and the steps that lead from the moves to the first difference.
pub(super) fn causal_path(
    runs: &PlayedRuns,
    comparison: &RunComparison,
    moves: &[u32],
    difference: Option<u32>,
) -> Vec<u32> {
    let recording = &runs.changed.recording;
    let sending = |event: &u32| Some(recording.message(recording.row(*event)?.message)?.sent);
    let mut path: Vec<u32> = moves.iter().chain(&difference).filter_map(sending).collect();
    if let Some(cause) = difference.and_then(|event| comparison.explain(runs.recordings(), CHANGED, event)) {
        path.push(cause.root.event);
        path.extend(cause.hops.iter().flat_map(|hop| [hop.sent.event, hop.received.event]));
    }
    path
}
