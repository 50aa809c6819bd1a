//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const PAY: &str = "pay";
pub const INITIATE: &str = "initiate";
pub const RECORD: &str = "record";
pub const MARKER: &str = "marker";
pub const RECEIVE: &str = "receive";
pub const IN_TRANSIT: &str = "in-transit";
pub const COMPLETE: &str = "complete";
