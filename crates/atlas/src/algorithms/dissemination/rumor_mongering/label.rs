//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const LEARN: &str = "learn";
pub const DELETE: &str = "delete";
pub const JUDGE: &str = "judge";
pub const PUSH: &str = "push";
pub const BLIND: &str = "blind";
pub const PULL: &str = "pull";
pub const FRESH: &str = "fresh";
pub const BURY: &str = "bury";
pub const AGAIN: &str = "again";
pub const STALE: &str = "stale";
pub const GO_ON: &str = "go on";
pub const TIRE: &str = "tire";
pub const ANSWER: &str = "answer";
pub const WAKE: &str = "wake";
pub const REMOVE: &str = "remove";
