//! What chain replication assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chain-replication",
    name: "Chain replication",
    purpose: "Keeps copies of an object at servers in a row, so that updates are cheap and one server can answer queries.",
    sources: &[
        "R. van Renesse, F. B. Schneider: Chain Replication for Supporting High Throughput and Availability, OSDI 2004, \
         sections 3 and 4",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::PerfectFifo,
    assumes: "A server that fails stops, and the master notices it without mistake. The master does not fail. One server of \
              the chain is always up.",
    roles: &[
        ("head", "puts updates in order"),
        ("middle", "passes updates on"),
        ("tail", "answers updates and queries"),
        ("head and tail", "the only server that is left"),
        ("master", "watches the servers and mends the chain"),
        ("client", "wants nothing just now"),
        ("asking", "a client that waits for an answer"),
        ("gone", "has crashed and come back, and takes no part any more"),
    ],
    costs: &[
        ("messages for an update, with N servers", "N+1, and N−1 ACKs after the answer"),
        ("messages for a query", "2, whatever N is"),
        ("how long a client waits", "N+1 message delays for an update, 2 for a query"),
        ("after the failure of the head is noticed", "no updates for 2 message delays; queries go on"),
        ("after the failure of the tail is noticed", "no answers for 2 message delays"),
        ("after the failure of another server is noticed", "queries go on; an update waits 4 message delays at most"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::ASK_HEAD, "upon UPDATE-REQUEST:  send REQUEST(n, update) to the head"),
        line(label::ASK_TAIL, "upon QUERY-REQUEST:  send REQUEST(n, query) to the tail"),
        line(
            label::ASK_AGAIN,
            "upon HEAD or TAIL from s:  send s the update or query that the former one has not answered",
        ),
        line(label::END, "upon REPLY(n, value):  the operation ends"),
        line("", "Server"),
        line(label::HEAD, "upon REQUEST(n, update), head, not in Hist:  process it"),
        line(label::UPDATE, "upon UPDATE(i, u), i not in Hist:  process u"),
        line(
            label::PASS_ON,
            "process u:  append u to Hist; not the tail: add it to Sent; send UPDATE(i, u) to the successor",
        ),
        line(label::ANSWER, "    the tail: send REPLY(n, value) to the client, and ACK(i) to the predecessor"),
        line(label::QUERY, "upon REQUEST(n, query), tail:  send REPLY(n, value)"),
        line(label::ACK, "upon ACK(i):  take all up to i out of Sent; send ACK(i) to the predecessor"),
        line(label::PING, "every so often:  send PING to the master"),
        line(label::NEW_HEAD, "upon PREDECESSOR(nobody):  it is the head; send HEAD to all clients"),
        line(label::NEW_TAIL, "upon SUCCESSOR(nobody):  it is the tail; answer all in Sent; send TAIL to all clients"),
        line(
            label::NEW_PREDECESSOR,
            "upon PREDECESSOR(p):  send LAST(length of Hist) to the master, and p the last ACK",
        ),
        line(label::NEW_SUCCESSOR, "upon SUCCESSOR(s, i):  send to s all in Sent after i"),
        line("", "Master"),
        line(label::HEARD, "upon PING from s:  s is up"),
        line(label::HEAD_FAILED, "when the head is silent for too long:  send PREDECESSOR(nobody) to its successor"),
        line(label::TAIL_FAILED, "when the tail is silent for too long:  send SUCCESSOR(nobody) to its predecessor"),
        line(label::MIDDLE_FAILED, "when another one is silent for too long:  send PREDECESSOR(p) to its successor"),
        line(label::MEND, "upon LAST(i) from s:  send SUCCESSOR(s, i) to the predecessor of s"),
    ],
    simplified: &[
        "The object is one variable; in the paper each server takes part in the chains of many objects.",
        "Servers send PINGs, so that the master notices who is silent. The paper only says that it can be noticed.",
        "A new head or tail tells the clients itself, where in the paper the master does. It takes as long.",
        "The paper's master is replicated itself, by Paxos. Here it is one process that does not fail.",
        "No server joins the chain. In the paper a new one is added after the tail, once it has the tail's history.",
        "Clients ask again when the head or the tail is another one. Servers know an update that comes again by its number.",
    ],
    parameters: &[
        Parameter::new("clients", "how many of the processes are clients", 1, 1..=4),
        Parameter::new("period", "after how long a server sends its next PING, in ms", 100, 1..=10_000),
        Parameter::new(
            "timeout",
            "after how long without a PING a server is taken for crashed, in ms",
            250,
            1..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "read-anywhere",
            rule: "Only the tail answers queries.",
            instead: "Any server answers queries, and each client asks a server of its own.",
            breaks: "atomicity",
        },
        Variant {
            id: "no-resend",
            rule: "A server that gets a new successor sends it what it is missing.",
            instead: "It sends only what comes from now on.",
            breaks: "update propagation",
        },
        Variant {
            id: "forget-sent",
            rule: "A new tail answers the updates that the former tail may not have answered.",
            instead: "A new tail answers only what comes from now on.",
            breaks: "every operation ends",
        },
    ],
    processes: ProcessRange { min: 4, default: 5, max: 12 },
};
