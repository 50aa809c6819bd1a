//! The reasons why a process ignores an event or refuses a request.

pub const IS_COUNTER: &str = "it is a counter";
pub const IS_REGISTER: &str = "it is a register";
pub const NO_LATER_ASSIGNMENT: &str = "the state has no higher timestamp";
pub const ONLY_GROWS: &str = "a G-Counter only grows";
pub const WRONG_TYPE: &str = "the state belongs to a different type of CRDT";
