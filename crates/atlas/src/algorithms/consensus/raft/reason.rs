//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_CANDIDATE: &str = "it has already started an election";
pub const FIXED_MEMBERS: &str = "membership changes are off, because the parameter “members” is 0";
pub const NOT_CANDIDATE: &str = "it is no longer a candidate";
pub const NO_LONGER_ASKING: &str = "that pre-vote has ended";
pub const NO_LONGER_LEADER: &str = "it is no longer the leader";
pub const NO_SESSIONS: &str = "client retries are off, because the parameter “sessions” is 0";
pub const OLD_QUESTION: &str = "it answers an older request";
pub const OLD_TERM: &str = "it is from an earlier term";
pub const ONLY_LEADER_READS: &str = "only the leader serves reads";
pub const ONLY_LEADER_RECONFIGURES: &str = "only the leader can change the membership";
pub const ONLY_LEADER_WRITES: &str = "only the leader accepts writes";
pub const RECONFIGURATION_IN_PROGRESS: &str = "a membership change is still in progress";
pub const REFUSAL_NOT_COUNTED: &str = "a denied vote doesn’t count";
