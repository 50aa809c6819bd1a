//! The reasons why a process ignores an event or refuses a request.

pub const BALLOT_ALREADY_SEEN: &str = "it already knows about that ballot";
pub const COMMAND_HAS_SLOT: &str = "that command already has a slot";
pub const NOT_LEADER: &str = "it isn’t the leader";
pub const NO_LONGER_LEADING_BALLOT: &str = "it is no longer the leader of that ballot";
pub const PROMISE_NOT_AWAITED: &str = "it is no longer in phase 1 of that ballot";
pub const SLOT_CHOSEN: &str = "that slot is already chosen";
