//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WANT: &str = "want";
pub const REQUEST: &str = "request";
pub const TOKEN: &str = "token";
pub const LEAVE: &str = "leave";
pub const ENTER: &str = "enter";
pub const PASS: &str = "pass";
pub const ASK: &str = "ask";
