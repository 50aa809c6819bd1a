//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_RECORDING: &str = "it is recording one";
pub const DUPLICATE_MARKER: &str = "the marker of this channel has come already";
pub const NOT_ENOUGH_MONEY: &str = "it has less money than that";
pub const NO_CHANNEL: &str = "the ring has no channel to it";
pub const NO_MONEY: &str = "it has no money to pay with";
