//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_ECHO: &str = "only the first ECHO of each process counts";
pub const DUPLICATE_READY: &str = "only the first READY of each process counts";
pub const LIMIT_REACHED: &str = "the run has reached the broadcast limit in its settings";
pub const NOT_FIRST_FROM_SENDER: &str = "only the sender’s first SEND counts";
pub const NOT_SENDER: &str = "only the sender broadcasts";
