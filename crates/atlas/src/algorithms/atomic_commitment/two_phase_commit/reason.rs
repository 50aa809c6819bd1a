//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ACKNOWLEDGED: &str = "it already has this ACK";
pub const ALREADY_DECIDED: &str = "it has already decided";
pub const ALREADY_ENDED: &str = "the transaction has already ended";
pub const ALREADY_VOTED: &str = "it has already voted";
pub const ALREADY_VOTING_NO: &str = "it is already going to vote no";
pub const ALSO_IN_DOUBT: &str = "it is in doubt too";
pub const COORDINATOR_DOES_NOT_VOTE: &str = "the coordinator doesn’t vote";
pub const FOR_COORDINATOR: &str = "only the coordinator handles this";
pub const FOR_PARTICIPANTS: &str = "only participants handle this";
pub const NOT_DECIDED: &str = "it hasn’t decided yet";
pub const NOT_IN_DOUBT: &str = "it isn’t in doubt";
pub const ONLY_COORDINATOR_BEGINS: &str = "only the coordinator can start a transaction";
pub const OUTCOME_KNOWN: &str = "it already knows the outcome";
pub const VOTING_IN_PROGRESS: &str = "it is still collecting votes for the previous transaction";
