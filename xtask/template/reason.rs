//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ANSWERED: &str = "it has answered before";
pub const STILL_WAITING: &str = "it still waits for answers";
