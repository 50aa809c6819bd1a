//! The reasons why a process ignores an event or refuses a request.

pub const DUPLICATE: &str = "it has that already";
pub const ONLY_MASTER: &str = "only the master replica takes transactions";
