//! The reasons why a process ignores an event or refuses a request.

pub const FOR_CLIENT: &str = "only clients handle this";
pub const FOR_SHARD: &str = "only shards handle this";
pub const NOTHING_TO_COMMIT: &str = "it has no write to commit";
pub const NOT_A_CLIENT: &str = "only clients can start transactions";
pub const TRANSACTION_IN_PROGRESS: &str = "its previous transaction hasn’t ended";
pub const TRANSACTION_OVER: &str = "that transaction has already ended";
