//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK: &str = "ask";
pub const OPEN: &str = "open";
pub const WAIT: &str = "wait";
pub const WORK: &str = "work";
pub const TOO_LATE: &str = "too late";
pub const SAVE: &str = "save";
pub const DONE: &str = "done";
pub const START_OVER: &str = "start over";
pub const AGAIN: &str = "again";
pub const LEND: &str = "lend";
pub const BUSY: &str = "busy";
pub const RELEASE: &str = "release";
pub const EXPIRE: &str = "expire";
pub const RECOVER: &str = "recover";
pub const REFUSE: &str = "refuse";
pub const READ: &str = "read";
pub const WRITE: &str = "write";
pub const REPEAT: &str = "repeat";
