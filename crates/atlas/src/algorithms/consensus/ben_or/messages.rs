//! What processes of Ben-Or's consensus say to one another, and to the layer above.

use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// The sender's current value.
    #[message("REPORT", "REP", Payload)]
    Report {
        #[field(name = "k")]
        round: u32,
        #[field(name = "x")]
        value: u32,
    },
    /// The value that more than half have reported, if there is one.
    #[message("PROPOSAL", "PROP", Special)]
    Proposal {
        #[field(name = "k")]
        round: u32,
        #[field(name = "v")]
        value: Option<u32>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("propose", Note, "proposes {value} in round {round}")]
    Proposed { round: u32, value: u32 },
    #[indication("toss", Note, "tosses a coin: {_0}")]
    Tossed(u32),
    #[indication("decide", Decide, "decides {_0}")]
    Decided(u32),
}
