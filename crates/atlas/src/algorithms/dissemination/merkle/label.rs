//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WRITE: &str = "write";
pub const COMPARE: &str = "compare";
pub const EQUAL: &str = "equal";
pub const DESCEND: &str = "descend";
pub const DIFFER: &str = "differ";
pub const LEAF: &str = "leaf";
pub const MERGE: &str = "merge";
pub const NEWER: &str = "newer";
pub const SAME: &str = "same";
