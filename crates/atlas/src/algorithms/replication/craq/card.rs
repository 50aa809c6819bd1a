//! What CRAQ assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "craq",
    name: "CRAQ",
    purpose: "Keeps copies of an object at servers in a row, all of which answer queries, and never with an older value than \
              somebody has read before.",
    sources: &[
        "J. Terrace, M. J. Freedman: Object Storage on CRAQ: High-Throughput Chain Replication for Read-Mostly Workloads, \
         USENIX ATC 2009, section 2",
        "R. van Renesse, F. B. Schneider: Chain Replication for Supporting High Throughput and Availability, OSDI 2004",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Nobody crashes. How a chain is mended is shown by chain replication.",
    roles: &[
        ("clean", "a server that answers at once"),
        ("dirty", "a server that has a version of which it does not know whether the tail has it"),
        ("client", "wants nothing just now"),
        ("asking", "a client that waits for an answer"),
    ],
    costs: &[
        ("messages for an update, with N servers", "N+1, and N−1 ACKs after the answer"),
        ("messages for a query", "2 where the server is clean, 4 where it is dirty"),
        ("how long a client waits", "N+1 message delays for an update, 2 or 4 for a query"),
        ("how many servers answer queries", "all N; in chain replication one"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::ASK_HEAD, "upon UPDATE-REQUEST:  send REQUEST(n, update) to the head"),
        line(label::ASK_NEAREST, "upon QUERY-REQUEST:  send REQUEST(n, query) to any server"),
        line(label::END, "upon REPLY(n, value):  the operation ends"),
        line("", "Server"),
        line(label::HEAD, "upon REQUEST(n, u), at the head:  v := newest + 1; process u"),
        line(label::UPDATE, "upon UPDATE(v, u):  process u"),
        line(label::UPDATE, "    process u:  keep version v, dirty; send UPDATE(v, u) to the next server"),
        line(label::COMMIT, "    the tail:  v is clean; send REPLY to the client, and ACK(v) to the server before"),
        line(label::CLEAN, "upon ACK(v):  v is clean; forget older versions; send ACK(v) to the server before"),
        line(label::ANSWER, "upon REQUEST(n, query), newest version clean:  send REPLY(n, its value)"),
        line(label::ASK_TAIL, "upon REQUEST(n, query), newest version dirty:  send WHICH to the tail"),
        line(label::WHICH, "upon WHICH from s, at the tail:  send VERSION(newest) to s"),
        line(label::ANSWER, "upon VERSION(v):  send REPLY(n, value of version v, or of a newer clean one)"),
    ],
    simplified: &[
        "The object is one variable; in the paper there are many, each with versions of its own.",
        "Each client reads at a server of its own, as if that were the nearest. In the paper it may choose any.",
        "The paper also lets clients accept a dirty version, to be answered without the tail: eventual consistency.",
        "An ACK can overtake the VERSION of the tail, so that the version named is gone. The server then answers with the \
         newer clean one, which the tail got while the query was under way.",
        "The tail answers a write, as in chain replication. In the authors' system, the head answers once the ACK has come \
         back up the chain, which takes N−1 more message delays.",
        "No server fails or joins.",
    ],
    parameters: &[Parameter::new("clients", "how many of the processes are clients", 2, 1..=4)],
    variants: &[
        Variant {
            id: "answer-dirty",
            rule: "A server does not answer with a dirty version, unless the tail says that it has it.",
            instead: "A server answers with the newest version that it has.",
            breaks: "atomicity",
        },
        Variant {
            id: "answer-last-clean",
            rule: "A server that has a dirty version asks the tail which one counts.",
            instead: "A server answers with the last version of which it knows that it is clean.",
            breaks: "atomicity",
        },
        Variant {
            id: "keep-newest-only",
            rule: "A server keeps a version until a newer one is clean.",
            instead: "A server keeps only the newest version.",
            breaks: "every operation ends",
        },
    ],
    processes: ProcessRange { min: 4, default: 5, max: 12 },
};
