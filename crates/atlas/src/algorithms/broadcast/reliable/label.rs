//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BROADCAST: &str = "broadcast";
pub const DELIVER: &str = "deliver";
pub const EAGER: &str = "eager";
pub const KEEP: &str = "keep";
pub const ORPHAN: &str = "orphan";
pub const CRASH: &str = "crash";
pub const REPAIR: &str = "repair";
