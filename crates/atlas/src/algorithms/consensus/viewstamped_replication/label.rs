//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK: &str = "ask";
pub const ASK_AGAIN: &str = "ask again";
pub const END: &str = "end";
pub const PREPARE: &str = "prepare";
pub const REPLY_AGAIN: &str = "reply again";
pub const APPEND: &str = "append";
pub const COUNT: &str = "count";
pub const COMMIT: &str = "commit";
pub const HEARTBEAT: &str = "heartbeat";
pub const LEARN: &str = "learn";
pub const LEAVE_VIEW: &str = "leave view";
pub const HEAR: &str = "hear";
pub const SEND_LOG: &str = "send log";
pub const COLLECT: &str = "collect";
pub const START_VIEW: &str = "start view";
pub const JOIN_VIEW: &str = "join view";
pub const GET_STATE: &str = "get state";
pub const SEND_STATE: &str = "send state";
pub const CATCH_UP: &str = "catch up";
pub const RESTART: &str = "restart";
pub const RESPOND: &str = "respond";
pub const RECOVER: &str = "recover";
