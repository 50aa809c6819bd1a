//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_PARTICIPATING: &str = "it takes part already";
pub const SMALLER_ID: &str = "a smaller identifier than its own cannot win";
