//! The reasons why a process ignores an event or refuses a request.

pub const NO_LINK: &str = "it has no link to that process";
