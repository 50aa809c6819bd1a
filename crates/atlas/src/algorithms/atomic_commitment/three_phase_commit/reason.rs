//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_COORDINATING: &str = "it coordinates already";
pub const ALREADY_DECIDED: &str = "decided already";
pub const ALREADY_VOTING_NO: &str = "it will vote no already";
pub const COORDINATOR_DOES_NOT_VOTE: &str = "the coordinator does not vote";
pub const COORDINATOR_SUSPECTED: &str = "it takes that coordinator for crashed";
pub const HAS_DECIDED: &str = "it has decided already";
pub const NOT_AWAITED: &str = "it does not wait for that";
pub const ONLY_COORDINATOR_BEGINS: &str = "only the coordinator begins";
pub const ONLY_ONE_TRANSACTION: &str = "there is one transaction in a run";
pub const OTHER_COORDINATOR_FASTER: &str = "another coordinator was faster";
pub const TRANSACTION_FORGOTTEN: &str = "it has forgotten the transaction";
