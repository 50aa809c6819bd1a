//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ANSWERED: &str = "it already has a result";
pub const ALREADY_EXECUTED: &str = "it has already executed that sequence number";
pub const DUPLICATE_ANSWER: &str = "it has already accepted a result";
pub const FOR_CLIENT: &str = "it is meant for a client";
pub const FOR_REPLICA: &str = "it is meant for a replica";
pub const HAS_CRASHED: &str = "it lost its state in a crash";
pub const NO_NUMBER_TO_ASSIGN: &str = "the request has a sequence number or must wait for one";
pub const NUMBER_TAKEN: &str = "that sequence number is already taken";
pub const OLD_CHECKPOINT: &str = "that checkpoint is already stable";
pub const OLD_VIEW_OR_OUT_OF_RANGE: &str = "its view or sequence number is out of range";
pub const ONLY_CLIENTS: &str = "only clients can read and write";
pub const VIEW_ALREADY_REACHED: &str = "it has already reached that view";
pub const WRONG_PRIMARY_OR_OUT_OF_RANGE: &str = "its sender, view, or sequence number is wrong";
pub const WRONG_ROLE: &str = "it is meant for a different role";
