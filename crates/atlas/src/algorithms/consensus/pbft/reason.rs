//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ANSWERED: &str = "it has its answer";
pub const ALREADY_EXECUTED: &str = "it has executed that number";
pub const DUPLICATE_ANSWER: &str = "it has that answer already";
pub const FOR_CLIENT: &str = "it is meant for a client";
pub const FOR_REPLICA: &str = "it is meant for a replica";
pub const HAS_CRASHED: &str = "it has crashed, and takes no part any more";
pub const NO_NUMBER_TO_ASSIGN: &str = "it has a number already, or there is none to give";
pub const NUMBER_TAKEN: &str = "that number belongs to another request";
pub const OLD_CHECKPOINT: &str = "it has a later checkpoint";
pub const OLD_VIEW_OR_OUT_OF_RANGE: &str = "it belongs to an earlier view, or is out of range";
pub const ONLY_CLIENTS: &str = "only clients read and write";
pub const VIEW_ALREADY_REACHED: &str = "it is in that view, or in a later one";
pub const WRONG_PRIMARY_OR_OUT_OF_RANGE: &str = "it does not come from the primary of this view, or is out of range";
pub const WRONG_ROLE: &str = "it is meant for another part";
