//! The reasons why a process ignores an event or refuses a request.

pub const HAS_DECIDED: &str = "it has already decided";
pub const WAVE_IN_PROGRESS: &str = "its previous wave hasn’t returned yet";
