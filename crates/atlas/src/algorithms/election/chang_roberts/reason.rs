//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_PARTICIPATING: &str = "it is already a participant";
pub const SMALLER_ID: &str = "an ID that is lower than its own can’t win";
