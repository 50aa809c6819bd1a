//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK: &str = "ask";
pub const SERVE: &str = "serve";
pub const RETRY: &str = "retry";
pub const DISCARD: &str = "discard";
pub const ACCEPT: &str = "accept";
pub const FORWARD: &str = "forward";
pub const SLEW: &str = "slew";
pub const SLEWED: &str = "slewed";
