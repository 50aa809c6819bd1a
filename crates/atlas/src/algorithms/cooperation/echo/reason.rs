//! The reasons why a process ignores an event or refuses a request.

pub const HAS_DECIDED: &str = "it has decided already";
pub const WAVE_IN_PROGRESS: &str = "its wave is still on its way";
