//! The reasons why a process ignores an event or refuses a request.

pub const NO_VALUE: &str = "it has no value to decide";
pub const ROUND_OVER: &str = "it isn’t in that round";
