//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BROADCAST: &str = "broadcast";
pub const PROPOSE: &str = "propose";
pub const COLLECT: &str = "collect";
pub const AGREE: &str = "agree";
pub const FINAL: &str = "final";
pub const DELIVER: &str = "deliver";
pub const HOLD: &str = "hold";
