//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const RE_ENTER: &str = "re-enter";
pub const WANT: &str = "want";
pub const REQUEST: &str = "request";
pub const PASS: &str = "pass";
pub const TOKEN: &str = "token";
pub const ENTER: &str = "enter";
pub const LEAVE: &str = "leave";
pub const ENQUEUE: &str = "enqueue";
pub const HAND_ON: &str = "hand-on";
