//! The reasons why a process ignores an event or refuses a request.

pub const ANSWER_NOT_AWAITED: &str = "it does not wait for that answer";
pub const GAP_IN_LOG: &str = "it does not continue its log";
pub const HAS_MAJORITY: &str = "it has heard a majority";
pub const NOT_A_CLIENT: &str = "only clients read and write";
pub const NOT_NORMAL: &str = "it is in a view change";
pub const NOT_PRIMARY: &str = "it is not the primary";
pub const OLD_CLIENT_REQUEST: &str = "it has executed a later request of that client";
pub const OLD_VIEW: &str = "it is in a later view";
pub const OPERATION_COMMITTED: &str = "that operation is committed";
pub const RECOVERING: &str = "it is recovering";
pub const RECOVERY_OVER: &str = "that recovery is over";
pub const REQUEST_IN_LOG: &str = "that request or a later one is in its log";
pub const VIEW_STARTED: &str = "that view has started";
pub const WRONG_ROLE: &str = "it is meant for another part";
