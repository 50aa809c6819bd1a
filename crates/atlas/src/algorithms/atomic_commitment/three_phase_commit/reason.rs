//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_COORDINATING: &str = "it is already the coordinator";
pub const ALREADY_DECIDED: &str = "it has stopped collecting votes";
pub const ALREADY_VOTING_NO: &str = "it is already going to vote no";
pub const COORDINATOR_DOES_NOT_VOTE: &str = "the coordinator doesn’t vote";
pub const COORDINATOR_SUSPECTED: &str = "it suspects that this coordinator has crashed";
pub const HAS_DECIDED: &str = "it has already decided";
pub const LIMIT_REACHED: &str = "the run has reached the transaction limit in its settings";
pub const NOT_AWAITED: &str = "it isn’t waiting for this message";
pub const ONLY_COORDINATOR_BEGINS: &str = "only the coordinator can start the transaction";
pub const OTHER_COORDINATOR_FASTER: &str = "it is past the voting phase";
pub const TRANSACTION_FORGOTTEN: &str = "it lost its state in the crash";
