//! What processes of Paxos say to one another, and to the layer above.

use super::{Ballot, Vote};
use crate::sim;
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(word = no_verdict_word)]
pub enum Message {
    #[message("PREPARE", "PREP", Ask)]
    Prepare(#[field(name = "b")] Ballot),
    #[message("PROMISE", "PROM", Answer, verdict = Yes)]
    Promise {
        #[field(name = "b")]
        ballot: Ballot,
        accepted: Option<Vote>,
    },
    #[message("ACCEPT", "ACC", Payload)]
    Accept(#[field(each = vote_fields)] Vote),
    #[message("ACCEPTED", "ACPD", Control)]
    Accepted(#[field(each = vote_fields)] Vote),
    #[message("NACK", "NACK", Special, verdict = No)]
    Nack {
        #[field(name = "b")]
        ballot: Ballot,
        promised: Ballot,
    },
    /// Fast Paxos: the coordinator lets acceptors vote for any proposed value in this ballot.
    #[message("ANY", "ANY", Ask)]
    Any(#[field(name = "b")] Ballot),
    /// Fast Paxos: a value, straight from its proposer to an acceptor.
    #[message("PROPOSAL", "PROP", Payload)]
    Proposal(#[field(name = "v")] u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("retry")]
    RetryDue,
}

/// What the layer above asks for: that this value be chosen. To propose is to set a register that nobody has set yet,
/// and to be told what it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
#[request("propose", call = Cas)]
pub struct Propose(#[argument("value", 1..=99, default = 7)] pub u32);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Indication {
    Proposed(u32),
    Accepted { ballot: Ballot, value: u32 },
    Chosen { value: u32, in_own_ballot: bool },
}

fn vote_fields(vote: &Vote) -> [(&'static str, Value); 2] {
    [("b", vote.ballot.to_value()), ("v", vote.value.to_value())]
}

/// No word for the verdict: the names PROMISE and NACK say it already.
fn no_verdict_word(_: u16, _: ReplyVerdict) -> &'static str {
    ""
}

impl sim::Indication for Indication {
    const SIGNATURES: &'static [&'static str] = &["propose(value)", "accept(value, round)", "chosen(value, own)"];

    fn name(&self) -> &'static str {
        match self {
            Indication::Proposed(_) => "propose",
            Indication::Accepted { .. } => "accept",
            Indication::Chosen { .. } => "chosen",
        }
    }

    fn mark(&self) -> IndicationKind {
        match self {
            Indication::Proposed(_) | Indication::Accepted { .. } => IndicationKind::Note,
            Indication::Chosen { in_own_ballot: true, .. } => IndicationKind::Decide,
            Indication::Chosen { in_own_ballot: false, .. } => IndicationKind::Learn,
        }
    }

    fn named_values(&self) -> Vec<(&'static str, Value)> {
        match self {
            Self::Proposed(value) => vec![("value", value.to_value())],
            Self::Accepted { ballot, value } => vec![("value", value.to_value()), ("round", ballot.round.to_value())],
            Self::Chosen { value, in_own_ballot } => {
                vec![("value", value.to_value()), ("own", in_own_ballot.to_value())]
            }
        }
    }

    fn sentence(&self) -> String {
        match self {
            Indication::Proposed(value) => format!("proposes {value}"),
            Indication::Accepted { ballot, value } => format!("accepts {value} in ballot {}", ballot.to_value()),
            Indication::Chosen { value, in_own_ballot: true } => format!("has its ballot chosen, with value {value}"),
            Indication::Chosen { value, in_own_ballot: false } => format!("learns that {value} is chosen"),
        }
    }

    fn answer(&self) -> Option<ClientResponse> {
        match self {
            Indication::Chosen { value, .. } => Some(ClientResponse::Ends(Some((*value).into()))),
            Indication::Proposed(_) | Indication::Accepted { .. } => None,
        }
    }
}
