//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const SUSPECT: &str = "suspect";
pub const PING: &str = "ping";
pub const INDIRECT: &str = "indirect";
pub const HELP: &str = "help";
pub const ANSWER: &str = "answer";
pub const FORWARD: &str = "forward";
pub const ALIVE: &str = "alive";
pub const LATE: &str = "late";
pub const ADOPT_ALIVE: &str = "adopt-alive";
pub const ADOPT_SUSPECT: &str = "adopt-suspect";
pub const CONFIRM: &str = "confirm";
pub const ADOPT_FAILED: &str = "adopt-failed";
pub const REFUTE: &str = "refute";
pub const LEAVE: &str = "leave";
