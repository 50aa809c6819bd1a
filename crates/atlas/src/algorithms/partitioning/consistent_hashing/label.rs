//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const PUT: &str = "put";
pub const STORE: &str = "store";
pub const FORWARD: &str = "forward";
pub const JOIN: &str = "join";
pub const LEAVE: &str = "leave";
pub const JOINED: &str = "joined";
pub const LEFT: &str = "left";
pub const HAND_OVER: &str = "hand-over";
