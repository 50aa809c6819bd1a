//! What an [`Action`] means. That type can't grow, so it stores a directive as a request; match on [`Act`] instead.

use super::action::Action;
use super::directive::Directive;
use crate::faults::Fault;
use crate::model::{MessageId, ProcessId};

/// An action, decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act<'a> {
    Deliver {
        message: MessageId,
    },
    Fire {
        process: ProcessId,
        timer: u32,
    },
    /// A request of the algorithm's own.
    Request {
        process: ProcessId,
        offer: u8,
        argument: u32,
    },
    Fault(&'a Fault),
    Directive(Directive),
}

impl Act<'_> {
    pub fn of(action: &Action) -> Act<'_> {
        match *action {
            Action::Deliver { message } => Act::Deliver { message },
            Action::Fire { process, timer } => Act::Fire { process, timer },
            Action::Request { process, offer, argument } => Directive::decode(process, offer, argument)
                .map_or(Act::Request { process, offer, argument }, Act::Directive),
            Action::Fault(ref fault) => Act::Fault(fault),
        }
    }

    pub fn is_request(self) -> bool {
        matches!(self, Act::Request { .. })
    }

    pub fn directive(self) -> Option<Directive> {
        if let Act::Directive(directive) = self { Some(directive) } else { None }
    }
}
