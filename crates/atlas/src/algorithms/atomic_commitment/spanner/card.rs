//! What Spanner's commit wait assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "spanner-commit-wait",
    name: "Spanner's commit wait",
    purpose: "Gives transactions timestamps that match their real-time order, even though the shards' clocks differ \
              slightly.",
    sources: &["J. C. Corbett et al.: Spanner: Google's Globally-Distributed Database, OSDI 2012, sections 3 and 4"],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "No clock is ever off by more than ε. Each shard is replicated, so it never fails.",
    roles: &[
        ("shard", "stores one variable, which is currently unlocked"),
        ("locked", "a shard whose variable is locked by a transaction"),
        ("client", "has no transaction in progress"),
        ("asking", "a client that is waiting for a reply"),
    ],
    costs: &[
        ("messages for a write to one shard", "2"),
        ("messages for a write to both shards", "5: WRITE, PREPARE, PREPARED, COMMIT, DONE"),
        (
            "commit wait",
            "lasts until 2ε after the request arrives, so there is no extra wait if preparing takes that long",
        ),
        ("messages per read", "4, with no locks"),
    ],
    pseudocode: &[
        line(label::WRITE, "client, upon WRITE:  send WRITE to the variable's shard, or to x's shard if writing both"),
        line(label::LOCK, "shard, upon WRITE or PREPARE:  acquire the lock when it is free"),
        line(label::LOCK, "    x's shard, if writing both:  send PREPARE to y's shard"),
        line(label::PREPARE, "    y's shard, if writing both:  last := last + 1; send PREPARED(last) to x's shard"),
        line(label::CHOOSE, "when the lock is held and, if writing both, PREPARED(p) has arrived:"),
        line(label::CHOOSE, "    s := max(TT.now().latest when the request arrived, p if any, last + 1);  last := s"),
        line(label::COMMIT, "when TT.now().earliest > s:  write (value, s); unlock; send DONE(s) to the client"),
        line(label::COMMIT, "    if writing both:  send COMMIT(s) to y's shard"),
        line(label::APPLY, "upon COMMIT(s):  write (value, s); unlock"),
        line(label::READ, "client, upon READ:  s := TT.now().latest; send READ(s) to both shards"),
        line(label::PROMISE, "shard, upon READ(s):  last := max(last, s), so that later writes get timestamps above s"),
        line(label::ANSWER, "    when no pending transaction can commit at or before s:  send VALUE(value at s)"),
        line(label::END, "client, upon all replies:  the transaction completes"),
    ],
    simplified: &[
        "In Spanner, each shard is a Paxos group of replicas. Here, a shard is a single process that never fails.",
        "In Spanner, the client sends its writes directly to every shard. Here, the shard that stores x forwards the \
         writes.",
        "There are two shards, with one variable each. Transactions write without reading first.",
        "The clock uncertainty is always ε. In Spanner, the uncertainty grows until the clock is resynchronized with \
         GPS or atomic clocks.",
    ],
    parameters: &[Parameter::new("epsilon", "ε, the maximum clock error, in ms", 7, 0..=1_000)],
    variants: &[
        Variant {
            id: "no-wait",
            rule: "A shard reports a commit only after its timestamp is guaranteed to be in the past.",
            instead: "A shard reports a commit immediately.",
            breaks: "external consistency",
        },
        Variant {
            id: "earliest",
            rule: "The commit timestamp must be at least the upper bound of the TrueTime interval at the time the \
                   request arrives.",
            instead: "The commit timestamp is based on the lower bound of the TrueTime interval instead.",
            breaks: "external consistency",
        },
        Variant {
            id: "no-promise",
            rule: "After receiving a read at some timestamp, a shard gives every later write a higher timestamp.",
            instead: "A shard delays the read until it has committed a write with a higher timestamp.",
            breaks: "every transaction ends",
        },
        Variant {
            id: "answer-at-once",
            rule: "A read waits for any prepared transaction that might commit at or before the read's timestamp.",
            instead: "A shard answers every read immediately.",
            breaks: "the past stays as it is",
        },
    ],
    processes: ProcessRange { min: 3, default: 4, max: 6 },
};
