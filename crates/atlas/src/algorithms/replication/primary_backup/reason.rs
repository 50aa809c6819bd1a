//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_ANSWER: &str = "it has already received this reply";
pub const FROM_OLD_VIEW: &str = "it comes from an earlier view";
pub const KNOWS_LATER_VIEW: &str = "it already knows this view or a later one";
pub const MISSING_ENTRIES: &str = "it is missing the earlier entries of the log";
pub const NOT_PRIMARY: &str = "it is not the primary";
pub const OLD_VIEW: &str = "the ACK belongs to an earlier view";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const STATE_LOST: &str = "it has lost its state, so it can't be the primary";
pub const VIEW_ALREADY_KNOWN: &str = "it already knows this view";
pub const WRONG_ROLE: &str = "the event is meant for a different role";
