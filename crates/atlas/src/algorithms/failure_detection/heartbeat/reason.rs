//! The reasons why a process ignores an event or refuses a request.

pub const OLD_HEARTBEAT: &str = "it has already received a newer heartbeat";
pub const OLD_PING: &str = "it acknowledges a ping from an earlier round";
pub const SUSPICION_IS_FINAL: &str = "it never retracts a suspicion";
