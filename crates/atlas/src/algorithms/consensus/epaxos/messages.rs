//! What replicas say to one another, and to the layer above.

use super::{Ballot, Command, Instance, Proposal, Vote};
use crate::sim::prelude::*;

/// Message about one instance.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("PRE-ACCEPT", "PRE", Ask)]
    PreAccept { instance: Instance, ballot: Ballot, proposal: Proposal },
    #[message("PRE-ACCEPT-OK", "DEPS", Answer)]
    PreAcceptOk { instance: Instance, vote: Vote },
    #[message("ACCEPT", "ACC", Payload)]
    Accept { instance: Instance, ballot: Ballot, proposal: Proposal },
    #[message("ACCEPT-OK", "OK", Answer)]
    AcceptOk { instance: Instance, ballot: Ballot },
    #[message("COMMIT", "COM", Special)]
    Commit { instance: Instance, proposal: Proposal },
    #[message("PREPARE", "PREP", Control)]
    Prepare { instance: Instance, ballot: Ballot },
    #[message("PREPARE-OK", "PROM", Answer)]
    PrepareOk { instance: Instance, ballot: Ballot, vote: Option<Vote> },
}

impl Message {
    pub(super) fn instance(&self) -> Instance {
        match *self {
            Message::PreAccept { instance, .. }
            | Message::PreAcceptOk { instance, .. }
            | Message::Accept { instance, .. }
            | Message::AcceptOk { instance, .. }
            | Message::Commit { instance, .. }
            | Message::Prepare { instance, .. }
            | Message::PrepareOk { instance, .. } => instance,
        }
    }
}

/// Timeouts: for a commit, and for the rest of a fast quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("recovery")]
    RecoveryDue,
    #[timer("slow path")]
    SlowPathDue,
}

/// Write to one of two keys. Any replica may be asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("write x")]
    WriteX(#[argument("value", 1..=99)] u32),
    #[request("write y")]
    WriteY(#[argument("value", 1..=99)] u32),
}

impl Request {
    pub(super) fn command(self) -> Command {
        match self {
            Request::WriteX(value) => Command::Write { key: 'x', value },
            Request::WriteY(value) => Command::Write { key: 'y', value },
        }
    }
}

/// Stage that a command has reached at a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("propose", Note, "proposes {command} as {instance}")]
    Proposed { instance: Instance, command: Command },
    #[indication("commit", Decide, "commits {instance}: {proposal}")]
    Committed { instance: Instance, proposal: Proposal },
    #[indication("execute", Deliver, "executes {instance}: {command}")]
    #[indication(fields = (leader = instance.leader, number = instance.number))]
    Executed { instance: Instance, command: Command },
}
