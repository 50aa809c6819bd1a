//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const START: &str = "start";
pub const JOIN: &str = "join";
pub const HEAR: &str = "hear";
pub const ECHO: &str = "echo";
pub const DECIDE: &str = "decide";
