//! The reasons why a process ignores an event or refuses a request.

pub const ENOUGH_OTHER_ANSWERS: &str = "enough others have answered already";
pub const NO_LONGER_PARTICIPATING: &str = "it takes no part any more";
