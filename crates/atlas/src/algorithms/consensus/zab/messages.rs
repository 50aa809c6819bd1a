//! What the processes of Zab say to one another, wait for, and tell.

use super::{Answer, Command, Request, Transaction};
use crate::algorithms::replication::client::impl_service_indication;
use crate::sim::prelude::*;

/// The names are those of the paper.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// Asks the receiver to follow the sender. Replaces the election, which the paper leaves open.
    #[message("INVITE", "INV", Ask)]
    Invite,
    #[message("CEPOCH", "CEP", Control)]
    FollowerEpoch { epoch: u32 },
    #[message("NEWEPOCH", "NEWE", Ask)]
    NewEpoch { epoch: u32 },
    #[message("ACK-E", "ACKE", Answer)]
    AckEpoch {
        epoch: u32,
        /// The sender's current epoch, to which `history` belongs.
        current: u32,
        #[field(with = history_value)]
        history: Vec<Transaction>,
    },
    #[message("NEWLEADER", "NEWL", Special)]
    NewLeader {
        epoch: u32,
        #[field(with = history_value)]
        history: Vec<Transaction>,
    },
    #[message("ACK-LD", "ACKL", Answer)]
    AckLeader { epoch: u32, length: u32 },
    #[message("PROPOSE", "PROP", Payload)]
    Propose {
        /// Index of the transaction in the history, from 1.
        place: u32,
        #[field(with = transaction_value)]
        transaction: Transaction,
    },
    #[message("ACK", "ACK", Control)]
    Ack { epoch: u32, length: u32 },
    #[message("COMMIT", "COMM", Special)]
    Commit { epoch: u32, committed: u32 },
    #[message("PING", "PING", Control)]
    Ping { epoch: u32, length: u32, committed: u32 },
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(each = Command::parts)] Command),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("missing leader")]
    LeaderDue,
    #[timer("heartbeat")]
    HeartbeatDue,
    #[timer("resend")]
    ResendDue,
    #[timer("missing majority")]
    MajorityDue,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Indication {
    Begins(Request),
    Returns(Answer),
    Written(Answer),
    Leads(u32),
    Delivered { place: u32, transaction: Transaction, leads: Unhashed<bool> },
}

impl_service_indication!(Indication {
    Self::Leads(epoch) => ("leader", Elected, format!("is the leader for epoch {epoch}"), epoch = epoch),
    Self::Delivered { transaction, leads, .. } => (
        "deliver", if leads.0 { Decide } else { Learn }, format!("delivers {}", transaction_text(transaction)),
        client = transaction.command.client, write = transaction.command.what.written(),
        epoch = transaction.epoch, counter = transaction.counter
    ),
});

/// “E=5 (2.1)”: E writes 5, the first change of epoch 2.
pub(super) fn transaction_text(transaction: &Transaction) -> String {
    let Transaction { epoch, counter, command } = transaction;
    format!("{} ({epoch}.{counter})", command.short())
}

fn transaction_value(transaction: &Transaction) -> Value {
    Value::text(transaction_text(transaction))
}

pub(super) fn history_value(history: &[Transaction]) -> Value {
    Value::List(history.iter().map(transaction_value).collect())
}
