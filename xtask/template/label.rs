//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const GREET: &str = "greet";
pub const ANSWER: &str = "answer";
pub const WELCOME: &str = "welcome";
pub const AGAIN: &str = "again";
