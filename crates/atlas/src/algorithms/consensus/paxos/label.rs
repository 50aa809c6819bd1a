//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const PROPOSE: &str = "propose";
pub const PREPARE: &str = "prepare";
pub const COUNT: &str = "count";
pub const PICK: &str = "pick";
pub const OVERTAKEN: &str = "overtaken";
pub const RETRY: &str = "retry";
pub const PROMISE: &str = "promise";
pub const ACCEPT: &str = "accept";
pub const REFUSE: &str = "refuse";
pub const RECOVER: &str = "recover";
pub const VOTE: &str = "vote";
pub const CHOSEN: &str = "chosen";
pub const FAST_PROPOSE: &str = "fast-propose";
pub const ANY: &str = "any";
pub const PROPOSAL: &str = "proposal";
pub const FAST_ACCEPT: &str = "fast-accept";
pub const FAST_VOTE: &str = "fast-vote";
pub const FAST_CHOSEN: &str = "fast-chosen";
pub const COLLISION: &str = "collision";
pub const FAST_PICK: &str = "fast-pick";
