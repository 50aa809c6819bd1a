//! The reasons why a process ignores an event or refuses a request.

pub const ANSWER_FROM_OLD_ROUND: &str = "the answer belongs to an earlier round";
pub const OLD_ROUND: &str = "it belongs to an earlier round";
pub const ONLY_MASTER: &str = "only the master begins a round";
pub const ROUND_IN_PROGRESS: &str = "a round is under way";
