//! The reasons why a process ignores an event or refuses a request.

pub const NO_VALUE: &str = "it has no value";
pub const ROUND_OVER: &str = "its round is over";
