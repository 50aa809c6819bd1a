//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_PATH: &str = "this path has spoken already";
pub const INVALID_PATH: &str = "no order can take this path";
pub const ROUND_OVER: &str = "its round is over";
