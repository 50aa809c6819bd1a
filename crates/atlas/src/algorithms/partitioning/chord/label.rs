//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ANSWER: &str = "answer";
pub const FORWARD: &str = "forward";
pub const FOUND: &str = "found";
pub const JOIN: &str = "join";
pub const ENTER: &str = "enter";
pub const STABILISE: &str = "stabilise";
pub const TELL: &str = "tell";
pub const ADOPT: &str = "adopt";
pub const NEARER: &str = "nearer";
pub const NOTIFY: &str = "notify";
pub const DROP: &str = "drop";
pub const NOTIFIED: &str = "notified";
pub const FORGET: &str = "forget";
pub const REFRESH: &str = "refresh";
pub const FINGER: &str = "finger";
