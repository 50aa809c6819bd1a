//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::mutual_exclusion::reason::{ALREADY_ASKED, NOT_INSIDE};

pub const PERMISSION_NOT_AWAITED: &str = "it isn’t waiting for a REPLY from this process";
