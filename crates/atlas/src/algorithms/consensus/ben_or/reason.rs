//! The reasons why a process ignores an event or refuses a request.

pub const ENOUGH_OTHER_ANSWERS: &str = "it has already moved on";
pub const NO_LONGER_PARTICIPATING: &str = "it has halted";
