//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::mutual_exclusion::reason::{ALREADY_ASKED, NOT_INSIDE};

pub const FOR_OTHER_SIDE: &str = "the message is meant for a different role";
pub const NEVER_ENTERS: &str = "it is the server";
pub const NOT_ASKED: &str = "it isn’t waiting for a GRANT";
pub const NOT_HOLDER: &str = "the sender isn’t the lock holder";
pub const SECTION_TAKEN: &str = "another client holds the lock";
