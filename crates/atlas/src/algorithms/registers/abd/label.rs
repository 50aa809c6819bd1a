//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const READ: &str = "read";
pub const WRITE: &str = "write";
pub const WRITE_ALONE: &str = "write-alone";
pub const ASK: &str = "ask";
pub const VALUE: &str = "value";
pub const READ_BACK: &str = "read-back";
pub const NEXT_TAG: &str = "next-tag";
pub const SPREAD: &str = "spread";
pub const ACK: &str = "ack";
pub const END: &str = "end";
pub const RESEND: &str = "resend";
pub const ANSWER: &str = "answer";
pub const ADOPT: &str = "adopt";
pub const ACKNOWLEDGE: &str = "acknowledge";
pub const RECOVER: &str = "recover";
