//! The reasons why a process ignores an event or refuses a request.

pub const NO_LONGER_MEMBER: &str = "it is no longer a member";
pub const PING_ANSWERED: &str = "the ping has already been acknowledged";
pub const SELF_PING: &str = "it can’t ping itself";
