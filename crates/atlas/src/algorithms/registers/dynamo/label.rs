//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const FORWARD: &str = "forward";
pub const NEXT_REPLICA: &str = "next-replica";
pub const DELETE: &str = "delete";
pub const REPLY: &str = "reply";
pub const GIVE_UP: &str = "give-up";
pub const PUT: &str = "put";
pub const WRITE: &str = "write";
pub const ACK: &str = "ack";
pub const LEAVE: &str = "leave";
pub const GET: &str = "get";
pub const VERSIONS: &str = "versions";
pub const REPAIR: &str = "repair";
pub const STAND_IN: &str = "stand-in";
pub const FAIL: &str = "fail";
pub const STORE: &str = "store";
pub const READ: &str = "read";
pub const TOMBSTONE: &str = "tombstone";
pub const COLLECT: &str = "collect";
pub const RECOVER: &str = "recover";
pub const HINT: &str = "hint";
pub const HANDOFF: &str = "handoff";
pub const DELETE_HINT: &str = "delete-hint";
