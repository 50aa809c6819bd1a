//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const INCREMENT: &str = "increment";
pub const DECREMENT: &str = "decrement";
pub const ASSIGN: &str = "assign";
pub const SEND: &str = "send";
pub const MAX: &str = "max";
pub const LATER: &str = "later";
pub const RECOVER: &str = "recover";
