//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WANT: &str = "want";
pub const PASS: &str = "pass";
pub const ENTER: &str = "enter";
pub const LEAVE: &str = "leave";
