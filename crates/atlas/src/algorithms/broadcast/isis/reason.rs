//! The reasons why a process ignores an event or refuses a request.

pub const NUMBER_FINAL: &str = "the number is final already";
pub const UNKNOWN_MESSAGE: &str = "it does not know the message";
