//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::mutual_exclusion::reason::{ALREADY_ASKED, NOT_INSIDE};

pub const HAS_TOKEN: &str = "it already has a token";
