//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_PATH: &str = "it already has an order for this path";
pub const INVALID_PATH: &str = "the path is invalid";
pub const ROUND_OVER: &str = "that round has ended";
