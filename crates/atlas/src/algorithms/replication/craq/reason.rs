//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_ANSWER: &str = "it has already received this reply";
pub const NO_WRITES: &str = "the command isn't a write";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const VERSION_GONE: &str = "it no longer has that version";
pub const WRONG_ROLE: &str = "the event is meant for a different role";
