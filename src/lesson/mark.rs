//! Work of a person in one step, and its mark by the run.

use serde::{Deserialize, Serialize};

use super::beat::{Beat, Exercise};
use super::setup::{Begun, Setup};
use super::task::{Goal, Standing, Task};
use crate::question::{Given, Question, Questions};
use crate::trace::{Decision, Recording};

/// Greatest number of acts in the solution of a task.
pub(super) const MOST_ACTS: usize = 64;

/// Work in one step. Links and the browser's storage hold it; whether it is right, the run decides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Work {
    Answer(Given),
    /// Acts in the run, in the order of their events.
    Acts(Vec<Decision>),
    /// A cut, as in [`Given::Cut`].
    Cut(Vec<u32>),
    /// Texts in the blanks.
    Filled(Vec<String>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Mark {
    Missing,
    Wrong,
    Right,
}

impl Beat {
    /// The question that it asks, if it asks one and the questions of that algorithm are here.
    pub fn question<'a>(&'a self, questions: &'a Questions) -> Option<(Setup, &'a Question)> {
        match self.exercise()? {
            Exercise::Ask(next) => {
                let algorithm = next.algorithm.clone()?;
                let question = questions.next(&algorithm, next)?;
                Some((Setup { algorithm, scenario: Some(next.scenario.clone()), ..Setup::default() }, question))
            }
            Exercise::Predict(run, question) => Some((run.clone(), question)),
            Exercise::Do(..) | Exercise::Fill(..) => None,
        }
    }

    /// Makes the run anew, does in it what was done, and marks it.
    pub fn mark(&self, work: &Work, questions: &Questions) -> Mark {
        match self.is_right(work, questions) {
            Some(true) => Mark::Right,
            _ => Mark::Wrong,
        }
    }

    fn is_right(&self, work: &Work, questions: &Questions) -> Option<bool> {
        match (self.exercise()?, work) {
            (Exercise::Ask(_) | Exercise::Predict(..), Work::Answer(given)) => {
                let (setup, question) = self.question(questions)?;
                let mut run = setup.begin().ok()?.run;
                let stop = question.reach(&mut run)?;
                question.judge(&run, stop, given).is_right
            }
            (Exercise::Do(setup, task), Work::Acts(acts)) => task.is_done_by(setup.begin().ok()?, acts),
            (Exercise::Do(setup, task), Work::Cut(lanes)) => {
                let Goal::Cut { is, .. } = &task.until else { return None };
                let mut run = setup.begin().ok()?.run;
                let start = task.start.reach(&mut run)?;
                Some(is.is_met_by(&run, start, lanes))
            }
            (Exercise::Fill(setup, blanks), Work::Filled(filled)) => {
                let marks = blanks.mark(&setup.begin().ok()?.run, filled);
                Some(marks.into_iter().all(|right| right))
            }
            _ => None,
        }
    }
}

impl Task {
    /// Whether these acts do it, in a run from its start.
    pub(super) fn is_done_by(&self, Begun { entry, plan, mut run }: Begun, acts: &[Decision]) -> Option<bool> {
        if acts.len() > MOST_ACTS || !acts.is_sorted_by_key(|act| act.after) {
            return None;
        }
        let start = self.start.reach(&mut run)?;
        let last = self.last(start);
        if acts.iter().any(|act| act.after > last) {
            return None;
        }
        let mut run = Recording::new(entry.algorithm(&plan), plan.clone(), acts.to_vec());
        run.record_to(last.saturating_add(1));
        let done = run.refused().is_empty() && matches!(self.judge(&run, &plan, start), Standing::Done(_));
        Some(done)
    }
}
