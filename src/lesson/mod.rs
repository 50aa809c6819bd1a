//! Lessons, challenges and lectures.
//!
//! A [`Lesson`] is a list of steps, each something to predict, to do or to fill in. A [`Challenge`] is one goal to reach by acting
//! in a run. The run marks both, with the events and conditions of [`question`](crate::question). A [`Lecture`] puts runs,
//! questions and steps of lessons in an order, for a room.
//!
//! `docs/teaching-formats.md` describes their JSON. The published page has the files of `shipped/` in `lessons/`, and fetches
//! them when they are first needed.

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
