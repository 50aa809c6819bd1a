//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK: &str = "ask";
pub const ASK_ALL: &str = "ask-all";
pub const COMPARE: &str = "compare";
pub const BELIEVE: &str = "believe";
pub const PRE_PREPARE: &str = "pre-prepare";
pub const FORWARD: &str = "forward";
pub const REPLY_AGAIN: &str = "reply-again";
pub const PREPARE: &str = "prepare";
pub const COUNT_PREPARES: &str = "count-prepares";
pub const PREPARED: &str = "prepared";
pub const COUNT_COMMITS: &str = "count-commits";
pub const COMMITTED: &str = "committed";
pub const EXECUTE: &str = "execute";
pub const CHECKPOINT: &str = "checkpoint";
pub const COUNT_CHECKPOINTS: &str = "count-checkpoints";
pub const STABLE: &str = "stable";
pub const VIEW_CHANGE: &str = "view-change";
pub const COUNT_CHANGES: &str = "count-changes";
pub const JOIN_CHANGE: &str = "join-change";
pub const NEW_VIEW: &str = "new-view";
pub const REJECT: &str = "reject";
pub const ENTER: &str = "enter";
pub const ASK_FOR: &str = "ask-for";
pub const TELL: &str = "tell";
pub const CATCH_UP: &str = "catch-up";
