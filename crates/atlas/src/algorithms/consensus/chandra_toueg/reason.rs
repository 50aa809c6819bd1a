//! The reasons why a process ignores an event or refuses a request.

pub const DECIDED: &str = "it has decided";
pub const HAS_ENOUGH: &str = "it needs no more of them";
pub const IN_LATER_ROUND: &str = "it has gone on to a later round";
pub const ROUND_OVER: &str = "its round is over";
