//! The reasons why a process ignores an event or refuses a request.

pub use crate::algorithms::mutual_exclusion::reason::{ALREADY_ASKED, NOT_INSIDE};

pub const FOR_OTHER_SIDE: &str = "it is for the other side";
pub const NEVER_ENTERS: &str = "it is the server";
pub const NOT_ASKED: &str = "it has not asked";
pub const NOT_HOLDER: &str = "the critical section is not granted to this process";
pub const SECTION_TAKEN: &str = "somebody has the critical section";
