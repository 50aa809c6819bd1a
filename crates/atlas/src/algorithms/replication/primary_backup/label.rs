//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK: &str = "ask";
pub const ASK_AGAIN: &str = "ask-again";
pub const END: &str = "end";
pub const REQUEST: &str = "request";
pub const ACK: &str = "ack";
pub const REPLY: &str = "reply";
pub const ACKNOWLEDGE_VIEW: &str = "acknowledge-view";
pub const UPDATE: &str = "update";
pub const REFUSE: &str = "refuse";
pub const JOIN: &str = "join";
pub const PING: &str = "ping";
pub const VIEW: &str = "view";
pub const LEAD: &str = "lead";
pub const JOINED: &str = "joined";
pub const HEARD: &str = "heard";
pub const ACKNOWLEDGED: &str = "acknowledged";
pub const SILENT: &str = "silent";
pub const CHANGE_VIEW: &str = "change-view";
