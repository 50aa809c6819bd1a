//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const SEND: &str = "send";
pub const ECHO: &str = "echo";
pub const COUNT_ECHO: &str = "count echo";
pub const READY: &str = "ready";
pub const COUNT_READY: &str = "count ready";
pub const JOIN: &str = "join";
pub const DELIVER: &str = "deliver";
