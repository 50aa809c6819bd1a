//! The reasons why a process ignores an event or refuses a request.

pub const FIXED_MEMBERS: &str = "the servers are fixed while “members” is 0";
pub const NOT_CANDIDATE: &str = "not a candidate";
pub const NO_LONGER_ASKING: &str = "it does not ask for that any more";
pub const NO_LONGER_LEADER: &str = "leads no more";
pub const NO_SESSIONS: &str = "no client repeats a write while “sessions” is 0";
pub const OLD_QUESTION: &str = "answers an older question";
pub const OLD_TERM: &str = "answers an earlier term";
pub const ONLY_LEADER_READS: &str = "only a leader answers reads";
pub const ONLY_LEADER_RECONFIGURES: &str = "only a leader lets servers join or leave";
pub const ONLY_LEADER_WRITES: &str = "only a leader takes writes";
pub const RECONFIGURATION_IN_PROGRESS: &str = "the last change of servers has not ended";
pub const REFUSAL_NOT_COUNTED: &str = "a refusal is not counted";
