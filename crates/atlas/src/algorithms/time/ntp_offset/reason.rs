//! The reasons why a process ignores an event or refuses a request.

pub const IS_SERVER: &str = "it is a server";
pub const OLD_OR_ANSWERED: &str = "it doesn’t match the pending request";
