//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_WAITING: &str = "it is already waiting for that process";
pub const IS_WAITING: &str = "it is blocked itself";
pub const NOT_ANOTHER_PROCESS: &str = "it can only wait for another process";
pub const NOT_BLOCKED: &str = "it isn’t blocked, so no cycle passes through it";
pub const NOT_WAITING: &str = "it isn’t waiting for any process";
pub const PROBE_ALREADY_FORWARDED: &str = "it has already forwarded that probe";
pub const SENDER_NOT_WAITING: &str = "the sender is no longer waiting for it";
