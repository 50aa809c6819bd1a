//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_MESSAGE: &str = "it already has that message";
pub const NONE_LEFT_TO_ASK: &str = "it has no neighbor left to ask";
