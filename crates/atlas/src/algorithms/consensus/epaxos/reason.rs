//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_COMMITTED: &str = "that instance is already committed";
pub const PHASE_OVER: &str = "that phase has finished";
pub const PROMISED_HIGHER_BALLOT: &str = "it has promised a higher ballot";
pub const VOTED_IN_BALLOT: &str = "it has already voted in that ballot";
