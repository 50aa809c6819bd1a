//! What the processes of Multi-Paxos say to one another, wait for, and tell.

use super::{Answer, Ballot, Command, Request, Slots};
use crate::algorithms::replication::client::impl_service_indication;
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(each = Command::parts)] Command),
    /// Asks for a promise, and for all accepted entries from log index `from` on.
    #[message("PREPARE", "PREP", Ask)]
    Prepare {
        #[field(name = "b")]
        ballot: Ballot,
        from: u32,
    },
    #[message("PROMISE", "PROM", Answer)]
    Promise {
        #[field(name = "b")]
        ballot: Ballot,
        #[field(with = slots_value)]
        accepted: Slots,
    },
    #[message("ACCEPT", "ACC", Payload)]
    Accept {
        #[field(name = "b")]
        ballot: Ballot,
        place: u32,
        #[field(with = command_value)]
        command: Option<Command>,
        committed: u32,
    },
    #[message("ACCEPTED", "ACPD", Control)]
    Accepted {
        #[field(name = "b")]
        ballot: Ballot,
        place: u32,
    },
    /// The sender has promised a higher ballot.
    #[message("NACK", "NACK", Special)]
    Nack { promised: Ballot },
    /// Everything up to log index `committed` is chosen.
    #[message("COMMIT", "COMM", Control)]
    Commit {
        #[field(name = "b")]
        ballot: Ballot,
        committed: u32,
    },
    /// The sender lacks the chosen entries from log index `place` on.
    #[message("MISSING", "MISS", Ask)]
    Missing { place: u32 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("missing leader")]
    LeaderDue,
    #[timer("heartbeat")]
    HeartbeatDue,
    #[timer("resend")]
    ResendDue,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Indication {
    Begins(Request),
    Returns(Answer),
    Written(Answer),
    Leads(Ballot),
    Chosen { place: u32, command: Option<Command>, leads: Unhashed<bool> },
}

impl_service_indication!(Indication {
    Self::Leads(ballot) => ("leader", Elected, format!("leads in ballot {}", ballot.to_value()), ballot = ballot),
    Self::Chosen { place, command, leads } => (
        "chosen",
        if leads.0 { Decide } else { Learn },
        match command {
            Some(command) => format!("knows that {} is chosen for place {place}", command.short()),
            None => format!("knows that place {place} stays empty"),
        },
        slot = place, client = command.map(|it| it.client), write = command.and_then(|it| it.what.written())
    ),
});

fn command_value(command: &Option<Command>) -> Value {
    command.map_or(Value::Nothing, |command| Value::text(command.short()))
}

pub(super) fn slots_value(slots: &Slots) -> Value {
    let slot = |(place, slot): (&u32, &super::Slot)| {
        let command = slot.command.map_or("empty".to_owned(), |command| command.short());
        Value::text(format!("{place}: {command} in {}", slot.ballot.to_value()))
    };
    Value::List(slots.iter().map(slot).collect())
}
