//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BEAT: &str = "beat";
pub const NOTE: &str = "note";
pub const OUTAGE: &str = "outage";
pub const WAIT: &str = "wait";
pub const DOUBT: &str = "doubt";
pub const SUSPECT: &str = "suspect";
