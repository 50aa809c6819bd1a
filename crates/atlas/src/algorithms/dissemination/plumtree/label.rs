//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const START: &str = "start";
pub const BROADCAST: &str = "broadcast";
pub const RECEIVE: &str = "receive";
pub const PRUNE: &str = "prune";
pub const PRUNED: &str = "pruned";
pub const HEAR_OF: &str = "hear-of";
pub const GRAFT: &str = "graft";
pub const GRAFTED: &str = "grafted";
pub const SHORTEN: &str = "shorten";
