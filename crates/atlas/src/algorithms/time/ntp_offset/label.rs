//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const POLL: &str = "poll";
pub const QUESTION: &str = "question";
pub const ANSWER: &str = "answer";
pub const DISCARD: &str = "discard";
pub const SAMPLE: &str = "sample";
pub const SELECT: &str = "select";
pub const NO_MAJORITY: &str = "no-majority";
