//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_KNOWN: &str = "it already has this rumor";
pub const DELETED_HERE: &str = "it has deleted this rumor";
pub const HEARD_BEFORE: &str = "it has received this rumor before";
pub const LOST_INTEREST: &str = "it has already lost interest";
pub const NOTHING_NEW: &str = "the reply contains nothing new";
pub const UNKNOWN: &str = "it doesn't have this rumor";
