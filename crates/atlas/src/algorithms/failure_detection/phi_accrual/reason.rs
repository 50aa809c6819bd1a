//! The reasons why a process ignores an event or refuses a request.

pub const ALREADY_SUSPECTED: &str = "that process is already suspected";
