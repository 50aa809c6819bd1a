//! The reasons why a process ignores an event or refuses a request.

pub const CLIENT_BUSY: &str = "it is at an update already";
pub const DUPLICATE_ANSWER: &str = "it has that answer already";
pub const LEASE_EXPIRED: &str = "that lease is over";
pub const LOCK_NOT_HELD: &str = "nobody has the lock";
pub const NOT_ASKING: &str = "it does not wait for the lock";
pub const NOT_WORKING: &str = "it is not at work";
/// Why a client drops a GRANT that comes twice, or after a later one.
pub const OLD_GRANT: &str = "it has had this token or a newer one";
pub const ONLY_CLIENTS: &str = "only clients change the file";
pub const WRONG_ROLE: &str = "it is meant for another part";
