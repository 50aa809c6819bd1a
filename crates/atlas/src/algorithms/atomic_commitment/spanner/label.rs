//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WRITE: &str = "write";
pub const LOCK: &str = "lock";
pub const PREPARE: &str = "prepare";
pub const CHOOSE: &str = "choose";
pub const COMMIT: &str = "commit";
pub const APPLY: &str = "apply";
pub const READ: &str = "read";
pub const PROMISE: &str = "promise";
pub const ANSWER: &str = "answer";
pub const END: &str = "end";
