//! The reasons why a process ignores an event or refuses a request.

pub const CALL_IN_PROGRESS: &str = "it is still waiting for the result of its last call";
pub const DUPLICATE_ANSWER: &str = "it isn’t waiting for this result";
pub const IS_SERVER: &str = "it is the server";
pub const OLD_CALL: &str = "it is older than this client’s last executed call";
