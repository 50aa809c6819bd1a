//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const START: &str = "start";
pub const ELECTION: &str = "election";
pub const FORWARD: &str = "forward";
pub const REPLACE: &str = "replace";
pub const SWALLOW: &str = "swallow";
pub const WIN: &str = "win";
pub const ELECTED: &str = "elected";
pub const LEARN: &str = "learn";
pub const DONE: &str = "done";
