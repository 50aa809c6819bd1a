//! The reasons why a process ignores an event or refuses a request.

pub const BUSY: &str = "its last operation has not ended";
pub const CLIENT_NOT_WAITING: &str = "the client does not wait for this any more";
pub const MUST_READ_FIRST: &str = "it must read first what it deletes";
pub const NONE_WAITING: &str = "nobody waits";
pub const OPERATION_OVER: &str = "the operation is over";
pub const TOMBSTONE_REPLACED: &str = "a write has replaced the tombstone";
