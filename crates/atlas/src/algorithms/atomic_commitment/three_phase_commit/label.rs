//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BEGIN: &str = "begin";
pub const VOTE: &str = "vote";
pub const PRE_COMMIT: &str = "pre-commit";
pub const ACK: &str = "ack";
pub const ANSWERS_DUE: &str = "answers-due";
pub const COMMIT: &str = "commit";
pub const ABORT: &str = "abort";
pub const VOTE_YES: &str = "vote-yes";
pub const VOTE_NO: &str = "vote-no";
pub const MOVE: &str = "move";
pub const OUTCOME: &str = "outcome";
pub const COORDINATOR_DUE: &str = "coordinator-due";
pub const HELP: &str = "help";
pub const TAKE_OVER: &str = "take-over";
pub const ANSWER: &str = "answer";
