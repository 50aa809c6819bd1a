//! The reasons why a process ignores an event or refuses a request.

pub const NO_VALUE: &str = "it has no value to decide";
pub const ROUND_OVER: &str = "it isn’t in that round";
pub const NO_LONGER_TAKES_PART: &str = "it stopped taking part when it crashed";
pub const OTHER_REPETITION: &str = "it belongs to another repetition of the algorithm";
