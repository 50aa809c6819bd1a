//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_PROPOSING: &str = "it is already proposing a value";
pub const BALLOT_ABANDONED: &str = "it has already left that ballot";
pub const KNOWS_CHOSEN: &str = "it already knows the chosen value";
pub const PROMISE_NOT_AWAITED: &str = "it is no longer in phase 1 of that ballot";
pub const PROPOSING_OR_CHOSEN: &str = "it is already proposing or knows the chosen value";
pub const VOTED_OR_PROMISED: &str = "it has already voted or made a promise";
