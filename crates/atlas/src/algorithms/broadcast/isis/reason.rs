//! The reasons why a process ignores an event or refuses a request.

pub const NUMBER_FINAL: &str = "the sequence number is already agreed";
pub const UNKNOWN_MESSAGE: &str = "the message isn’t in its hold-back queue";
