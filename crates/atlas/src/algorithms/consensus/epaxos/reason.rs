//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_COMMITTED: &str = "it is committed already";
pub const PHASE_OVER: &str = "that phase is over";
pub const PROMISED_HIGHER_BALLOT: &str = "it has promised a higher ballot";
pub const VOTED_IN_BALLOT: &str = "it has voted in that ballot";
