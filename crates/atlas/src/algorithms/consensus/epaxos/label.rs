//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const PROPOSE: &str = "propose";
pub const PRE_ACCEPT: &str = "pre-accept";
pub const COUNT: &str = "count";
pub const FAST_PATH: &str = "fast path";
pub const SLOW_PATH: &str = "slow path";
pub const ACCEPT: &str = "accept";
pub const ACCEPTED: &str = "accepted";
pub const COMMIT: &str = "commit";
pub const EXECUTE: &str = "execute";
pub const CYCLE: &str = "cycle";
pub const PREPARE: &str = "prepare";
pub const PROMISE: &str = "promise";
pub const FOUND_COMMITTED: &str = "found committed";
pub const FOUND_ACCEPTED: &str = "found accepted";
pub const MAYBE_FAST: &str = "maybe fast";
pub const START_OVER: &str = "start over";
