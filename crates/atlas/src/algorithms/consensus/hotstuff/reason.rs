//! The reasons why a process ignores an event or refuses a request.

pub const HAS_CRASHED: &str = "it has crashed, and takes no part any more";
pub const SENDER_NOT_LEADER: &str = "its sender does not lead that view";
pub const VOTE_NOT_NEEDED: &str = "it does not need this vote";
