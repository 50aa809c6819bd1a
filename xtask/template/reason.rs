//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ANSWERED: &str = "that process has already answered";
pub const STILL_WAITING: &str = "it is still waiting for answers";
