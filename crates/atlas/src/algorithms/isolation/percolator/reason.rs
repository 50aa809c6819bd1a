//! The reasons why a process ignores an event or refuses a request.

pub const CLIENT_BUSY: &str = "its previous transaction hasn’t ended";
pub const NO_LOCK_AWAITED: &str = "it isn’t waiting for a lock";
pub const NO_LOCK_HERE: &str = "that transaction has no lock on this row";
pub const ONLY_CLIENTS: &str = "only clients can start transactions";
pub const TIMESTAMP_NOT_NEEDED: &str = "it isn’t waiting for a timestamp";
pub const TRANSACTION_ENDED: &str = "it isn’t waiting for this reply";
pub const WRONG_ROLE: &str = "a process with a different role handles this";
