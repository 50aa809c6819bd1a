//! The reasons why a process ignores an event or refuses a request.

pub const IS_PARTITION: &str = "it is a partition";
pub const NOT_AWAITED: &str = "it does not wait for that";
pub const TRANSACTION_IN_PROGRESS: &str = "its last transaction goes on";
