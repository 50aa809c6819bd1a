//! The reasons why a process ignores an event or refuses a request.

pub const ALONE: &str = "it has no successor";
pub const ALREADY_ON_RING: &str = "it is already on the ring";
pub const KNOWS_NEARER: &str = "it has a closer predecessor";
pub const LOOKUP_IN_PROGRESS: &str = "its previous lookup is still in progress";
pub const NOT_AWAITED: &str = "it isn't waiting for this reply";
pub const NOT_ON_RING: &str = "it is not on the ring";
pub const NOT_REQUESTED: &str = "it has no pending request to this node";
pub const NO_ANSWER_AWAITED: &str = "it isn't waiting for a reply";
