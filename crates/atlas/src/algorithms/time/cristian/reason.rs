//! The reasons why a process ignores an event or refuses a request.

pub const AWAITING_ANSWER: &str = "it is already waiting for a reply";
pub const IS_SERVER: &str = "it is the time server";
pub const OLD_REQUEST: &str = "it is the reply to an earlier request";
