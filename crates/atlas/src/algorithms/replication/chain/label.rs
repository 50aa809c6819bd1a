//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK_HEAD: &str = "ask-head";
pub const ASK_TAIL: &str = "ask-tail";
pub const ASK_AGAIN: &str = "ask-again";
pub const END: &str = "end";
pub const HEAD: &str = "head";
pub const UPDATE: &str = "update";
pub const PASS_ON: &str = "pass-on";
pub const ANSWER: &str = "answer";
pub const QUERY: &str = "query";
pub const ACK: &str = "ack";
pub const PING: &str = "ping";
pub const NEW_HEAD: &str = "new-head";
pub const NEW_TAIL: &str = "new-tail";
pub const NEW_PREDECESSOR: &str = "new-predecessor";
pub const NEW_SUCCESSOR: &str = "new-successor";
pub const HEARD: &str = "heard";
pub const HEAD_FAILED: &str = "head-failed";
pub const TAIL_FAILED: &str = "tail-failed";
pub const MIDDLE_FAILED: &str = "middle-failed";
pub const MEND: &str = "mend";
