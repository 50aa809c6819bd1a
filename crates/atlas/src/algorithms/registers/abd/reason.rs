//! The reasons why a process ignores an event or refuses a request.

pub const BUSY: &str = "its previous operation is still in progress";
pub const ENOUGH_ANSWERS: &str = "it no longer needs replies";
pub const NOTHING_IN_PROGRESS: &str = "no operation is in progress";
pub const OLD_QUESTION: &str = "the reply belongs to an earlier phase";
pub const ONLY_A_WRITES: &str = "only A writes";
