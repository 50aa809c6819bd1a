//! The reasons why a process ignores an event or refuses a request.

pub const COMMAND_IN_HISTORY: &str = "that command is in the history already";
pub const EPOCH_ALREADY_AGREED: &str = "it has agreed to that epoch, or to a later one";
pub const EPOCH_NOT_AGREED: &str = "it has not agreed to that epoch";
pub const HAS_LEADER_OR_IS_CANDIDATE: &str = "it has a leader, or wants to lead itself";
pub const NOT_CANDIDATE: &str = "it does not want to lead";
pub const NOT_FOLLOWING: &str = "it does not follow that process";
pub const NOT_LEADER: &str = "it does not lead";
pub const NOT_LEADER_YET: &str = "it does not lead yet";
pub const NOT_LEADING_EPOCH: &str = "it does not lead in that epoch";
pub const NOT_SYNCHRONIZED: &str = "it must take over the leader's history first";
pub const OLD_EPOCH: &str = "it belongs to an earlier epoch";
