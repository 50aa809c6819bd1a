//! What session guarantees assume, cost and say, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "session-guarantees",
    name: "Session guarantees",
    purpose: "Gives a client a consistent view of its own reads and writes as it moves between eventually consistent \
              servers.",
    sources: &[
        "D. B. Terry, A. J. Demers, K. Petersen, M. J. Spreitzer, M. M. Theimer, B. B. Welch: Session Guarantees for Weakly \
         Consistent Replicated Data, PDIS 1994, sections 3 to 5",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "No process crashes, and every write eventually reaches every server. A client performs one operation at \
              a time.",
    roles: &[
        ("server", "accepts writes immediately and propagates them to the other servers later"),
        ("client", "has no request in progress"),
        ("asking", "a client that is waiting for a reply"),
    ],
    costs: &[
        ("messages per operation", "2, regardless of which guarantees are enabled"),
        ("client latency at a server that is up to date", "2 message delays"),
        ("client latency at a server that is behind", "at most one sync interval plus 2 message delays"),
        ("client state", "two version vectors, each with one entry per server"),
    ],
    pseudocode: &[
        line("", "Client (keeps two version vectors, “read” and “written”)"),
        line(label::READ, "upon READ-REQUEST:  send READ(read ⊔ written) to the server"),
        line(label::WRITE, "upon WRITE-REQUEST:  send WRITE(read ⊔ written) to the server"),
        line(label::MOVE, "upon MOVE:  switch to the next server"),
        line(label::VALUE, "upon VALUE(v):  read := read ⊔ v"),
        line(label::DONE, "upon DONE(n) from s:  written[s] := max(written[s], n)"),
        line("", "Server s (keeps a version vector, “has”)"),
        line(label::SERVE, "upon READ(needs), needs ≤ has:  send VALUE(has)"),
        line(label::SERVE, "upon WRITE(needs), needs ≤ has:  has[s] := has[s] + 1; send DONE(has[s])"),
        line(label::WAIT, "upon any other READ(needs) or WRITE(needs):  delay it until needs ≤ has"),
        line(label::SYNC, "periodically:  send SYNC(has) to all other servers"),
        line(label::MERGE, "upon SYNC(h):  has := has ⊔ h"),
    ],
    simplified: &[
        "Writes carry no data. A read returns a set of writes, and the guarantees are defined in terms of that set.",
        "A read is treated as depending on every write that the server has. The paper considers only the writes that \
         are relevant to a read, but it allows the server's vector to approximate that set.",
        "All four guarantees are enabled. In the paper, an application chooses the guarantees that it needs.",
        "A server that is behind makes the client wait. In the paper, the client compares the vectors itself and \
         then either tries another server or reports that the guarantee can't be provided.",
        "Writes aren't totally ordered. The paper also requires each server to apply a write after the writes that it \
         depends on.",
        "A SYNC carries all of the sender's writes, so a server that has a write also has every write that \
         preceded it at the originating server.",
    ],
    parameters: &[
        Parameter::new("servers", "number of processes that are servers", 2, 2..=3),
        Parameter::new("sync", "interval between a server's SYNC messages, in ms", 100, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "no-read-your-writes",
            rule: "A read waits until the server has every write that the client has made.",
            instead: "A read doesn't wait for the client's own writes.",
            breaks: "read your writes",
        },
        Variant {
            id: "no-monotonic-reads",
            rule: "A read waits until the server has every write that the client has read.",
            instead: "A read doesn't wait for writes that the client has read elsewhere.",
            breaks: "monotonic reads",
        },
        Variant {
            id: "no-writes-follow-reads",
            rule: "A write waits until the server has every write that the client has read.",
            instead: "A write doesn't wait for writes that the client has read elsewhere.",
            breaks: "writes follow reads",
        },
        Variant {
            id: "no-monotonic-writes",
            rule: "A write waits until the server has every write that the client has made.",
            instead: "A write doesn't wait for the client's earlier writes.",
            breaks: "monotonic writes",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 9 },
};
