//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ESTIMATE: &str = "estimate";
pub const COLLECT: &str = "collect";
pub const PROPOSE: &str = "propose";
pub const TAKE: &str = "take";
pub const SUSPECT: &str = "suspect";
pub const COUNT: &str = "count";
pub const GIVE_UP: &str = "give up";
pub const DECIDE: &str = "decide";
pub const GO_ON: &str = "go on";
