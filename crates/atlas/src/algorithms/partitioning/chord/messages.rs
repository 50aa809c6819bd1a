//! Messages, timers, requests and indications of Chord.

use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("FIND", "FIND", Ask)]
    Find {
        key: u32,
        #[field(name = "for")]
        asker: ProcessId,
        #[field(skip)]
        purpose: Purpose,
    },
    #[message("FOUND", "FND", Answer)]
    Found {
        key: u32,
        owner: ProcessId,
        /// For a node that joins: the successors of the one that answers.
        #[field(skip)]
        successors: Vec<ProcessId>,
        #[field(skip)]
        purpose: Purpose,
    },
    /// Asks for the receiver's predecessor and successors.
    #[message("NEIGHBOURS?", "NEI?", Control)]
    Neighbours,
    /// Answer to `Neighbours`.
    #[message("NEIGHBOURS", "NEI", Control)]
    Known { predecessor: Option<ProcessId>, successors: Vec<ProcessId> },
    /// The sender may be the receiver's predecessor.
    #[message("NOTIFY", "NTFY", Control)]
    Notify,
}

/// Purpose of a lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Purpose {
    /// A client's lookup, with its number, so that a late answer is not taken for that of the next lookup.
    Lookup(u32),
    Join,
    /// Refreshing the finger with this index.
    Finger(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("stabilisation")]
    StabiliseDue,
    #[timer("answer")]
    AnswerDue,
    #[timer("silent predecessor")]
    PredecessorSilent,
    #[timer("retry")]
    RetryDue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("look up")]
    LookUp(#[argument("key", 0..=255, default = 54)] u32),
    #[request("join")]
    Join,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("ask", Note, "looks for key {_0}")]
    Asks(u32),
    #[indication("found", Deliver, "knows that key {key} is at {owner}")]
    Found { key: u32, owner: ProcessId },
    #[indication("join", Learn, "is on the ring")]
    Joined,
}
