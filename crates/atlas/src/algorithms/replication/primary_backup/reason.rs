//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_ANSWER: &str = "it has that answer already";
pub const FROM_OLD_VIEW: &str = "it comes from an earlier view";
pub const KNOWS_LATER_VIEW: &str = "it knows a later view";
pub const NOT_PRIMARY: &str = "it is not the primary";
pub const OLD_VIEW: &str = "it belongs to an earlier view";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const STATE_LOST: &str = "it has lost its state, so it cannot lead";
pub const VIEW_ALREADY_KNOWN: &str = "it knows that view";
pub const WRONG_ROLE: &str = "it is meant for another part";
