//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ACKNOWLEDGED: &str = "acknowledged already";
pub const ALREADY_DECIDED: &str = "decided already";
pub const ALREADY_ENDED: &str = "ended already";
pub const ALREADY_VOTED: &str = "has voted already";
pub const ALREADY_VOTING_NO: &str = "it will vote no already";
pub const ALSO_IN_DOUBT: &str = "in doubt itself";
pub const COORDINATOR_DOES_NOT_VOTE: &str = "the coordinator does not vote";
pub const FOR_COORDINATOR: &str = "for the coordinator only";
pub const FOR_PARTICIPANTS: &str = "for participants only";
pub const NOT_DECIDED: &str = "not decided yet";
pub const NOT_IN_DOUBT: &str = "not in doubt";
pub const ONLY_COORDINATOR_BEGINS: &str = "only the coordinator begins a transaction";
pub const OUTCOME_KNOWN: &str = "knows the outcome already";
pub const VOTING_IN_PROGRESS: &str = "the votes of the last transaction are not in yet";
