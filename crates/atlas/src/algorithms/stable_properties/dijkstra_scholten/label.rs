//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BEGIN: &str = "begin";
pub const WORK: &str = "work";
pub const ENGAGE: &str = "engage";
pub const SIGNAL: &str = "signal";
pub const COUNT: &str = "count";
pub const LEAVE: &str = "leave";
pub const ANNOUNCE: &str = "announce";
