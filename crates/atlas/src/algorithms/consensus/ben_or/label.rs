//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const REPORT: &str = "report";
pub const HEAR: &str = "hear";
pub const PROPOSE: &str = "propose";
pub const DECIDE: &str = "decide";
pub const ADOPT: &str = "adopt";
pub const TOSS: &str = "toss";
pub const KEEP: &str = "keep";
pub const HALT: &str = "halt";
