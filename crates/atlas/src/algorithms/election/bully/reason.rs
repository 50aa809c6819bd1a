//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_IN_ELECTION: &str = "it takes part in an election already";
pub const ELECTION_OVER: &str = "its election is over";
pub const IS_LEADER: &str = "it leads itself";
pub const OTHER_ANSWERED_FIRST: &str = "another process has answered already";
