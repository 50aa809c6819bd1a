//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_OFF_CALL: &str = "it is off call already";
pub const ALREADY_ON_CALL: &str = "it is on call already";
pub const FOR_OTHER_SIDE: &str = "it is for the other side";
pub const IS_DATABASE: &str = "it is the database";
pub const NOTHING_TO_DECIDE: &str = "nothing is to be decided";
pub const NOT_ASKED: &str = "it has not asked";
pub const REQUEST_IN_PROGRESS: &str = "its last request goes on";
