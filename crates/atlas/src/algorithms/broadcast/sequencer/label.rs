//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BROADCAST: &str = "broadcast";
pub const SUBMIT: &str = "submit";
pub const SEND_TO_ALL: &str = "send-to-all";
pub const NUMBER: &str = "number";
pub const SEQUENCED: &str = "sequenced";
pub const DATA: &str = "data";
pub const ORDER: &str = "order";
pub const ORDERED: &str = "ordered";
pub const DELIVER: &str = "deliver";
pub const HOLD: &str = "hold";
