//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const POLL: &str = "poll";
pub const ANSWER: &str = "answer";
pub const ESTIMATE: &str = "estimate";
pub const ADJUST: &str = "adjust";
pub const LATE: &str = "late";
pub const OBEY: &str = "obey";
