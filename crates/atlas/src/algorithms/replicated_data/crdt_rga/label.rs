//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const INSERT: &str = "insert";
pub const DELETE: &str = "delete";
pub const WAIT: &str = "wait";
pub const RECEIVE: &str = "receive";
pub const PLACE: &str = "place";
pub const SKIP: &str = "skip";
pub const TOMBSTONE: &str = "tombstone";
