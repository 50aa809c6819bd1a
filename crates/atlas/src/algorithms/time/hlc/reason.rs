//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::time::reason::NO_LINK;

pub const TOO_FAR_AHEAD: &str = "its timestamp is further ahead than the maximum clock skew";
