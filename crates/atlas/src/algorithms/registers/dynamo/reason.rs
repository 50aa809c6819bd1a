//! The reasons why a process ignores an event or refuses a request.

pub const BUSY: &str = "its previous operation is still in progress";
pub const CLIENT_NOT_WAITING: &str = "the client is no longer waiting for this reply";
pub const MUST_READ_FIRST: &str = "it must read a value before it can delete it";
pub const NONE_WAITING: &str = "no request is pending";
pub const OPERATION_OVER: &str = "the operation has finished";
pub const TOMBSTONE_REPLACED: &str = "a write has replaced the tombstone";
