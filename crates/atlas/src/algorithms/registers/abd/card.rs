//! What the register of Attiya, Bar-Noy and Dolev assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "abd-register",
    name: "ABD atomic register",
    purpose: "Makes the replicas of a variable behave like a single copy, as long as a majority of them are up.",
    sources: &[
        "H. Attiya, A. Bar-Noy, D. Dolev: Sharing Memory Robustly in Message-Passing Systems, Journal of the ACM 42(1), \
         1995 (one writer)",
        "N. Lynch, A. Shvartsman: Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts, FTCS \
         1997 (several writers)",
        "L. Lamport: On Interprocess Communication, Distributed Computing 1(2), 1986 (regular and atomic registers)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Data on stable storage survives every crash. Every read quorum overlaps every write quorum. An \
              operation completes as long as enough processes are up to form a quorum.",
    roles: &[
        ("idle", "a replica whose client has no operation in progress"),
        ("asking", "is querying a read quorum for the highest tag, either for a read or before a write"),
        ("writing", "is storing its client's value on a write quorum"),
        ("writing back", "is writing a value back to a write quorum before returning it"),
    ],
    costs: &[
        ("messages per read, or per write with multiple writers", "4(N−1): two rounds of requests and replies"),
        ("messages per write with a single writer", "2(N−1)"),
        ("latency of an operation", "4 message delays, or 2 for a write with a single writer"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::READ, "upon READ-REQUEST:  query (see below)"),
        line(label::WRITE, "upon WRITE-REQUEST(v), multiple writers:  query (see below)"),
        line(label::WRITE_ALONE, "upon WRITE-REQUEST(v), single writer:  propagate((ts.n + 1, self), v) (see below)"),
        line(label::ASK, "query:  rid := rid + 1; send READ(rid) to all replicas"),
        line(label::VALUE, "upon VALUE(rid, t, v) from p, rid current:  replies := replies ∪ {(p, t, v)}"),
        line(label::READ_BACK, "when the replies form a read quorum, for a read:"),
        line(label::READ_BACK, "    propagate the pair (t, v) with the highest t"),
        line(label::NEXT_TAG, "when the replies form a read quorum, for a write of v:"),
        line(label::NEXT_TAG, "    t := the highest tag in the replies; propagate((t.n + 1, self), v)"),
        line(label::SPREAD, "propagate(t, v):  rid := rid + 1; send WRITE(rid, t, v) to all replicas"),
        line(label::ACK, "upon ACK(rid) from p, rid current:  acks := acks ∪ {p}"),
        line(label::END, "when the acks form a write quorum:  the operation completes; a read returns v"),
        line(label::RESEND, "periodically, during an operation:  resend to the replicas that haven't replied"),
        line("", "Replica"),
        line(label::ANSWER, "upon READ(r) from p:  send VALUE(r, ts, val) to p"),
        line(label::ADOPT, "upon WRITE(r, t, v) from p:  if t > ts:  ts := t; val := v; save both to stable storage"),
        line(label::ACKNOWLEDGE, "    send ACK(r) to p, whether or not the WRITE was newer"),
        line(label::RECOVER, "upon recovery:  restore ts, val, and rid from stable storage; abandon the operation"),
    ],
    simplified: &[
        "Every process is a replica and has one client, which performs one operation at a time. A process handles its \
         own requests immediately, without sending itself a message.",
        "The papers assume reliable links and permanent crashes. Here, requests are retransmitted, and replicas keep \
         their state on stable storage.",
        "A read always writes back, even when all the replies agree and it could return immediately.",
        "Quorums are defined by their size. You can set the sizes of the read and write quorums, and a size of 0 means \
         a majority.",
        "Tags grow without bound. The single-writer paper also shows how to keep the tags bounded.",
    ],
    parameters: &[
        Parameter::new(
            "single-writer",
            "1: only A writes, so it skips the query phase; 0: any process can write",
            0,
            0..=1,
        ),
        Parameter::new("read-quorum", "number of replies in a read quorum; 0 means a majority", 0, 0..=12),
        Parameter::new("write-quorum", "number of acknowledgments in a write quorum; 0 means a majority", 0, 0..=12),
        Parameter::new("resend", "time before an unanswered request is retransmitted, in ms", 150, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "no-write-back",
            rule: "A read writes its value back to a write quorum before returning it.",
            instead: "A read returns as soon as a read quorum has replied.",
            breaks: "atomicity",
        },
        Variant {
            id: "write-without-query",
            rule: "With multiple writers, a writer queries a read quorum for the highest tag before choosing a higher \
                   one.",
            instead: "A writer increments its own replica's tag, which might be stale.",
            breaks: "regularity",
        },
        Variant {
            id: "any-reply",
            rule: "Only replies to the current request count toward a quorum.",
            instead: "Replies to earlier requests also count.",
            breaks: "regularity",
        },
        Variant {
            id: "volatile-replica",
            rule: "A replica saves a value to stable storage before acknowledging it.",
            instead: "A replica keeps its value only in memory and loses it in a crash.",
            breaks: "regularity",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
