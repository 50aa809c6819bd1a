//! The reasons why a process ignores an event or refuses a request.

pub const CALL_IN_PROGRESS: &str = "its last call has no answer yet";
pub const DUPLICATE_ANSWER: &str = "it has this answer already";
pub const IS_SERVER: &str = "it is the server";
pub const OLD_CALL: &str = "it is older than the last call of this client";
