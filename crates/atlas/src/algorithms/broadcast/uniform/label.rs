//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BROADCAST: &str = "broadcast";
pub const ACK: &str = "ack";
pub const PASS_ON: &str = "pass on";
pub const CRASH: &str = "crash";
pub const DELIVER: &str = "deliver";
