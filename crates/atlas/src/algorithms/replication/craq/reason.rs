//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_ANSWER: &str = "it has that answer already";
pub const NO_WRITES: &str = "it writes nothing";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const VERSION_GONE: &str = "it does not have that version any more";
pub const WRONG_ROLE: &str = "it is meant for another part";
