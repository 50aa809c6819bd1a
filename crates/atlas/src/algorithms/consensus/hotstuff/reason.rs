//! The reasons why a process ignores an event or refuses a request.

pub const HAS_CRASHED: &str = "it lost its state in a crash";
pub const SENDER_NOT_LEADER: &str = "the sender isn’t the leader of that view";
pub const VOTE_NOT_NEEDED: &str = "it doesn’t need that vote";
