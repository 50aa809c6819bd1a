//! The reasons why a process ignores an event or refuses a request.

pub const CLIENT_BUSY: &str = "it is already updating the file";
pub const DUPLICATE_ANSWER: &str = "it is no longer waiting for that reply";
pub const LEASE_EXPIRED: &str = "that lease has already ended";
pub const LOCK_NOT_HELD: &str = "the lock is free";
pub const NOT_ASKING: &str = "it isn’t waiting for the lock";
pub const NOT_WORKING: &str = "it isn’t computing a new value";
/// Why a client drops a GRANT that comes twice, or after a later one.
pub const OLD_GRANT: &str = "it has already had this token or a newer one";
pub const ONLY_CLIENTS: &str = "only clients update the file";
pub const WRONG_ROLE: &str = "the message is meant for a different role";
