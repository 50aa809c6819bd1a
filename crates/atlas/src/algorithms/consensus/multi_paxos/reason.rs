//! The reasons why a process ignores an event or refuses a request.

pub const BALLOT_ALREADY_SEEN: &str = "it has heard of that ballot already";
pub const COMMAND_HAS_SLOT: &str = "that command has its place already";
pub const NOT_LEADER: &str = "it does not lead";
pub const NO_LONGER_LEADING_BALLOT: &str = "it does not lead in that ballot any more";
pub const PROMISE_NOT_AWAITED: &str = "no promise is missing, or it is for an earlier ballot";
pub const SLOT_CHOSEN: &str = "that place is chosen already";
