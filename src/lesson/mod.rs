//! Guided lessons: a chain of beats, each of them something to predict, to do or to fill in, and marked by a run; and challenges,
//! each of them one thing to do.
//!
//! No right answer is written down anywhere, as in [`question`](crate::question), whose words for events and conditions are
//! used here too.
//!
//! # The files
//!
//! `shipped/<id>.json` is one [`Lesson`]. The published page has the files as `lessons/<id>.json`, and fetches them when
//! somebody wants to learn.
//!
//! ```json
//! {
//!   "id": "snapshots", "title": "Cuts and snapshots", "chapter": "Global state", "minutes": 15,
//!   "learns": ["Tell whether a cut could have been one moment of the run."],
//!   "beats": [
//!     {"ask": {"algorithm": "chandy-lamport", "scenario": "two-banks"}},
//!     {"run": {"algorithm": "chandy-lamport", "scenario": "by-hand", "set": {"payments": 0}},
//!      "do": {
//!        "situation": "A starts a snapshot.", "ask": "Make C record its state before B does.",
//!        "start": {"kind": "request"}, "until": {"run": {"happens": {"process": 2, "says": "recorded"}}},
//!        "allow": ["delay", "deliver"], "hint": "The marker to B can wait.", "told": "Markers may travel in any order."
//!      }}
//!   ]
//! }
//! ```
//!
//! * **`learns`** are the goals in the list of lessons; **`remember`** are the sentences with which the lesson ends.
//! * **`first`** lists beats that come before the others, by their numbers from 1. Links and work that was handed in name a beat
//!   by its place in `beats`: change the order here, not there.
//! * **`ask`** is a question of those that ship, by its scenario; **`predict`** is one of the lesson's own, in the same form.
//! * **`do`** is a [`Task`]: the person acts in the run until a condition holds, or draws a cut. Only acts of the kinds that
//!   `allow` lists count, and at most so many `faults`.
//! * **`fill`** is a list of [`Blank`]s, each with what it stands for: a stamp, a variable, a number that the run gives.
//! * **`notes`** beside `do` or `fill` stand at events, as those of a question do.
//! * **`run`** is a scenario that ships, or a run that no scenario has, with what is different in it ([`Setup`]).
//!
//! A [`Lecture`] puts runs, questions and parts of lessons in an order, for a room.
//!
//! # Challenges
//!
//! `shipped/challenges.json` is a list of [`Challenge`]s, from easy to hard. Each has an `id`, a `run`, a `task` as in `do`, and
//! a shortest `solution`: acts, each with the event after which it is done.
//!
//! ```json
//! [{
//!   "id": "answer-first",
//!   "run": {"algorithm": "causal-broadcast", "processes": 3, "set": {"relays": 0}, "fifo": false},
//!   "task": {
//!     "situation": "A asks something, and B answers.", "ask": "Show C the answer before the question, by one delay.",
//!     "start": 1, "until": {"run": {"state": {"property": "causal order", "is": "violated"}}}, "within": 100,
//!     "allow": ["delay"], "faults": 0, "acts": 1, "hint": "What must reach C late?", "told": "C reads an answer first."
//!   },
//!   "impossible": {"because": "C holds the answer back until it has read the question.", "without": "no-check"},
//!   "solution": [{"after": 1, "action": {"fault": {"hold": {"message": {"from": 0, "to": 2, "nth": 0}}}}}]
//! }]
//! ```
//!
//! * **`acts`** is the number of acts that are allowed, of whatever kind; `faults` counts only what breaks something.
//! * **`impossible`** stands where the algorithm cannot be brought to it as long as it keeps its rules: the reason, and the rule
//!   without which it can. The solution is one without that rule.

mod beat;
mod challenge;
mod check;
mod error;
mod fill;
mod handed;
mod lecture;
mod lessons;
mod mark;
mod packed;
mod progress;
mod report;
mod setup;
mod tally;
mod task;

#[doc(hidden)]
pub use crate::former::lesson::*;
pub use beat::{Beat, Exercise, Lesson};
pub use challenge::{
    Attempt, CHALLENGES, Challenge, Impossible, goals_of, read_challenges, shipped_challenges, shipped_goals,
};
pub use error::{LessonError, LessonFault};
pub use fill::{Blank, Blanks, Stands};
pub use handed::{Handed, LONGEST_NAME, Submission, links_in, name_in};
pub use lecture::{Lecture, LectureError, LectureItem, LectureStep, RunStretch, lesson_part};
pub use lessons::{IDS, Lessons, TITLES};
pub use mark::{Mark, Work};
pub use packed::PackedError;
pub(crate) use packed::{pack, unpack};
pub use progress::Progress;
pub use report::{HandedReport, MarkedBeat, mark_all, table};
pub use setup::{Begun, Setup};
pub use tally::{Tallied, Tally};
pub use task::{Goal, Standing, Task, Verb};
