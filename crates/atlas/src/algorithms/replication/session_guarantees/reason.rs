//! The reasons why a process ignores an event or refuses a request.

pub const BUSY: &str = "its previous operation is still in progress";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const WRONG_ROLE: &str = "the event is meant for a different role";
