//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_RECORDING: &str = "it is still recording a snapshot";
pub const DUPLICATE_MARKER: &str = "it has already received this channel’s marker";
pub const NOT_ENOUGH_MONEY: &str = "its balance is too low";
pub const NO_CHANNEL: &str = "the ring has no channel in that direction";
pub const NO_MONEY: &str = "its balance is 0";
