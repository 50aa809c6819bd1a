//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_QUEUED: &str = "the task is already in the queue";
pub const AWAITING_TASK: &str = "that worker is already waiting for a task";
pub const DUPLICATE_ANSWER: &str = "it is no longer waiting for that reply";
pub const HAS_TASK: &str = "it already has a task";
pub const LEASE_EXPIRED: &str = "that lease has ended";
pub const NOT_WORKING: &str = "it isn’t working on a task";
pub const NO_TASK: &str = "it has no task";
pub const ONLY_SUPERVISOR: &str = "only the supervisor accepts new tasks";
pub const UNKNOWN_TASK: &str = "the task is unknown";
pub const WRONG_ROLE: &str = "the message is meant for a different role";
