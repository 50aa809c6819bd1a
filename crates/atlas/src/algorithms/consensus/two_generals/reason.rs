//! The reasons why a process ignores an event or refuses a request.

pub const ATTACK_TOO_EARLY: &str = "the attack must be after the deadline";
pub const DUPLICATE_MESSAGE: &str = "it already has this message";
pub const HAS_DECIDED: &str = "it has already decided";
pub const HAS_PLAN: &str = "it already has a plan";
pub const NOTHING_UNANSWERED: &str = "it has nothing to retransmit";
pub const ONLY_A_PROPOSES: &str = "only A can propose an attack";
