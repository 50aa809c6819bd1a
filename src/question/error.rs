//! Errors in questions: one sentence each, which says where the problem is.

use thiserror::Error;

/// Error in a file of questions. Questions are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum QuestionError {
    #[error("the questions are longer than {limit} bytes; leave some out")]
    LongFile { limit: usize },
    #[error("the questions cannot be read: {problem}")]
    Json { problem: String },
    #[error("{given} questions are more than the limit of {limit}")]
    ManyQuestions { given: usize, limit: usize },
    #[error("question {question}: {fault}")]
    Question { question: usize, fault: InvalidQuestion },
}

/// Error inside one question.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum InvalidQuestion {
    #[error("{place} is empty; say something there")]
    Empty { place: &'static str },
    #[error("{place} has {given} characters, more than the limit of {limit}")]
    LongText { place: &'static str, given: usize, limit: usize },
    #[error("{place}: line breaks and control characters are not allowed")]
    Control { place: &'static str },
    #[error("{place}: {given} are more than the limit of {limit}")]
    Many { place: &'static str, given: usize, limit: usize },
    #[error("it has {given} bytes, more than the limit of {limit}; leave out conditions or events")]
    Long { given: usize, limit: usize },
    #[error("answers: offer at least two")]
    FewAnswers,
    #[error("answer {answer}: {problem}")]
    Answer { answer: usize, problem: &'static str },
}
