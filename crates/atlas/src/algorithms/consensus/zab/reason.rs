//! The reasons why a process ignores an event or refuses a request.

pub const COMMAND_IN_HISTORY: &str = "that command is already in its history";
pub const EPOCH_ALREADY_AGREED: &str = "it has already accepted that epoch or a later one";
pub const EPOCH_NOT_AGREED: &str = "it hasn’t accepted that epoch";
pub const HAS_LEADER_OR_IS_CANDIDATE: &str = "it has a leader or is trying to become one";
pub const NOT_CANDIDATE: &str = "it isn’t trying to become the leader";
pub const NOT_FOLLOWING: &str = "it isn’t following the sender";
pub const NOT_LEADER: &str = "it isn’t the leader";
pub const NOT_LEADER_YET: &str = "it isn’t an established leader";
pub const NOT_LEADING_EPOCH: &str = "it isn’t the leader of that epoch";
pub const NOT_SYNCHRONIZED: &str = "it hasn’t synchronized with that leader";
pub const OLD_EPOCH: &str = "it is from an earlier epoch";
