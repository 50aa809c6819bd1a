//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ASKED: &str = "it has already requested the critical section";
pub const ALREADY_INSIDE: &str = "it is already in the critical section";
pub const NOT_INSIDE: &str = "it is not in the critical section";
