//! The reasons why a process ignores an event or refuses a request.

pub const BUSY: &str = "its last operation has not ended";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const WRONG_ROLE: &str = "it is meant for another part";
