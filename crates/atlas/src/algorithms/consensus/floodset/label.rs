//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const START: &str = "start";
pub const TELL: &str = "tell";
pub const HEAR: &str = "hear";
pub const DECIDE: &str = "decide";
