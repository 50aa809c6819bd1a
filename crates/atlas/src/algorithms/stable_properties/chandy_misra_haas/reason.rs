//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_WAITING: &str = "it waits for that process already";
pub const IS_WAITING: &str = "it waits itself";
pub const NOT_ANOTHER_PROCESS: &str = "that is not another process";
pub const NOT_BLOCKED: &str = "it does not wait, so there is no deadlock here";
pub const NOT_WAITING: &str = "it waits for nobody";
pub const PROBE_ALREADY_FORWARDED: &str = "it has passed that probe on already";
pub const SENDER_NOT_WAITING: &str = "the sender does not wait for it any more";
