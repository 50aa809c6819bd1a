//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BEGIN: &str = "begin";
pub const READ: &str = "read";
pub const VALUE: &str = "value";
pub const END: &str = "end";
pub const PREWRITE: &str = "prewrite";
pub const STAMP: &str = "stamp";
pub const COMMIT: &str = "commit";
pub const ABORT: &str = "abort";
pub const WAIT: &str = "wait";
pub const CLEAR: &str = "clear";
pub const FINISH: &str = "finish";
pub const ISSUE: &str = "issue";
pub const LOCKED: &str = "locked";
pub const GET: &str = "get";
pub const CONFLICT: &str = "conflict";
pub const LOCK: &str = "lock";
pub const SHOW: &str = "show";
pub const TOO_LATE: &str = "too late";
pub const RESOLVE: &str = "resolve";
pub const UNDO: &str = "undo";
