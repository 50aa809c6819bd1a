//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const BEGIN: &str = "begin";
pub const VOTE: &str = "vote";
pub const COMMIT: &str = "commit";
pub const VOTES_DUE: &str = "votes-due";
pub const ABORT: &str = "abort";
pub const ACK: &str = "ack";
pub const END: &str = "end";
pub const PRESUME: &str = "presume";
pub const RESEND: &str = "resend";
pub const VOTE_YES: &str = "vote-yes";
pub const VOTE_NO: &str = "vote-no";
pub const DECISION: &str = "decision";
pub const ACKNOWLEDGE: &str = "acknowledge";
pub const INQUIRE: &str = "inquire";
pub const RECOVER: &str = "recover";
pub const ANSWER_INIT: &str = "answer-init";
pub const ANSWER: &str = "answer";
