//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_ASKED: &str = "it has asked already";
pub const ALREADY_INSIDE: &str = "it is inside already";
pub const NOT_INSIDE: &str = "it is not inside";
