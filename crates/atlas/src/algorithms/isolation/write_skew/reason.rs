//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_OFF_CALL: &str = "it is already off call";
pub const ALREADY_ON_CALL: &str = "it is already on call";
pub const FOR_OTHER_SIDE: &str = "a process with a different role handles this";
pub const IS_DATABASE: &str = "only doctors can sign on or off";
pub const NOTHING_TO_DECIDE: &str = "it has nothing to decide";
pub const NOT_ASKED: &str = "it isn’t waiting for this reply";
pub const REQUEST_IN_PROGRESS: &str = "its previous transaction hasn’t ended";
