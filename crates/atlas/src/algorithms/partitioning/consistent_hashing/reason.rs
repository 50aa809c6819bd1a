//! The reasons why a process ignores an event or refuses a request.

pub const ALONE_ON_RING: &str = "it is the only node on the ring";
pub const ALREADY_ON_RING: &str = "it is already on the ring";
pub const NOT_ON_RING: &str = "it is not on the ring";
