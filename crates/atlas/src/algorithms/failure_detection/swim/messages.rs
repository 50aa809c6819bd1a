//! What members say to one another, and to the layer above.

use crate::sim;
use crate::sim::prelude::*;

/// Believed status of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Label)]
pub enum Status {
    Alive,
    Suspect,
    Failed,
}

/// News of a member. Its incarnation number tells which of two statements is the newer one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    pub member: ProcessId,
    pub status: Status,
    pub incarnation: u32,
}

impl ToValue for Update {
    fn to_value(&self) -> Value {
        let Update { member, status, incarnation } = self;
        Value::text(match status {
            Status::Failed => format!("{member} failed"),
            Status::Alive | Status::Suspect => format!("{member} {} {incarnation}", status.label()),
        })
    }
}

/// Messages of the protocol. Membership updates are piggybacked on them, and never sent alone.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// `asker` is the member whose PING-REQ caused this ping; `None` for a direct ping.
    #[message("PING", "PING", Ask)]
    Ping { seq: u32, asker: Option<ProcessId>, updates: Vec<Update> },
    #[message("ACK", "ACK", Answer)]
    Ack { seq: u32, asker: Option<ProcessId>, updates: Vec<Update> },
    #[message("PING-REQ", "REQ", Control)]
    PingRequest { seq: u32, target: ProcessId, updates: Vec<Update> },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next protocol period begins.
    Period,
    /// The ping of this period has not been answered.
    AnswerDue,
    /// This member has been suspected for long enough.
    Suspicion(ProcessId),
}

impl sim::Timer for Timer {
    fn key(self) -> u32 {
        match self {
            Timer::Period => 0,
            Timer::AnswerDue => 1,
            Timer::Suspicion(member) => 2 + u32::from(member.0),
        }
    }

    fn from_key(key: u32) -> Option<Self> {
        match key {
            0 => Some(Timer::Period),
            1 => Some(Timer::AnswerDue),
            _ => u16::try_from(key - 2).ok().map(|member| Timer::Suspicion(ProcessId(member))),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Timer::Period => "period",
            Timer::AnswerDue => "answer",
            Timer::Suspicion(_) => "suspicion",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("suspect", Note, "suspects {_0}")]
    Suspect(ProcessId),
    #[indication("trust", Learn, "trusts {_0} again")]
    Trust(ProcessId),
    #[indication("remove", Abort, "removes {_0} as failed")]
    Remove(ProcessId),
    #[indication("refute", Learn, "hears that it is suspected, and says that it is alive")]
    Refute,
    #[indication("removed", Abort, "hears that it has been removed")]
    Removed,
}
