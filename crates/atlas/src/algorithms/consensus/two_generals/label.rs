//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const PROPOSE: &str = "propose";
pub const MESSAGE: &str = "message";
pub const ANSWER: &str = "answer";
pub const RESEND: &str = "resend";
pub const DEADLINE: &str = "deadline";
pub const ATTACK: &str = "attack";
pub const HOLD: &str = "hold";
