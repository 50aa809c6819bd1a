//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::mutual_exclusion::reason::{ALREADY_ASKED, NOT_INSIDE};

pub const NOT_LOCKED_FOR_REQUEST: &str = "it hasn’t voted for this request";
pub const REQUEST_NOT_WAITING: &str = "this request is no longer waiting for votes";
