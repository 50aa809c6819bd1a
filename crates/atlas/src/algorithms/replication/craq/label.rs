//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK_HEAD: &str = "ask head";
pub const ASK_NEAREST: &str = "ask nearest";
pub const END: &str = "end";
pub const HEAD: &str = "head";
pub const UPDATE: &str = "update";
pub const COMMIT: &str = "commit";
pub const CLEAN: &str = "clean";
pub const ANSWER: &str = "answer";
pub const ASK_TAIL: &str = "ask tail";
pub const WHICH: &str = "which";
