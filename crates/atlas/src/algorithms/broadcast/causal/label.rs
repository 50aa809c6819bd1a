//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BROADCAST: &str = "broadcast";
pub const RECEIVE: &str = "receive";
pub const DELIVER: &str = "deliver";
pub const HOLD: &str = "hold";
