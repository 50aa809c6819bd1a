//! The reasons why a process ignores an event or refuses a request.

pub const ANSWER_NOT_AWAITED: &str = "it isn’t waiting for that reply";
pub const GAP_IN_LOG: &str = "those entries don’t extend its log";
pub const HAS_MAJORITY: &str = "it already has a majority";
pub const NOT_A_CLIENT: &str = "only clients can read and write";
pub const NOT_NORMAL: &str = "it is in a view change";
pub const NOT_PRIMARY: &str = "it isn’t the primary";
pub const OLD_CLIENT_REQUEST: &str = "it has executed a later request from that client";
pub const OLD_VIEW: &str = "it is from an earlier view";
pub const OPERATION_COMMITTED: &str = "that operation is already committed";
pub const RECOVERING: &str = "it is still recovering";
pub const RECOVERY_OVER: &str = "that recovery has finished";
pub const REQUEST_IN_LOG: &str = "that request or a later one is already in its log";
pub const VIEW_STARTED: &str = "that view has already started";
pub const WRONG_ROLE: &str = "it is meant for a different role";
