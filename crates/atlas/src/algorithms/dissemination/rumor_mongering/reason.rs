//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_KNOWN: &str = "knows it already";
pub const DELETED_HERE: &str = "it was deleted here";
pub const HEARD_BEFORE: &str = "heard it before";
pub const LOST_INTEREST: &str = "lost interest before";
pub const NOTHING_NEW: &str = "nothing new";
pub const UNKNOWN: &str = "does not know it";
