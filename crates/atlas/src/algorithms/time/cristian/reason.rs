//! The reasons why a process ignores an event or refuses a request.

pub const AWAITING_ANSWER: &str = "it has asked and waits for the answer";
pub const IS_SERVER: &str = "it is the server";
pub const OLD_REQUEST: &str = "it answers an earlier request";
