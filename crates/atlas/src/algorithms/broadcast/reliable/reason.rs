//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE: &str = "it has already received this message";
pub const NO_DETECTOR: &str = "this mode doesn’t use a failure detector";
