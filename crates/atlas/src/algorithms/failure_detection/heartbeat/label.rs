//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const SUSPECT: &str = "suspect";
pub const RESTORE: &str = "restore";
pub const PING: &str = "ping";
pub const ANSWER: &str = "answer";
pub const ALIVE: &str = "alive";
pub const LATE: &str = "late";
pub const BEAT: &str = "beat";
pub const HEARD: &str = "heard";
pub const MISTAKEN: &str = "mistaken";
pub const SILENCE: &str = "silence";
