//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BEGIN: &str = "begin";
pub const STAY: &str = "stay";
pub const DECIDE: &str = "decide";
pub const WRITE: &str = "write";
pub const DONE: &str = "done";
pub const AGAIN: &str = "again";
pub const READ: &str = "read";
pub const ABORT: &str = "abort";
pub const COMMIT: &str = "commit";
