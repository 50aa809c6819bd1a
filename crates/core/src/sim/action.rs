//! Actions, and the reasons for which they are refused.

use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::byzantine::MAX_RULES;
use super::directive::Directive;
use super::stored_action::StoredAction;
use crate::clocks::MAX_DRIFT;
use crate::faults::Fault;
use crate::model::{MessageId, ProcessId};

/// Action: one choice of what happens next.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(from = "StoredAction", into = "StoredAction")]
pub enum Action {
    /// Delivers a message now.
    Deliver { message: MessageId },
    /// Fires a timer now, given by its key.
    Fire { process: ProcessId, timer: u32 },
    /// Makes a client request. `offer` is its index in the algorithm's kinds of request; `argument` is 0 if it takes
    /// none.
    Request { process: ProcessId, offer: u8, argument: u32 },
    /// Injects a fault, or ends one.
    Fault(Fault),
    /// Directs the run in another way, as by letting time pass. Make it with [`Directive::action`].
    Directive(Directive),
}

impl Action {
    pub fn is_request(&self) -> bool {
        matches!(self, Action::Request { .. })
    }

    pub fn directive(&self) -> Option<Directive> {
        if let Action::Directive(directive) = self { Some(*directive) } else { None }
    }
}

/// Reason why an action cannot happen now. The page shows its text beside the refused action.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Refusal {
    #[error("there is no process {0}")]
    NoProcess(ProcessId),
    #[error("{0} is not in flight")]
    NotInFlight(MessageId),
    #[error("{0} has crashed")]
    Crashed(ProcessId),
    #[error("{0} is paused")]
    Paused(ProcessId),
    #[error("{0} hasn't crashed")]
    NotCrashed(ProcessId),
    #[error("{0} is not paused")]
    NotPaused(ProcessId),
    #[error("the timer isn't set")]
    NotArmed,
    #[error("the message is held until you release it")]
    Held,
    #[error("{0} is not held")]
    NotHeld(MessageId),
    #[error("the link is FIFO, so {0} must arrive first")]
    Fifo(MessageId),
    #[error("{0}")]
    Algorithm(&'static str),
    #[error("there is no such request")]
    NoOffer,
    #[error("the number {given} is not between {min} and {max}")]
    Argument { given: u32, min: u32, max: u32 },
    #[error("the link from {0} to {1} is already cut")]
    AlreadyCut(ProcessId, ProcessId),
    #[error("only a cut link can be healed")]
    NotCut,
    #[error("a process has no link to itself")]
    NoLink,
    #[error("the link from {0} to {1} is cut, so its messages wait until it heals")]
    Waits(ProcessId, ProcessId),
    #[error("a partition must separate two groups that are currently connected")]
    NoPartition,
    #[error("{0} is in two groups")]
    TwoGroups(ProcessId),
    #[error("{0} is already corrupted")]
    Damaged(MessageId),
    #[error("the group to isolate must include at least one process and exclude at least one")]
    EmptyGroup,
    #[error("the slowdown must be between 10% and 10000% (100% is normal speed), not {0}%")]
    Speed(u32),
    #[error("{0} can't forge messages because it isn't Byzantine")]
    Correct(ProcessId),
    #[error("the link from {0} to {1} is authenticated, so the receiver knows the real sender")]
    Authenticated(ProcessId, ProcessId),
    #[error("{0} is already the sender or the receiver of this message")]
    NoImpostor(ProcessId),
    #[error("the algorithm doesn't define that forgery for this message")]
    NoForgery,
    #[error("there is no such message type")]
    NoKind,
    #[error("no process was specified")]
    Nobody,
    #[error("{0} already has the maximum of {MAX_RULES} Byzantine rules")]
    ManyRules(ProcessId),
    #[error("the omission rate can be at most 1000 (which means 100%)")]
    Share,
    #[error("a clock jump must be between 1 µs and one hour in either direction")]
    ClockStep,
    #[error("a clock can drift by at most {MAX_DRIFT} parts per million, not {0}")]
    ClockRate(i32),
    #[error("the number of sends before the crash must be at least 1")]
    NoSends,
    #[error("a delay must be between 1 µs and one hour")]
    DelayRange,
    #[error("{0} already has 255 copies")]
    TooManyCopies(MessageId),
    #[error("the run has reached its limit of {0} events")]
    TooLong(u32),
}
