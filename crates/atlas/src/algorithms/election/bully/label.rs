//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const NOTICE: &str = "notice";
pub const RECOVER: &str = "recover";
pub const START: &str = "start";
pub const WIN: &str = "win";
pub const ANSWER: &str = "answer";
pub const TAKE_OVER: &str = "take-over";
pub const ALIVE: &str = "alive";
pub const AGAIN: &str = "again";
pub const FOLLOW: &str = "follow";
