//! What Dynamo's object assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "dynamo-quorum",
    name: "Dynamo",
    purpose: "Stores an object on N replicas without a leader. A write waits for any W replicas, and a read waits for \
              any R replicas.",
    sources: &[
        "G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007, sections 4.3 to 4.6 (versions, \
         get and put, sloppy quorum, hinted handoff) and 5 (read repair)",
        "D. K. Gifford: Weighted Voting for Replicated Data, SOSP 1979 (R + W > N)",
        "P. S. Almeida, C. Baquero, R. Gonçalves, N. Preguiça, V. Fonte: Scalable and Accurate Causality Tracking for \
         Eventually Consistent Stores, DAIS 2014 (dots: two writes through one coordinator are told apart)",
        "Apache Cassandra documentation: Tombstones (grace period, deleted data that comes back)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Data on stable storage survives every crash. An operation succeeds if a quorum replies in time. Reads \
              are guaranteed to be fresh only if R + W > N and quorums are strict. If tombstones are garbage \
              collected, a delete must reach every replica within the grace period, and no older version may arrive \
              after that.",
    roles: &[
        ("replica", "one of the first N nodes in the object's preference list"),
        ("coordinator", "a replica that is carrying out an operation for a client"),
        ("client waits", "a node whose client has an operation in progress"),
        ("stand-in", "a fallback node that holds hinted versions for a replica that didn't reply"),
        ("other node", "doesn't store this object unless a replica fails to reply"),
    ],
    costs: &[
        (
            "messages per read or write, with the client at a replica",
            "2(N−1): one request and one reply for each of the other replicas",
        ),
        ("messages per read or write, with the client elsewhere", "2N, including the GET or PUT and its REPLY"),
        (
            "latency",
            "2 message delays if the client is at a replica, and 4 otherwise; a quorum of 1 cuts these to 0 and 2",
        ),
    ],
    pseudocode: &[
        line("", "Client's node"),
        line(label::FORWARD, "upon READ-REQUEST or WRITE-REQUEST(v), if this node isn't a replica:"),
        line(label::FORWARD, "    send GET or PUT(v, context) to the first replica"),
        line(label::NEXT_REPLICA, "    upon timeout:  retry at the next replica"),
        line(label::DELETE, "upon DELETE-REQUEST, after a read:  handle it as WRITE-REQUEST(tombstone)"),
        line(label::REPLY, "upon REPLY(X):  the operation completes; after a read, context := the merged clocks of X"),
        line(label::GIVE_UP, "upon FAILURE, or when every replica has been tried:  the operation fails"),
        line("", "Coordinator (the replica that receives the request)"),
        line(label::PUT, "upon PUT(v, context) from a client:  n := n + 1"),
        line(label::PUT, "    store := merge(store, {v with dot (self, n) and this context})"),
        line(label::WRITE, "    send WRITE(store) to the other replicas"),
        line(label::ACK, "    when W replicas have stored it, including self:  send REPLY to the client"),
        line(label::LEAVE, "    later, upon timeout:  leave the remaining replicas to hinted handoff and read repair"),
        line(label::GET, "upon GET from a client:  send READ to the other replicas"),
        line(label::VERSIONS, "    when R replicas have replied, including self:  send REPLY(merge of their versions)"),
        line(label::REPAIR, "    later, when all replicas have replied, or upon timeout:"),
        line(label::REPAIR, "        send WRITE(merge of all replies) to each stale replica"),
        line(
            label::STAND_IN,
            "when replicas time out, with sloppy quorums:  send the request to the next nodes in the preference list,",
        ),
        line(label::STAND_IN, "    each with a hint that names the intended replica"),
        line(label::FAIL, "when too few nodes reply in time:  send FAILURE to the client; nothing is rolled back"),
        line("", "Replica"),
        line(label::STORE, "upon WRITE(X) or HANDOFF(X):  store := merge(store, X); send ACK"),
        line(label::READ, "upon READ:  send VERSIONS(store)"),
        line(label::TOMBSTONE, "when store gets a new tombstone:  the grace period begins"),
        line(label::COLLECT, "when the grace period expires:  remove the tombstones from store"),
        line(label::RECOVER, "upon recovery:  restore store, n, and hints from stable storage"),
        line("", "Fallback node"),
        line(label::HINT, "upon WRITE(X) with hint h:  hints[h] := merge(hints[h], X); send ACK"),
        line(label::HANDOFF, "periodically, for each h:  send HANDOFF(hints[h]) to h"),
        line(label::DELETE_HINT, "upon ACK from h for a HANDOFF:  delete hints[h]"),
        line("", "merge(X, Y):  X ∪ Y, minus every version whose dot is in another version's context"),
    ],
    simplified: &[
        "There is one object, and its preference list is A, B, C, and so on. The paper derives the list from \
         consistent hashing.",
        "The paper compares vector clocks but doesn't say how a coordinator handles two writes with the same context. \
         Here, each version also has a unique identifier called a dot, as in Almeida et al., and every write carries \
         all of its siblings.",
        "In each operation, Orrery's coordinator has to find out again which replicas are unresponsive. In the paper, \
         the coordinator remembers those replicas for a while and goes straight to the fallback nodes.",
        "Only replicas act as coordinators. A PUT creates two versions if it is duplicated or retried at a second \
         replica.",
        "There is no anti-entropy, so a replica that misses a write catches up only through hinted handoff or read \
         repair.",
        "Vector clocks are never truncated.",
        "The paper has no delete operation. Here, a delete writes a tombstone (×) that replaces the versions its \
         client has read. A tombstone is repaired like any other version, but a read doesn't return it as a value. In \
         Cassandra, timestamps determine what a tombstone replaces.",
        "A replica restarts the grace period whenever it stores a new tombstone or recovers. Cassandra measures the \
         period (ten days by default) from the delete and drops the tombstone in a later compaction.",
    ],
    parameters: &[
        Parameter::new("replicas", "N: number of nodes that store the object", 3, 1..=12),
        Parameter::new("read-quorum", "R: number of replies that a read needs", 2, 1..=12),
        Parameter::new("write-quorum", "W: number of nodes that must store a write", 2, 1..=12),
        Parameter::new(
            "sloppy",
            "1: fallback nodes replace unresponsive replicas; 0: only replicas count toward a quorum",
            0,
            0..=1,
        ),
        Parameter::new("timeout", "how long a coordinator waits for replies, in ms", 50, 1..=100_000),
        Parameter::new(
            "handoff",
            "interval between a fallback node's attempts to hand off its hints, in ms",
            100,
            1..=100_000,
        ),
        Parameter::new("grace", "how long a replica keeps a tombstone, in ms; 0 means forever", 0, 0..=100_000),
    ],
    variants: &[
        Variant {
            id: "compare-clocks",
            rule: "A version replaces another only if the writer had read the older one, meaning that the new \
                   version's context contains the older version's dot.",
            instead: "A version replaces another whenever its vector clock is greater.",
            breaks: "no write is lost",
        },
        Variant {
            id: "new-version-alone",
            rule: "A write carries the new version together with all of its siblings.",
            instead: "A write carries only the new version.",
            breaks: "no write is lost",
        },
        Variant {
            id: "forget-hint",
            rule: "A fallback node keeps a hint until the replica acknowledges it.",
            instead: "A fallback node deletes a hint right after sending it.",
            breaks: "replicas converge",
        },
        Variant {
            id: "no-tombstone",
            rule: "A delete leaves a tombstone in place of the value.",
            instead: "A delete removes the value without leaving a tombstone.",
            breaks: "deleted stays deleted",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 12 },
};
