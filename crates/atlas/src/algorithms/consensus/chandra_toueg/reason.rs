//! The reasons why a process ignores an event or refuses a request.

pub const DECIDED: &str = "it has already decided";
pub const HAS_ENOUGH: &str = "it has stopped collecting estimates for that round";
pub const IN_LATER_ROUND: &str = "it is already in a later round";
pub const ROUND_OVER: &str = "that round has ended";
