//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const SUBMIT: &str = "submit";
pub const KEEP: &str = "keep";
pub const COUNT: &str = "count";
pub const CERTIFY: &str = "certify";
pub const PROPOSE: &str = "propose";
pub const VOTE: &str = "vote";
pub const REFUSE: &str = "refuse";
pub const LOCK: &str = "lock";
pub const COMMIT: &str = "commit";
pub const TIMEOUT: &str = "timeout";
pub const NEW_VIEW: &str = "new-view";
pub const HELP: &str = "help";
pub const CATCH_UP: &str = "catch-up";
