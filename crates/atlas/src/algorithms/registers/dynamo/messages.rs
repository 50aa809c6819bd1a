//! What clients, coordinators, replicas and stand-ins say to one another, and to the layer above.

use super::versions::{Dot, Siblings, TOMBSTONE, Version, clock_value, display_value};
use crate::sim;
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// A client's read, on its way to a coordinator.
    #[message("GET", "GET", Ask)]
    Get { request: u32 },
    /// A client's write or delete, with what the client had read before.
    #[message("PUT", "PUT", Payload)]
    Put {
        request: u32,
        #[field(with = display_value)]
        value: u32,
        #[field(with = clock_value)]
        context: VectorClock,
    },
    /// The versions that were read, or the one that was written.
    #[message("REPLY", "RPLY", Answer)]
    Reply { request: u32, versions: Siblings },
    #[message("FAILURE", "FAIL", Answer, verdict = No)]
    Failure { request: u32 },
    #[message("READ", "READ", Ask)]
    Read { operation: u32 },
    #[message("VERSIONS", "VERS", Answer)]
    Versions { operation: u32, versions: Siblings },
    /// With a hint, the versions are meant for that replica, and the receiver stands in for it.
    #[message("WRITE", "WR", Payload)]
    Write { operation: u32, versions: Siblings, hint: Option<ProcessId> },
    /// A stand-in's versions, for the replica that missed them.
    #[message("HANDOFF", "HAND", Special)]
    Handoff { operation: u32, versions: Siblings },
    #[message("ACK", "ACK", Control)]
    Ack { operation: u32 },
}

impl Message {
    /// The versions that the message carries.
    pub(super) fn versions(&self) -> Option<&Siblings> {
        match self {
            Message::Reply { versions, .. }
            | Message::Versions { versions, .. }
            | Message::Write { versions, .. }
            | Message::Handoff { versions, .. } => Some(versions),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The coordinator has not replied to this node's client.
    ReplyDue,
    /// Hints are sent to the replicas that they are for.
    HandoffDue,
    /// Some of the nodes that this operation needs have not answered.
    AnswersDue(u32),
    /// The tombstones of this replica have been kept for the grace period.
    GraceOver,
}

impl sim::Timer for Timer {
    fn key(self) -> u32 {
        match self {
            Timer::ReplyDue => 0,
            Timer::HandoffDue => 1,
            Timer::AnswersDue(operation) => operation.saturating_add(2),
            Timer::GraceOver => u32::MAX,
        }
    }

    fn from_key(key: u32) -> Option<Self> {
        Some(match key {
            0 => Timer::ReplyDue,
            1 => Timer::HandoffDue,
            u32::MAX => Timer::GraceOver,
            _ => Timer::AnswersDue(key - 2),
        })
    }

    fn name(self) -> &'static str {
        match self {
            Timer::ReplyDue => "reply",
            Timer::HandoffDue => "handoff",
            Timer::AnswersDue(_) => "answers",
            Timer::GraceOver => "grace period",
        }
    }
}

/// Request of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Request)]
pub enum Request {
    #[request("read", call = Read)]
    Read,
    #[request("write", call = Write)]
    Write(#[argument("value", 1..=99, default = 7)] u32),
    /// Deletes what the client has read. In the history of a register it is a write of nothing.
    #[request("delete", call = Write)]
    Delete,
}

impl Request {
    /// Value of the version that it makes; none for a read.
    pub(super) fn value(self) -> Option<u32> {
        match self {
            Request::Read => None,
            Request::Write(value) => Some(value),
            Request::Delete => Some(TOMBSTONE),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
#[indication(operation = Indication::operation_number)]
pub enum Indication {
    #[indication("begin", Note, "begins to {request_text(request)}")]
    Begins { request: Request, number: u64 },
    /// A read ends. If it returns siblings, `Dynamo::client_result` gives them to the history.
    #[indication("return", Deliver, "has read {versions.values()}", ends = versions.single())]
    #[indication(fields = (values = Vec::from_iter(versions.without_tombstones().iter().map(|it| it.value))))]
    Returns { versions: Siblings, number: u64 },
    #[indication("written", Deliver, "has {written_text(version)}", ends)]
    Written { version: Version, number: u64 },
    /// Too few have answered. What was written stays where it is, so nobody knows how the operation ended.
    #[indication("fail", Abort, "gives up because too few replicas answered")]
    Fails,
    /// A coordinator numbers what this client writes.
    #[indication("version", Note, "makes version {version}", fields = (value = version.value))]
    Creates { client: ProcessId, version: Version },
    #[indication("repair", Learn, "brings {replicas} up to date")]
    Repairs { replicas: Set<ProcessId> },
    /// A stand-in takes versions that are meant for a replica.
    #[indication("hint", Note, "keeps {versions.contents_text()} for {replica}")]
    Keeps { replica: ProcessId, versions: Siblings },
    /// A replica drops these tombstones.
    #[indication("collect", Note, "forgets the delete")]
    Collects { tombstones: Set<Dot> },
}

impl Indication {
    fn operation_number(&self) -> Option<u64> {
        match self {
            Indication::Begins { number, .. }
            | Indication::Returns { number, .. }
            | Indication::Written { number, .. } => Some(*number),
            _ => None,
        }
    }
}

fn request_text(request: &Request) -> String {
    match request {
        Request::Read => "read".to_owned(),
        Request::Write(value) => format!("write {value}"),
        Request::Delete => "delete".to_owned(),
    }
}

fn written_text(version: &Version) -> String {
    if version.is_tombstone() { "deleted".to_owned() } else { format!("written {}", version.to_value()) }
}
