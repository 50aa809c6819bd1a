//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const RECEIVE: &str = "receive";
pub const WANT: &str = "want";
pub const REQUEST: &str = "request";
pub const LEAVE: &str = "leave";
pub const RELEASE: &str = "release";
pub const ENTER: &str = "enter";
