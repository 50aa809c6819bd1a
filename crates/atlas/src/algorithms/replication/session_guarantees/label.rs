//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const READ: &str = "read";
pub const WRITE: &str = "write";
pub const MOVE: &str = "move";
pub const VALUE: &str = "value";
pub const DONE: &str = "done";
pub const SERVE: &str = "serve";
pub const WAIT: &str = "wait";
pub const SYNC: &str = "sync";
pub const MERGE: &str = "merge";
