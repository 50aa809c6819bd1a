//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_IN_ELECTION: &str = "it is already in an election";
pub const ELECTION_OVER: &str = "its election has finished";
pub const IS_LEADER: &str = "it is the coordinator";
pub const OTHER_ANSWERED_FIRST: &str = "another process has already replied";
