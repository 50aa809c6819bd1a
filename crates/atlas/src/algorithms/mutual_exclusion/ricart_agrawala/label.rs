//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WANT: &str = "want";
pub const REQUEST: &str = "request";
pub const DEFER: &str = "defer";
pub const GRANT: &str = "grant";
pub const REPLY: &str = "reply";
pub const ENTER: &str = "enter";
pub const LEAVE: &str = "leave";
