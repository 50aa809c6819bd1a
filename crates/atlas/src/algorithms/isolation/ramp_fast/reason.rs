//! The reasons why a process ignores an event or refuses a request.

pub const IS_PARTITION: &str = "only clients can start transactions";
pub const NOT_AWAITED: &str = "it isn’t waiting for this reply";
pub const TRANSACTION_IN_PROGRESS: &str = "its previous transaction hasn’t ended";
