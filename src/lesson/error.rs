//! Errors in lessons and challenges: one sentence each, which says where the problem is.

use thiserror::Error;

use crate::question::InvalidQuestion;

/// Error in the file of a lesson, or in that of the challenges. Beats and challenges are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LessonError {
    #[error("the file is longer than {limit} bytes; leave something out")]
    LongFile { limit: usize },
    #[error("the lesson cannot be read: {problem}")]
    Json { problem: String },
    #[error("the file of the lesson “{wanted}” holds “{found}”")]
    OtherId { wanted: String, found: String },
    #[error("the lesson has {given} beats; give it 1 to {limit}")]
    Beats { given: usize, limit: usize },
    #[error("{0}")]
    Head(InvalidLesson),
    #[error("beat {beat}: {fault}")]
    Beat { beat: usize, fault: InvalidLesson },
    #[error("challenge {challenge}: {fault}")]
    Challenge { challenge: usize, fault: InvalidLesson },
    #[error("{given} challenges are more than the limit of {limit}")]
    ManyChallenges { given: usize, limit: usize },
}

/// Error in one part of a lesson, or in one challenge.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum InvalidLesson {
    /// A text or a list is invalid. They are checked like those of questions.
    #[error(transparent)]
    Part(#[from] InvalidQuestion),
    #[error("give either “ask” alone, or “run” with one of “predict”, “do” and “fill”")]
    Exercise,
    #[error("ask: name the algorithm of the question")]
    NoAlgorithm,
    #[error("do: say with “allow” which acts count")]
    NoActs,
    #[error("run: {problem}")]
    Run { problem: String },
    #[error("predict: {problem}")]
    Question { problem: String },
}
