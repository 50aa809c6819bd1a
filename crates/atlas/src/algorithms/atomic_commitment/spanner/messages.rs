//! What clients and shards of Spanner say to one another, and what clients are asked and tell.

use super::TransactionId;
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// From a client: commit `value` as its transaction `number`; with `both`, to x and y.
    #[message("WRITE", "WRIT", Ask)]
    Write { number: u32, value: u32, both: bool },
    #[message("PREPARE", "PREP", Ask)]
    Prepare {
        #[field(name = "transaction", with = transaction_value)]
        transaction: TransactionId,
        value: u32,
    },
    /// From the participant: it holds the lock, and the timestamp must be at least `at`.
    #[message("PREPARED", "PRPD", Answer)]
    Prepared {
        #[field(name = "transaction", with = transaction_value)]
        transaction: TransactionId,
        #[field(name = "timestamp", with = time_value)]
        at: u64,
    },
    #[message("COMMIT", "COMM", Special)]
    Commit {
        #[field(name = "transaction", with = transaction_value)]
        transaction: TransactionId,
        #[field(name = "timestamp", with = time_value)]
        at: u64,
    },
    /// To a client: its transaction `number` is committed.
    #[message("DONE", "DONE", Answer)]
    Done {
        number: u32,
        #[field(name = "timestamp", with = time_value)]
        at: u64,
    },
    #[message("READ", "READ", Ask)]
    Read {
        number: u32,
        #[field(name = "timestamp", with = time_value)]
        at: u64,
    },
    #[message("VALUE", "VAL", Answer)]
    Value { number: u32, value: u32 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Request)]
pub enum Request {
    #[request("write x")]
    WriteX(#[argument("value", 1..=99, default = 7)] u32),
    #[request("write y")]
    WriteY(#[argument("value", 1..=99, default = 7)] u32),
    #[request("write both")]
    WriteBoth(#[argument("value", 1..=99, default = 7)] u32),
    #[request("read both")]
    ReadBoth,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("begin", Note, "begins to {_0.description()}")]
    Begins(Request),
    #[indication("commit", Decide, "has written, with the timestamp {Time(*at)}")]
    Written { at: u64 },
    #[indication("read", Deliver, "has read x = {x} and y = {y}, as of {Time(*at)}")]
    Read { x: u32, y: u32, at: u64 },
}

impl Request {
    pub(super) fn description(&self) -> String {
        match self {
            Request::WriteX(value) => format!("write x = {value}"),
            Request::WriteY(value) => format!("write y = {value}"),
            Request::WriteBoth(value) => format!("write x = y = {value}"),
            Request::ReadBoth => "read x and y".to_owned(),
        }
    }
}

fn transaction_value((client, number): &TransactionId) -> Value {
    Value::text(format!("{client}{number}"))
}

fn time_value(micros: &u64) -> Value {
    Value::Time(Time(*micros))
}
