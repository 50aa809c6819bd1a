//! The reasons why a process ignores an event or refuses a request.

pub const BUSY: &str = "its last operation has not ended";
pub const ENOUGH_ANSWERS: &str = "enough have answered";
pub const NOTHING_IN_PROGRESS: &str = "nothing is under way";
pub const OLD_QUESTION: &str = "it answers an earlier question";
pub const ONLY_A_WRITES: &str = "only A writes";
