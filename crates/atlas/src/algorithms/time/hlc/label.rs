//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const LOCAL: &str = "local";
pub const SEND: &str = "send";
pub const REJECT: &str = "reject";
pub const RECEIVE: &str = "receive";
pub const RECOVER: &str = "recover";
