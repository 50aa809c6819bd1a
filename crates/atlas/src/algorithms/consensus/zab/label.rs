//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const ASK: &str = "ask";
pub const INVITE: &str = "invite";
pub const JOIN: &str = "join";
pub const COUNT_EPOCHS: &str = "count-epochs";
pub const AGREE: &str = "agree";
pub const COUNT_HISTORIES: &str = "count-histories";
pub const SYNCHRONISE: &str = "synchronise";
pub const TAKE_OVER: &str = "take-over";
pub const ESTABLISH: &str = "establish";
pub const PROPOSE: &str = "propose";
pub const STORE: &str = "store";
pub const ACK: &str = "ack";
pub const COMMIT: &str = "commit";
pub const DELIVER: &str = "deliver";
pub const PING: &str = "ping";
pub const HEARD: &str = "heard";
pub const HAS_MAJORITY: &str = "has-majority";
pub const GIVE_UP: &str = "give-up";
pub const REJOIN: &str = "rejoin";
pub const LATE_FOLLOWER: &str = "late-follower";
pub const NEWER_EPOCH: &str = "newer-epoch";
pub const STEP_DOWN: &str = "step-down";
pub const RECOVER: &str = "recover";
