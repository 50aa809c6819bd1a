//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_QUEUED: &str = "the task is in the queue already";
pub const AWAITING_TASK: &str = "it waits for a task already";
pub const DUPLICATE_ANSWER: &str = "it has that answer already";
pub const HAS_TASK: &str = "it has a task already";
pub const LEASE_EXPIRED: &str = "that lease is over";
pub const NOT_WORKING: &str = "it is not at work";
pub const NO_TASK: &str = "it has no task";
pub const ONLY_SUPERVISOR: &str = "only the supervisor takes tasks";
pub const UNKNOWN_TASK: &str = "there is no such task";
pub const WRONG_ROLE: &str = "it is meant for another part";
