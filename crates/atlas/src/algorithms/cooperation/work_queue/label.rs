//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const SUBMIT: &str = "submit";
pub const PULL: &str = "pull";
pub const LEND: &str = "lend";
pub const AGAIN: &str = "again";
pub const RENEW: &str = "renew";
pub const EXPIRE: &str = "expire";
pub const DONE: &str = "done";
pub const ACK: &str = "ack";
pub const RECOVER: &str = "recover";
pub const IDLE: &str = "idle";
pub const WORK: &str = "work";
pub const EXTEND: &str = "extend";
pub const PUT: &str = "put";
pub const REPORT: &str = "report";
pub const GIVE_UP: &str = "give-up";
pub const RESEND: &str = "resend";
pub const REFUSE: &str = "refuse";
pub const PAY: &str = "pay";
pub const STORE: &str = "store";
