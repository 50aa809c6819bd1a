//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_MESSAGE: &str = "it has that message";
pub const NONE_LEFT_TO_ASK: &str = "there is nobody left to ask";
