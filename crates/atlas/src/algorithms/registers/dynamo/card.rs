//! What Dynamo's object assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "dynamo-quorum",
    name: "Dynamo",
    purpose: "Keeps an object on N replicas without a leader: any W take a write and any R answer a read.",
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
    assumes: "What is on stable storage survives every crash. An operation succeeds if as many nodes as its quorum needs \
              answer in time. Reads are fresh only if R + W > N and the quorum is strict. Where tombstones are \
              collected, a delete must reach every replica within the grace period, and no older version may come later.",
    roles: &[
        ("replica", "one of the first N nodes of the object's preference list"),
        ("coordinator", "a replica that carries out an operation for a client"),
        ("client waits", "the node of a client whose operation has not ended"),
        ("stand-in", "keeps versions for a replica that did not answer"),
        ("other node", "has nothing to do with this object, unless a replica is silent"),
    ],
    costs: &[
        (
            "messages for a read or a write, client at a replica",
            "2(N−1): a question to each of the others, and an answer",
        ),
        ("messages for a read or a write, client elsewhere", "2N: GET or PUT and its REPLY besides"),
        (
            "how long that takes",
            "2 message delays; 4 from elsewhere; with a quorum of 1 no delay, and 2 from elsewhere",
        ),
    ],
    pseudocode: &[
        line("", "Node of a client"),
        line(label::FORWARD, "upon READ-REQUEST or WRITE-REQUEST(v), self no replica:"),
        line(label::FORWARD, "    send GET or PUT(v, context) to the first replica"),
        line(label::NEXT_REPLICA, "    no reply in time:  send it to the next replica instead"),
        line(label::DELETE, "upon DELETE-REQUEST, after a read:  as WRITE-REQUEST(tombstone)"),
        line(label::REPLY, "upon REPLY(X):  the operation ends; after a read, context := the clocks of X, joined"),
        line(label::GIVE_UP, "upon FAILURE, or when no replica is left:  the operation has failed"),
        line("", "Coordinator: a replica that is asked"),
        line(label::PUT, "upon PUT(v, context) from a client:  n := n + 1"),
        line(label::PUT, "    store := merge(store, {v with dot (self, n) and this context})"),
        line(label::WRITE, "    send WRITE(store) to the other replicas"),
        line(label::ACK, "    when W have stored it, self included:  send REPLY to the client"),
        line(label::LEAVE, "    later, when the time is up:  who has not stored it is left to hints and reads"),
        line(label::GET, "upon GET from a client:  send READ to the other replicas"),
        line(label::VERSIONS, "    when R have answered, self included:  send REPLY(merge of their versions)"),
        line(label::REPAIR, "    later, when all have answered or the time is up:"),
        line(label::REPAIR, "        send WRITE(merge of all) to each replica whose answer was less"),
        line(label::STAND_IN, "some replicas silent, sloppy quorum:  ask the next nodes of the list instead,"),
        line(label::STAND_IN, "    each with a hint: the name of the replica that it stands in for"),
        line(label::FAIL, "too few answers in time:  send FAILURE to the client; nothing is undone"),
        line("", "Replica"),
        line(label::STORE, "upon WRITE(X) or HANDOFF(X):  store := merge(store, X); send ACK"),
        line(label::READ, "upon READ:  send VERSIONS(store)"),
        line(label::TOMBSTONE, "when store gets a new tombstone:  the grace period begins"),
        line(label::COLLECT, "when the grace period is over:  remove the tombstones from store"),
        line(label::RECOVER, "upon recovery:  store, n and hints are as stored"),
        line("", "Stand-in"),
        line(label::HINT, "upon WRITE(X) with hint h:  hints[h] := merge(hints[h], X); send ACK"),
        line(label::HANDOFF, "periodically, for each h:  send HANDOFF(hints[h]) to h"),
        line(label::DELETE_HINT, "upon ACK of a HANDOFF from h:  delete hints[h]"),
        line("", "merge(X, Y):  X ∪ Y without each x whose dot is in the context of another"),
    ],
    simplified: &[
        "There is one object, and its preference list is A, B, C … The paper finds the list by consistent hashing.",
        "The paper compares vector clocks and does not say what a coordinator makes of two writes with one context. Here \
         each version also has a dot, as in the work of 2014, and replicas send all siblings with a write.",
        "A node learns at each operation anew who is silent. In the paper it remembers that for a while, and goes to \
         stand-ins at once.",
        "Only replicas coordinate. A PUT that arrives twice, or is sent to a second replica, makes two versions.",
        "There is no anti-entropy: what neither a hint nor a read brings to a replica, it does not get.",
        "Clocks are not cut short when they grow long.",
        "The paper has no delete. Here it writes a tombstone (×), which replaces what its client had read, is repaired like \
         any version, and is no value for a reader. In Cassandra timestamps decide what a tombstone replaces.",
        "A replica counts the grace period from its latest tombstone or recovery. Cassandra counts it from the delete, ten \
         days by default, and drops the tombstone at a compaction after that.",
    ],
    parameters: &[
        Parameter::new("replicas", "N: how many nodes keep the object", 3, 1..=12),
        Parameter::new("read-quorum", "R: how many answers a read needs", 2, 1..=12),
        Parameter::new("write-quorum", "W: how many nodes must have stored a write", 2, 1..=12),
        Parameter::new("sloppy", "1: the next nodes stand in for silent replicas; 0: only replicas count", 0, 0..=1),
        Parameter::new("timeout", "how long a coordinator waits for answers, in ms", 50, 1..=100_000),
        Parameter::new("handoff", "how often a stand-in tries to hand off its hints, in ms", 100, 1..=100_000),
        Parameter::new("grace", "how long a replica keeps a tombstone, in ms; 0: for ever", 0, 0..=100_000),
    ],
    variants: &[
        Variant {
            id: "compare-clocks",
            rule: "A version replaces another one if its writer had read it: the other one's dot is in its context.",
            instead: "A version replaces another one if its vector clock is greater.",
            breaks: "no write is lost",
        },
        Variant {
            id: "new-version-alone",
            rule: "A write sends all siblings of the new version along.",
            instead: "A write sends the new version alone.",
            breaks: "no write is lost",
        },
        Variant {
            id: "forget-hint",
            rule: "A stand-in keeps a hint until the replica has acknowledged it.",
            instead: "A stand-in deletes a hint as soon as it has sent it.",
            breaks: "replicas converge",
        },
        Variant {
            id: "no-tombstone",
            rule: "A delete leaves a tombstone in place of the value.",
            instead: "A delete removes the value and leaves nothing.",
            breaks: "deleted stays deleted",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 12 },
};
