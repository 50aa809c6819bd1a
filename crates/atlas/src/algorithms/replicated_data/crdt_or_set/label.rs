//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ADD: &str = "add";
pub const REMOVE: &str = "remove";
pub const SEND: &str = "send";
pub const MERGE: &str = "merge";
pub const RECOVER: &str = "recover";
