//! The reasons why a process ignores an event or refuses a request.

pub const OLD_HEARTBEAT: &str = "a later heartbeat has been heard";
pub const OLD_PING: &str = "it answers the ping of an earlier period";
pub const SUSPICION_IS_FINAL: &str = "no suspicion is taken back";
