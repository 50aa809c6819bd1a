//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_KNOWN: &str = "it knows that already";
pub const DUPLICATE_ANSWER: &str = "it has that answer already";
pub const DUPLICATE_UPDATE: &str = "it has that update already";
pub const GONE: &str = "it has crashed, and takes no part any more";
pub const KNOWS_LATER: &str = "it knows a later one";
pub const NOT_HEAD: &str = "it is not the head";
pub const NOT_IN_CHAIN: &str = "that server is no longer in the chain";
pub const NOT_TAIL: &str = "it is not the tail";
pub const NO_PREDECESSOR: &str = "nobody comes before that server any more";
pub const NO_SERVER_LEFT: &str = "no server is left";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const WRONG_ROLE: &str = "it is meant for another part";
