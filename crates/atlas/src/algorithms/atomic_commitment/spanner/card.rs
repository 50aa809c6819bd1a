//! What Spanner's commit wait assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "spanner-commit-wait",
    name: "Spanner's commit wait",
    purpose: "Gives transactions timestamps in the order in which they happened, at shards whose clocks differ a little.",
    sources: &["J. C. Corbett et al.: Spanner: Google's Globally-Distributed Database, OSDI 2012, sections 3 and 4"],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "No clock is ever wrong by more than ε. A shard does not fail, because it is replicated.",
    roles: &[
        ("shard", "has a variable, and nobody writes it just now"),
        ("locked", "a shard at which a transaction writes"),
        ("client", "wants nothing just now"),
        ("asking", "a client that waits for an answer"),
    ],
    costs: &[
        ("messages for a write at one shard", "2"),
        ("messages for a write at both", "5: WRITE, PREPARE, PREPARED, COMMIT, DONE"),
        ("commit wait", "2ε after the request came, and none if the preparation took as long"),
        ("messages for a read", "4, and no locks"),
    ],
    pseudocode: &[
        line(label::WRITE, "client, upon WRITE:  send WRITE to the shard, or to that of x if both are written"),
        line(label::LOCK, "shard, upon WRITE or PREPARE:  when nobody else writes here, lock"),
        line(label::PREPARE, "    the shard of y, for both:  last := last + 1; send PREPARED(last) to that of x"),
        line(label::CHOOSE, "when locked, and prepared if both are written:"),
        line(label::CHOOSE, "    s := greatest of: latest time when the request came, PREPARED, last + 1;  last := s"),
        line(
            label::COMMIT,
            "when s is certainly past:  write (value, s); send DONE(s) to the client, COMMIT(s) to the other shard",
        ),
        line(label::APPLY, "upon COMMIT(s):  write (value, s); unlock"),
        line(label::READ, "client, upon READ:  s := latest time that it can be now; send READ(s) to both shards"),
        line(
            label::PROMISE,
            "shard, upon READ(s):  last := max(last, s), so that nothing later gets a timestamp up to s",
        ),
        line(label::ANSWER, "    when no transaction that is under way can get one either:  send VALUE(value at s)"),
        line(label::END, "client, upon all answers:  the transaction is over"),
    ],
    simplified: &[
        "Each shard is a group of replicas that agree by Paxos. Here it is one process that does not fail.",
        "In Spanner the client itself sends its writes to all shards. Here the shard of x passes them on.",
        "There are two shards with one variable each. Transactions write without reading first.",
        "The interval is always as wide as ε says. In Spanner it grows until a clock is set again, by GPS or atomic clocks.",
    ],
    parameters: &[Parameter::new("epsilon", "ε, by how much a clock is wrong at most, in ms", 7, 0..=1_000)],
    variants: &[
        Variant {
            id: "no-wait",
            rule: "A client hears of a commit when its timestamp is certainly past.",
            instead: "It hears of it at once.",
            breaks: "external consistency",
        },
        Variant {
            id: "earliest",
            rule: "A timestamp is not less than the latest time that it could be when the request came.",
            instead: "It is not less than the earliest one.",
            breaks: "external consistency",
        },
        Variant {
            id: "no-promise",
            rule: "A shard that is asked to read at a time gives out no earlier timestamp afterwards.",
            instead: "It answers when it has written something later than that.",
            breaks: "every transaction ends",
        },
        Variant {
            id: "answer-at-once",
            rule: "A shard answers a read when it knows the time of the transaction that it has prepared.",
            instead: "It answers at once.",
            breaks: "the past stays as it is",
        },
    ],
    processes: ProcessRange { min: 3, default: 4, max: 6 },
};
