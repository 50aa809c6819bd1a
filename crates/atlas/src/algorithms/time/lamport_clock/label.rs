//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const LOCAL: &str = "local";
pub const SEND: &str = "send";
pub const RECEIVE: &str = "receive";
pub const JUMP: &str = "jump";
pub const RECOVER: &str = "recover";
