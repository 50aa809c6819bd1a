//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const CALL: &str = "call";
pub const AGAIN: &str = "again";
pub const EXECUTE: &str = "execute";
pub const REMEMBERED: &str = "remembered";
pub const RESULT: &str = "result";
pub const RECOVER: &str = "recover";
