//! The reasons why a process ignores an event or refuses a request.

pub const NO_DETECTOR: &str = "this mode doesn’t use a failure detector";
