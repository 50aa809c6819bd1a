//! The reasons why a process ignores an event or refuses a request.

pub const ALONE: &str = "it is alone";
pub const ALREADY_ON_RING: &str = "it is on the ring";
pub const KNOWS_NEARER: &str = "it knows a nearer one";
pub const LOOKUP_IN_PROGRESS: &str = "its last lookup has not ended";
pub const NOT_AWAITED: &str = "it does not wait for that";
pub const NOT_ON_RING: &str = "it is not on the ring";
pub const NOT_REQUESTED: &str = "it has not asked for that, or no longer";
pub const NO_ANSWER_AWAITED: &str = "it waits for no answer";
