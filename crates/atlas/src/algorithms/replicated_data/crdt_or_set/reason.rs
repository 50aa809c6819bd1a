//! The reasons why a process ignores an event or refuses a request.

pub const NOT_IN_SET: &str = "the element isn't in its set";
