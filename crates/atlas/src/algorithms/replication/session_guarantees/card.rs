//! What session guarantees assume, cost and say, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "session-guarantees",
    name: "Session guarantees",
    purpose: "Lets a client that changes the server find there what it has written and read, although servers copy writes late.",
    sources: &[
        "D. B. Terry, A. J. Demers, K. Petersen, M. J. Spreitzer, M. M. Theimer, B. B. Welch: Session Guarantees for Weakly \
         Consistent Replicated Data, PDIS 1994, sections 3 to 5",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "Nobody crashes. Servers tell each other of all writes some day. A client does one thing at a time.",
    roles: &[
        ("server", "takes writes at once, and tells the other servers of them later"),
        ("client", "wants nothing just now"),
        ("asking", "a client that waits for an answer"),
    ],
    costs: &[
        ("messages for an operation", "2, whatever is guaranteed"),
        ("how long a client waits, where its server has what it asks for", "2 message delays"),
        ("how long it waits at a server that is behind", "until the next SYNC, at most"),
        ("what the client carries", "two vectors, with a number for each server"),
    ],
    pseudocode: &[
        line("", "Client, with read and written"),
        line(label::READ, "upon READ-REQUEST:  send READ(read ⊔ written) to the server"),
        line(label::WRITE, "upon WRITE-REQUEST:  send WRITE(read ⊔ written) to the server"),
        line(label::MOVE, "upon MOVE:  use the next server from now on"),
        line(label::VALUE, "upon VALUE(v):  read := read ⊔ v"),
        line(label::DONE, "upon DONE(n) from s:  written := written ⊔ (s: n)"),
        line("", "Server s, with has"),
        line(label::SERVE, "upon READ(needs), needs ≤ has:  send VALUE(has)"),
        line(label::SERVE, "upon WRITE(needs), needs ≤ has:  has[s] := has[s] + 1; send DONE(has[s])"),
        line(label::WAIT, "upon READ(needs) or WRITE(needs), otherwise:  keep it until needs ≤ has"),
        line(label::SYNC, "every so often:  send SYNC(has) to all other servers"),
        line(label::MERGE, "upon SYNC(h):  has := has ⊔ h"),
    ],
    simplified: &[
        "Writes have no content: what a read finds is a set of writes, and the guarantees are about that.",
        "A read counts as a read of everything that the server has. The paper defines the guarantees by the writes \
         that matter for a read, and allows the server's vector as an estimate of those.",
        "All four guarantees are on. In the paper an application chooses among them.",
        "A server that is behind lets the client wait. In the paper the client compares the vectors, and looks for another \
         server or reports that the guarantee cannot be given.",
        "Writes are not put in one order. The paper also asks that each server applies a write after those that it follows.",
        "A SYNC brings all writes up to a number, so whoever has a write has those that its server had before.",
    ],
    parameters: &[
        Parameter::new("servers", "how many of the processes are servers", 2, 2..=3),
        Parameter::new("sync", "after how long a server tells the others what it has, in ms", 100, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "no-read-your-writes",
            rule: "A read waits until the server has all that the client has written.",
            instead: "A read does not wait for the client's own writes.",
            breaks: "read your writes",
        },
        Variant {
            id: "no-monotonic-reads",
            rule: "A read waits until the server has all that the client has read.",
            instead: "A read does not wait for what the client has read elsewhere.",
            breaks: "monotonic reads",
        },
        Variant {
            id: "no-writes-follow-reads",
            rule: "A write waits until the server has all that the client has read.",
            instead: "A write does not wait for what the client has read elsewhere.",
            breaks: "writes follow reads",
        },
        Variant {
            id: "no-monotonic-writes",
            rule: "A write waits until the server has all that the client has written.",
            instead: "A write does not wait for the client's earlier writes.",
            breaks: "monotonic writes",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 9 },
};
