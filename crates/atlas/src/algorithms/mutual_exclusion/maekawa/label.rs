//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const WANT: &str = "want";
pub const LOCKED: &str = "locked";
pub const ENTER: &str = "enter";
pub const FAILED: &str = "failed";
pub const INQUIRED: &str = "inquired";
pub const YIELD: &str = "yield";
pub const LEAVE: &str = "leave";
pub const LOCK: &str = "lock";
pub const FAIL: &str = "fail";
pub const DISPLACE: &str = "displace";
pub const INQUIRE: &str = "inquire";
pub const YIELDED: &str = "yielded";
pub const RELEASE: &str = "release";
