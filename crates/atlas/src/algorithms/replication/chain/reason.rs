//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_KNOWN: &str = "it has already received this ACK";
pub const DUPLICATE_ANSWER: &str = "it has already received this reply";
pub const DUPLICATE_UPDATE: &str = "it has already applied this update";
pub const GONE: &str = "it has crashed and no longer takes part";
pub const KNOWS_LATER: &str = "it knows a newer chain";
pub const NOT_HEAD: &str = "it is not the head";
pub const NOT_IN_CHAIN: &str = "that server is no longer in the chain";
pub const NOT_TAIL: &str = "it is not the tail";
pub const NO_PREDECESSOR: &str = "that server no longer has a predecessor";
pub const NO_SERVER_LEFT: &str = "no server is left";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const WRONG_ROLE: &str = "the event is meant for a different role";
