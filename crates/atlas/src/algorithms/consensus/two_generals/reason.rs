//! The reasons why a process ignores an event or refuses a request.

pub const ATTACK_TOO_EARLY: &str = "the attack must be after the deadline";
pub const DUPLICATE_MESSAGE: &str = "it has this message already";
pub const HAS_DECIDED: &str = "it has decided already";
pub const HAS_PLAN: &str = "there is a plan already";
pub const NOTHING_UNANSWERED: &str = "nothing is unanswered";
pub const ONLY_A_PROPOSES: &str = "only A proposes";
