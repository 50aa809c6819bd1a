//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::time::reason::NO_LINK;

pub const TOO_FAR_AHEAD: &str = "its time is further ahead than clocks can differ";
