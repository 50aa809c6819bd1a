//! The reasons why a process ignores an event or refuses a request.

pub const ALONE_ON_RING: &str = "nobody else is on the ring";
pub const ALREADY_ON_RING: &str = "it is on the ring";
pub const NOT_ON_RING: &str = "it is not on the ring";
