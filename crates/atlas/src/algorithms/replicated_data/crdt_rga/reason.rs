//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE_EDIT: &str = "it has already received this edit";
pub const EMPTY_TEXT: &str = "its text is empty";
