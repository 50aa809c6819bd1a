//! The reasons why a process ignores an event or refuses a request.

pub const NO_LONGER_MEMBER: &str = "it is no member any more";
pub const PING_ANSWERED: &str = "the ping has been answered";
pub const SELF_PING: &str = "nobody pings itself";
