//! The reasons why a process ignores an event or refuses a request.

pub const NO_DETECTOR: &str = "there is no detector in this mode";
