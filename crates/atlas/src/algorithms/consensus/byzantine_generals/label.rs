//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ORDER: &str = "order";
pub const HEAR: &str = "hear";
pub const RELAY: &str = "relay";
pub const DECIDE: &str = "decide";
