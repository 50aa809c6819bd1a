//! The reasons why a process ignores an event or refuses a request.

pub const ANSWER_FROM_OLD_ROUND: &str = "the reply belongs to a round that has finished";
pub const OLD_ROUND: &str = "it belongs to an earlier round";
pub const ONLY_MASTER: &str = "only the coordinator can start a round";
pub const ROUND_IN_PROGRESS: &str = "a round is already in progress";
