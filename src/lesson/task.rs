//! Something to do in a run: acts until a condition holds, or a cut to draw.

use serde::{Deserialize, Serialize};

use super::tally::Tally;
use crate::causality::process_of;
use crate::faults::Fault;
use crate::question::{Condition, Cut, Event, Shown};
use crate::sim::{Action, Plan};
use crate::trace::Recording;

/// Number of events after a task's start that are searched for its goal, unless it has a `within`.
const LOOKAHEAD_EVENTS: u32 = 400;

/// A task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Task {
    /// Situation: what has happened so far.
    pub situation: String,
    /// Task, in one sentence.
    pub ask: String,
    /// The person begins right after this event. Conditions count from it.
    pub start: Event,
    pub until: Goal,
    /// Number of events after the start within which acts must lead to the goal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within: Option<u32>,
    /// Kinds of acts that count. A cut needs none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub allow: Vec<Verb>,
    /// Greatest number of faults; repairs, delays and requests are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub faults: Option<u16>,
    /// Greatest number of acts, of whatever kind.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub acts: Option<u16>,
    /// Shown on demand.
    pub hint: String,
    /// The sentence that replaces the task.
    pub told: String,
}

/// Condition under which a task is done.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Goal {
    /// The person draws such a cut.
    Cut {
        is: Cut,
        /// Sums that are shown beside the cut.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        tally: Option<Tally>,
    },
    /// Two concurrent events have Lamport times that differ by this.
    Apart(u32),
    /// The run comes to this.
    Run(Box<Condition>),
}

/// A kind of act.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verb {
    Request,
    Deliver,
    /// A timer goes off at once.
    Fire,
    Delay,
    Drop,
    Crash,
    Recover,
    Pause,
    Resume,
    /// Cuts one link.
    Cut,
    /// Cuts all links between two groups.
    Isolate,
    Heal,
}

/// Status of a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    Open,
    /// The events show it.
    Done(Shown),
    /// The act does not count, for this reason.
    Beside(String),
}

impl Verb {
    /// Of what kind an act is; `None`: of one that no task asks for.
    pub fn of(action: &Action) -> Option<Verb> {
        Some(match action {
            Action::Deliver { .. } => Verb::Deliver,
            Action::Fire { .. } => Verb::Fire,
            Action::Request { .. } => Verb::Request,
            Action::Fault(fault) => match fault {
                Fault::Crash { .. } => Verb::Crash,
                Fault::Recover { .. } => Verb::Recover,
                Fault::Pause { .. } => Verb::Pause,
                Fault::Resume { .. } => Verb::Resume,
                Fault::Drop { .. } => Verb::Drop,
                Fault::Delay { .. } | Fault::Hold { .. } | Fault::Release { .. } => Verb::Delay,
                Fault::Cut { .. } => Verb::Cut,
                Fault::Isolate { .. } | Fault::Partition { .. } => Verb::Isolate,
                Fault::Heal { .. } | Fault::HealAll => Verb::Heal,
                _ => return None,
            },
        })
    }

    /// Whether it counts among the faults. A message may take any time, so a delay does not.
    pub fn is_fault(self) -> bool {
        matches!(self, Verb::Drop | Verb::Crash | Verb::Pause | Verb::Cut | Verb::Isolate)
    }

    /// On a button, with a process, message or link behind it.
    pub fn word(self) -> &'static str {
        match self {
            Verb::Request => "Ask",
            Verb::Deliver => "Deliver now",
            Verb::Fire => "Timer goes off",
            Verb::Delay => "Delay",
            Verb::Drop => "Drop",
            Verb::Crash => "Crash",
            Verb::Recover => "Recover",
            Verb::Pause => "Pause",
            Verb::Resume => "Resume",
            Verb::Cut => "Cut the link",
            Verb::Isolate => "Cut off",
            Verb::Heal => "Heal",
        }
    }

    /// What a person may do, within a sentence.
    pub fn phrase(self) -> &'static str {
        match self {
            Verb::Request => "let a client ask",
            Verb::Deliver => "let a message arrive now",
            Verb::Fire => "let a timer run out",
            Verb::Delay => "hold a message back",
            Verb::Drop => "lose a message",
            Verb::Crash => "crash a process",
            Verb::Recover => "bring a process back",
            Verb::Pause => "pause a process",
            Verb::Resume => "wake a process",
            Verb::Cut => "cut a link",
            Verb::Isolate => "cut processes off",
            Verb::Heal => "heal every link",
        }
    }
}

impl Task {
    /// The last event that is looked at, where the task begins after `start`.
    pub fn last(&self, start: u32) -> u32 {
        start.saturating_add(self.within.unwrap_or(LOOKAHEAD_EVENTS))
    }

    /// Whether this number of acts uses up all that are allowed.
    pub fn is_spent(&self, acts: usize) -> bool {
        self.acts.is_some_and(|most| acts >= usize::from(most))
    }

    /// Number of faults that the person has caused in this run.
    pub fn faults_in(&self, run: &Recording) -> usize {
        let verbs = run.decisions().iter().filter_map(|decision| Verb::of(&decision.action));
        verbs.filter(|verb| verb.is_fault()).count()
    }

    /// Judges a run in which the person has acted. `plan` and `start`: the plan with which the step began, and the
    /// event after which it did.
    pub fn judge(&self, run: &Recording, plan: &Plan, start: u32) -> Standing {
        if **run.plan() != *plan {
            return Standing::Beside("The run was set up anew. Begin this task again.".to_owned());
        }
        for decision in run.decisions() {
            let allowed = Verb::of(&decision.action).is_some_and(|verb| self.allow.contains(&verb));
            if !allowed || decision.after < start {
                return Standing::Beside("What you did last is not one of the acts for this task. Undo it.".to_owned());
            }
        }
        if let Some(most) = self.faults
            && self.faults_in(run) > usize::from(most)
        {
            let faults = if most == 1 { "one fault is".to_owned() } else { format!("{most} faults are") };
            return Standing::Beside(format!("At most {faults} allowed. Undo the last one."));
        }
        if let Some(most) = self.acts
            && run.decisions().len() > usize::from(most)
        {
            let acts = if most == 1 { "one act is".to_owned() } else { format!("{most} acts are") };
            return Standing::Beside(format!("At most {acts} allowed. Undo the last one."));
        }
        let last = self.last(start);
        let shown = match &self.until {
            Goal::Cut { .. } => None,
            Goal::Apart(apart) => far_apart(run, *apart, last),
            Goal::Run(condition) => condition.shown_in(run, start, last),
        };
        shown.map_or(Standing::Open, Standing::Done)
    }
}

/// Two concurrent events whose Lamport times differ by this.
fn far_apart(run: &Recording, apart: u32, last: u32) -> Option<Shown> {
    let mut run = run.clone();
    run.record_to(last.saturating_add(1));
    let history = run.causal_order();
    let points = || run.rows(1, run.last().min(last)).filter(|(_, row)| process_of(row).is_some());
    for (later, row) in points() {
        for (earlier, other) in points().take_while(|(event, _)| *event < later) {
            let (Some(a), Some(b)) = (history.point(earlier), history.point(later)) else { continue };
            if row.lamport.abs_diff(other.lamport) == apart && history.concurrent(a, b) {
                return Some(Shown { event: Some(later), lit: vec![earlier, later] });
            }
        }
    }
    None
}
