//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::time::reason::NO_LINK;
