//! What CRAQ assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "craq",
    name: "CRAQ",
    purpose: "Extends chain replication so that every server can answer queries without giving up linearizability.",
    sources: &[
        "J. Terrace, M. J. Freedman: Object Storage on CRAQ: High-Throughput Chain Replication for Read-Mostly Workloads, \
         USENIX ATC 2009, section 2",
        "R. van Renesse, F. B. Schneider: Chain Replication for Supporting High Throughput and Availability, OSDI 2004",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "No process crashes. See chain replication to learn how a chain is repaired.",
    roles: &[
        ("clean", "a server whose newest version is committed, so it can reply immediately"),
        ("dirty", "a server that doesn't yet know whether its newest version has reached the tail"),
        ("client", "has no request in progress"),
        ("asking", "a client that is waiting for a reply"),
    ],
    costs: &[
        ("messages per update, with N servers", "N+1, plus N−1 ACKs after the reply"),
        ("messages per query", "2 at a clean server, and 4 at a dirty one"),
        ("client latency", "N+1 message delays for an update, and 2 or 4 for a query"),
        ("servers that answer queries", "all N, compared with only the tail in chain replication"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::ASK_HEAD, "upon UPDATE-REQUEST:  send REQUEST(n, update) to the head"),
        line(label::ASK_NEAREST, "upon QUERY-REQUEST:  send REQUEST(n, query) to any server"),
        line(label::END, "upon REPLY(n, value):  the operation completes"),
        line("", "Server"),
        line(label::HEAD, "upon REQUEST(n, u), at the head:  v := newest + 1; process(v, u)"),
        line(label::UPDATE, "upon UPDATE(v, u):  process(v, u)"),
        line(
            label::UPDATE,
            "process(v, u):  store u as dirty version v; if not the tail:  send UPDATE(v, u) to the successor",
        ),
        line(label::COMMIT, "    at the tail:  mark v clean; send REPLY to the client, and ACK(v) to the predecessor"),
        line(label::CLEAN, "upon ACK(v):  mark v clean; discard older versions; send ACK(v) to the predecessor"),
        line(label::ANSWER, "upon REQUEST(n, query), newest version clean:  send REPLY(n, its value)"),
        line(label::ASK_TAIL, "upon REQUEST(n, query), newest version dirty:  send VERSION-QUERY to the tail"),
        line(label::WHICH, "upon VERSION-QUERY from s, at the tail:  send VERSION(newest) to s"),
        line(
            label::ANSWER,
            "upon VERSION(v):  send REPLY(n, value of version v), or use the newer clean version if v was discarded",
        ),
    ],
    simplified: &[
        "The object is a single variable. The system in the paper stores many objects, each with its own versions.",
        "Each client reads from a fixed server, which is treated as its nearest server. In the paper, a client can \
         choose any server.",
        "The paper also offers eventual consistency, where a server returns a dirty version without contacting the \
         tail.",
        "An ACK can overtake the tail's VERSION message, in which case the requested version has already been \
         discarded. The server then returns the newer clean version, which reached the tail while the query was in \
         progress.",
        "The tail replies to a write, as in chain replication. In the authors' system, the head replies once the ACK \
         has traveled back up the chain, which takes N−1 more message delays.",
        "Servers never fail or join.",
    ],
    parameters: &[Parameter::new("clients", "number of processes that are clients", 2, 1..=4)],
    variants: &[
        Variant {
            id: "answer-dirty",
            rule: "A server returns a dirty version only if the tail confirms that it is committed.",
            instead: "A server returns its newest version, even if it is dirty.",
            breaks: "atomicity",
        },
        Variant {
            id: "answer-last-clean",
            rule: "A server with a dirty version asks the tail which version is committed.",
            instead: "A server returns its latest clean version without asking the tail.",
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
