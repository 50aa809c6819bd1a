//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_EDIT: &str = "it has this edit already";
pub const EMPTY_TEXT: &str = "its text is empty";
