//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK: &str = "ask";
pub const PREPARE: &str = "prepare";
pub const PROMISE: &str = "promise";
pub const REFUSE: &str = "refuse";
pub const PROMISED: &str = "promised";
pub const LEAD: &str = "lead";
pub const COMPLETE: &str = "complete";
pub const FILL: &str = "fill";
pub const PROPOSE: &str = "propose";
pub const ACCEPT: &str = "accept";
pub const VOTE: &str = "vote";
pub const CHOSEN: &str = "chosen";
pub const COMMIT: &str = "commit";
pub const ASK_AGAIN: &str = "ask-again";
pub const LEARN: &str = "learn";
pub const ASK_FOR: &str = "ask-for";
pub const REPEAT: &str = "repeat";
pub const EXECUTE: &str = "execute";
pub const OVERTAKEN: &str = "overtaken";
pub const RECOVER: &str = "recover";
