//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_PATH: &str = "it already has an order for this path";
pub const INVALID_PATH: &str = "the path is invalid";
pub const ROUND_OVER: &str = "that round has ended";
pub const NOT_COMMANDER: &str = "only the commander gives orders";
pub const NO_LONGER_TAKES_PART: &str = "it stopped taking part when it crashed";
pub const OTHER_REPETITION: &str = "it belongs to another repetition of the algorithm";
