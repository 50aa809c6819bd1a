//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WAIT: &str = "wait";
pub const REQUEST: &str = "request";
pub const GRANT: &str = "grant";
pub const GRANTED: &str = "granted";
pub const PROBE: &str = "probe";
pub const PASS_ON: &str = "pass-on";
pub const DEADLOCK: &str = "deadlock";
