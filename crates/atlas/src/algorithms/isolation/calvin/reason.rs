//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE: &str = "it no longer needs this message";
pub const ONLY_MASTER: &str = "only the master replica accepts transactions";
