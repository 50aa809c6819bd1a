//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_ECHO: &str = "only the first ECHO of each process counts";
pub const DUPLICATE_READY: &str = "only the first READY of each process counts";
pub const NOT_FIRST_FROM_SENDER: &str = "only the sender’s first SEND counts";
pub const NOT_SENDER: &str = "only the sender broadcasts";
pub const SENT_ALREADY: &str = "it has already broadcast its value";
