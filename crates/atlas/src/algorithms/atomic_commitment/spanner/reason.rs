//! The reasons why a process ignores an event or refuses a request.

pub const FOR_CLIENT: &str = "it is meant for a client";
pub const FOR_SHARD: &str = "it is meant for a shard";
pub const NOTHING_TO_COMMIT: &str = "nothing waits to be committed";
pub const NOT_A_CLIENT: &str = "only clients have transactions";
pub const TRANSACTION_IN_PROGRESS: &str = "its last transaction has not ended";
pub const TRANSACTION_OVER: &str = "that transaction is over";
