//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WANT: &str = "want";
pub const ENTER: &str = "enter";
pub const LEAVE: &str = "leave";
pub const GRANT: &str = "grant";
pub const ENQUEUE: &str = "enqueue";
pub const RELEASE: &str = "release";
pub const NEXT: &str = "next";
