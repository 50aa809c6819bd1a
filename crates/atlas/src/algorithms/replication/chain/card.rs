//! What chain replication assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chain-replication",
    name: "Chain replication",
    purpose: "Replicates an object along a chain of servers. Updates enter at the head, and the tail answers all \
              queries.",
    sources: &[
        "R. van Renesse, F. B. Schneider: Chain Replication for Supporting High Throughput and Availability, OSDI 2004, \
         sections 3 and 4",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::PerfectFifo,
    assumes: "A server fails only by stopping, and the master detects every failure accurately. The master never \
              fails, and at least one server in the chain is always up.",
    roles: &[
        ("head", "orders the updates"),
        ("middle", "forwards updates to its successor"),
        ("tail", "replies to updates and queries"),
        ("head and tail", "the only remaining server"),
        ("master", "monitors the servers and reconfigures the chain"),
        ("client", "has no request in progress"),
        ("asking", "a client that is waiting for a reply"),
        ("gone", "has restarted after a crash and is no longer in the chain"),
    ],
    costs: &[
        ("messages per update, with N servers", "N+1, plus N−1 ACKs after the reply"),
        ("messages per query", "2, regardless of N"),
        ("client latency", "N+1 message delays for an update, and 2 for a query"),
        ("delay after a failed head is detected", "updates pause for 2 message delays; queries continue"),
        ("delay after a failed tail is detected", "all replies pause for 2 message delays"),
        (
            "delay after a failed middle server is detected",
            "updates wait for at most 4 message delays; queries continue",
        ),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::ASK_HEAD, "upon UPDATE-REQUEST:  send REQUEST(n, update) to the head"),
        line(label::ASK_TAIL, "upon QUERY-REQUEST:  send REQUEST(n, query) to the tail"),
        line(label::ASK_AGAIN, "upon HEAD (or TAIL) from s:  resend the pending update (or query) to s"),
        line(label::END, "upon REPLY(n, value):  the operation completes"),
        line("", "Server"),
        line(label::HEAD, "upon REQUEST(n, update) at the head, update not in Hist:  process(update)"),
        line(label::UPDATE, "upon UPDATE(i, u), i not in Hist:  process(u)"),
        line(
            label::PASS_ON,
            "process(u):  append u to Hist; i := length of Hist; if not the tail:  add u to Sent; send UPDATE(i, u) to \
             the successor",
        ),
        line(label::ANSWER, "    at the tail:  send REPLY(n, value) to the client, and ACK(i) to the predecessor"),
        line(label::QUERY, "upon REQUEST(n, query) at the tail:  send REPLY(n, value)"),
        line(label::ACK, "upon ACK(i):  remove updates up to i from Sent; send ACK(i) to the predecessor"),
        line(label::PING, "periodically:  send PING to the master"),
        line(label::NEW_HEAD, "upon PREDECESSOR(none):  become the head; send HEAD to all clients"),
        line(
            label::NEW_TAIL,
            "upon SUCCESSOR(none):  become the tail; reply to every update in Sent; send TAIL to all clients",
        ),
        line(
            label::NEW_PREDECESSOR,
            "upon PREDECESSOR(p):  send LAST(length of Hist) to the master, and the latest ACK to p",
        ),
        line(label::NEW_SUCCESSOR, "upon SUCCESSOR(s, i):  send s every update in Sent after i"),
        line("", "Master"),
        line(label::HEARD, "upon PING from s:  mark s as up"),
        line(label::HEAD_FAILED, "when the head times out:  send PREDECESSOR(none) to its successor"),
        line(label::TAIL_FAILED, "when the tail times out:  send SUCCESSOR(none) to its predecessor"),
        line(
            label::MIDDLE_FAILED,
            "when a middle server with predecessor p times out:  send PREDECESSOR(p) to its successor",
        ),
        line(label::MEND, "upon LAST(i) from s:  send SUCCESSOR(s, i) to the predecessor of s"),
    ],
    simplified: &[
        "The object is a single variable. In the paper, each server belongs to the chains of many objects.",
        "The master detects a failure when a server's PINGs stop arriving. The paper simply assumes that failures can \
         be detected.",
        "A new head or tail notifies the clients itself. In the paper, the master notifies the clients, which takes \
         just as long.",
        "The master is a single process that never fails. In the paper, the master is replicated with Paxos.",
        "Servers never join the chain. In the paper, a new server copies the tail's history and then becomes the new \
         tail.",
        "Clients retry when the head or the tail changes. Servers recognize a duplicate update by its request number.",
    ],
    parameters: &[
        Parameter::new("clients", "number of processes that are clients", 1, 1..=4),
        Parameter::new("period", "interval between a server's PINGs, in ms", 100, 1..=10_000),
        Parameter::new(
            "timeout",
            "how long the master waits for a PING before assuming that a server has crashed, in ms",
            250,
            1..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "read-anywhere",
            rule: "Only the tail answers queries.",
            instead: "Any server can answer a query, and each client queries its nearest server.",
            breaks: "atomicity",
        },
        Variant {
            id: "no-resend",
            rule: "A server sends its new successor any updates that the successor has missed.",
            instead: "A server sends its new successor only future updates.",
            breaks: "update propagation",
        },
        Variant {
            id: "forget-sent",
            rule: "A new tail replies to every update that the old tail might not have answered.",
            instead: "A new tail replies only to future updates.",
            breaks: "every operation ends",
        },
    ],
    processes: ProcessRange { min: 4, default: 5, max: 12 },
};
