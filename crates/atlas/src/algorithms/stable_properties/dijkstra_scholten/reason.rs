//! The reasons why a process ignores an event or refuses a request.

pub const COMPUTATION_IN_PROGRESS: &str = "a computation is already in progress";
pub const NO_TASK: &str = "it has no task";
pub const ONLY_A_BEGINS: &str = "only the root can start a computation";
