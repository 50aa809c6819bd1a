//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_PROPOSING: &str = "it proposes already";
pub const BALLOT_ABANDONED: &str = "it has given that ballot up already";
pub const KNOWS_CHOSEN: &str = "it knows already what is chosen";
pub const PROMISE_NOT_AWAITED: &str = "no promise is missing, or it is for an earlier ballot";
pub const PROPOSING_OR_CHOSEN: &str = "it proposes already, or knows what is chosen";
pub const VOTED_OR_PROMISED: &str = "it has voted already, or promised a higher ballot";
