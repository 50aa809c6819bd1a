//! Messages to the comparison of forks, the model checker, sweeps, and client histories.

use serde::{Deserialize, Serialize};

use crate::check::{Coverage, Freedom, Proof, SchedulingMode};
use crate::model::ProcessId;
use crate::sim::{Action, Plan, ScriptEntry};
use crate::sweep::RunOutcome;
use crate::trace::Alignment;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompareMessage {
    /// Begins or ends a comparison with another fork.
    Toggle,
    With(usize),
    /// Shows the first branch and compares it with the second.
    Pair(usize, usize),
    /// Toggles between drawing both runs on the same lanes and one above the other.
    Overlay,
    Swap,
    Align(Alignment),
    Twin(Option<ProcessId>),
    Explain,
    /// Seeks to this event of the compared fork.
    Other(u32),
    /// Overlays the run as it went before the last change, or ends that comparison.
    Ghost,
}

/// Messages to the checker.
#[derive(Clone, Debug, PartialEq)]
pub enum CheckMessage {
    /// Index of the property to check. `None`: all of them.
    Property(Option<u8>),
    /// Whether the search begins at the playhead instead of at the start.
    Here(bool),
    /// Scheduling mode. `None`: the one that each property needs.
    Pace(Option<SchedulingMode>),
    /// Budget as text: which faults may happen, and how often. Empty: the usual budget.
    Budget(String),
    /// Limit on the number of states, as text.
    States(String),
    /// States that differ only by renaming processes that are alike count once.
    Symmetry(bool),
    Start,
    /// Stops the search and keeps its results.
    Cancel,
    /// Progress of the search with this number.
    News(u32, CheckProgress),
    /// The search with this number cannot go on.
    Failed(u32),
    /// Opens the counterexample of this goal as a fork, at its last event.
    Open(usize),
    /// Opens the counterexample with all rules kept, as a run of its own.
    Restore(usize),
}

/// Progress of a search, sent as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckProgress {
    pub round: usize,
    pub rounds: usize,
    pub states: u64,
    pub transitions: u64,
    pub depth: u32,
    /// Number of states that are still to be expanded.
    pub waiting: usize,
    pub bytes: usize,
    /// Time spent on the search, ms.
    pub millis: u64,
    /// Whether the search has ended.
    pub over: bool,
    /// Whether the current round orders events freely instead of by the clock.
    pub free: bool,
    pub budget: String,
    /// Interchangeable processes: states that differ only by their names counted once.
    pub alike: Vec<String>,
    /// Limit that ended the search.
    pub limit: Option<String>,
    /// Result for each goal.
    pub answers: Vec<PropertyReply>,
    pub plain: Option<Box<PlainNews>>,
}

/// The settings that a counterexample of a plain check needs, and what it depends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundRun {
    pub plan: Plan,
    pub script: Vec<ScriptEntry>,
    pub scenario: Option<String>,
    pub freedoms: Vec<Freedom>,
}

/// The first steps of a run that was given up before a liveness property came true for good.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StuckRun {
    pub goal: usize,
    pub run: FoundRun,
    /// The steps, in the form of a counterexample.
    pub steps: PropertyReply,
}

/// What only a plain check reports.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlainNews {
    pub found: Option<FoundRun>,
    pub coverage: Coverage,
    /// A run that got stuck without a proof, if there is no counterexample.
    pub stuck: Option<StuckRun>,
    pub can_go_on: bool,
}

/// Result for one property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PropertyReply {
    Found {
        /// Event after which the counterexample begins.
        from: u32,
        /// Acts, each with the number of events before it.
        acts: Vec<(u32, Action)>,
        events: u32,
        steps: usize,
        faults: usize,
        /// No run within this budget has fewer steps.
        shortest: Option<String>,
        /// What the search took as given, and so a shorter run may do without. Each clause follows the word “if”.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        shortest_if: Vec<String>,
        /// The number of the script's faults, both before the first step and among the steps.
        script_faults: usize,
        /// None of its steps can be left out.
        minimal: bool,
        free: bool,
        /// Number of events before the cycle that repeats for ever.
        round: Option<u32>,
        /// Assumptions without which the property is not promised, and which the run or what was found does not meet.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        not_promised: Vec<String>,
    },
    /// Whole budget searched, no violation found.
    Nothing(CoverageReply, Proof),
    /// The search ended before the whole budget was searched; with `None`, before it reached this property.
    Unknown(Option<CoverageReply>),
}

/// Extent of the last round that searched for one property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CoverageReply {
    pub free: bool,
    pub budget: String,
    pub states: u32,
    pub depth: u32,
    /// Whether every state within the budget was searched.
    pub whole: bool,
    /// Limit that ended the search.
    pub limit: Option<String>,
    /// Events of the algorithm that the budget leaves out, in words: "no timer fires". Empty if there are none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub silent: String,
    /// Reason why a liveness property may never be reached, as the assumptions allow; empty if none was seen.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub waits: String,
    /// Why the property neither holds nor is violated, as a clause.
    pub undecided: Option<String>,
}

/// Messages to the panel of sweeps.
#[derive(Clone, Debug, PartialEq)]
pub enum SweepMessage {
    /// Number of seeds of the next sweep.
    Seeds(u32),
    Start,
    /// Stops the sweep and keeps the outcomes so far.
    Cancel,
    /// Number of workers of the sweep with this number; 0: the page itself runs it in slices.
    Workers {
        number: u32,
        workers: u32,
    },
    /// Outcomes that have arrived for the sweep with this number.
    Came {
        number: u32,
        outcomes: Vec<RunOutcome>,
    },
    Sort(SweepSorting),
    MoreRows,
    /// Opens the run with this seed.
    Open(u64),
}

/// Order of the table of runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SweepSorting {
    #[default]
    Seed,
    /// By outcome, worst first.
    Outcome,
    /// By number of messages, most first.
    Messages,
    /// By time of the decision, latest first.
    Decision,
    /// By number of events, most first.
    Events,
}

/// Messages to the panel of histories.
#[derive(Clone, Debug, PartialEq)]
pub enum HistoryMessage {
    /// Opens the panel, with the history of the run unless a file is open in it.
    Show,
    /// Reads a file's text, in any of the formats.
    Read {
        name: String,
        text: String,
    },
    /// Goes back from the file to the run.
    Run,
    /// Chooses the model by its index in `models`.
    Model(usize),
    /// Chooses the consistency by its index in `consistencies`.
    Consistency(usize),
    /// Initial value of the object, as it was typed. Empty: the usual value.
    Initial(String),
    /// Judges again with a higher limit of steps.
    Longer,
    Choose(u32),
    /// Chooses the operation that takes effect after (`true`) or before the chosen one.
    Next(bool),
    /// Moves a linearization point to a position on the axis of calls and answers.
    Slide(u32, f32),
    /// Moves the chosen point past the next one, or past the one before.
    Pass(bool),
    /// Toggles whether the chosen operation, which was never answered, takes effect.
    Toggle,
    /// Puts every point where it was at first.
    PutBack,
    /// Goes to the event in which the chosen operation was called.
    Jump,
}
