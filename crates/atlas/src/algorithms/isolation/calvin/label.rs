//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const COLLECT: &str = "collect";
pub const CLOSE: &str = "close";
pub const REPLICATE: &str = "replicate";
pub const BATCH: &str = "batch";
pub const SCHEDULE: &str = "schedule";
pub const SERVE: &str = "serve";
pub const READS: &str = "reads";
pub const EXECUTE: &str = "execute";
pub const RECOVER: &str = "recover";
pub const RESEND: &str = "resend";
