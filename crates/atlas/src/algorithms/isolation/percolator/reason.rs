//! The reasons why a process ignores an event or refuses a request.

pub const CLIENT_BUSY: &str = "its last transaction has not ended";
pub const NO_LOCK_AWAITED: &str = "it waits for no lock";
pub const NO_LOCK_HERE: &str = "that transaction has no lock here";
pub const ONLY_CLIENTS: &str = "only clients begin transactions";
pub const TIMESTAMP_NOT_NEEDED: &str = "it needs no timestamp";
pub const TRANSACTION_ENDED: &str = "that transaction has ended";
pub const WRONG_ROLE: &str = "it is meant for another part";
