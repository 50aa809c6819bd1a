//! What Dijkstra and Scholten's detection of termination assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "dijkstra-scholten",
    name: "Dijkstra–Scholten termination detection",
    purpose: "Lets the process that began a computation know when all of it is over, messages on their way included.",
    sources: &[
        "E. W. Dijkstra, C. S. Scholten: Termination Detection for Diffusing Computations, Information Processing Letters \
         11(1), 1980",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "One process begins the computation, here A. The others begin to work only when a message reaches them.",
    roles: &[
        ("idle", "does not take part"),
        ("working", "has a task"),
        ("waiting", "has no task, but messages of its own without a signal"),
        ("announcing", "the root, which knows that all is over"),
    ],
    costs: &[
        ("messages", "one SIGNAL for each message of the computation"),
        ("from the end to its announcement", "as many message delays as the tree is deep then"),
    ],
    pseudocode: &[
        line(label::BEGIN, "A, upon BEGIN:  engaged := true; work"),
        line(label::WORK, "while at work:  send TASK to others; D := D + 1 for each"),
        line(label::ENGAGE, "upon TASK from q, not engaged:  engaged := true; parent := q; work"),
        line(label::SIGNAL, "upon TASK from q, engaged:  send SIGNAL to q; work"),
        line(label::COUNT, "upon SIGNAL:  D := D − 1"),
        line(
            label::LEAVE,
            "when engaged, without work and D = 0, with a parent:  engaged := false; send SIGNAL to parent",
        ),
        line(label::ANNOUNCE, "when engaged, without work and D = 0, at A:  engaged := false; announce the end"),
    ],
    simplified: &[
        "The computation does nothing but spread: a task of size n takes some time and leads to tasks of n − 1 in all, which go \
         to the next processes.",
    ],
    parameters: &[
        Parameter::new("work", "how long a task takes, in ms", 30, 1..=10_000),
        Parameter::new("spread", "to how many others a process passes on what is left of a task", 2, 1..=5),
    ],
    variants: &[
        Variant {
            id: "signal-at-once",
            rule: "The message that made a process take part gets its signal only when the process leaves.",
            instead: "Every message gets its signal at once.",
            breaks: "the end is the end",
        },
        Variant {
            id: "ignore-deficit",
            rule: "The root waits for a signal for each of its messages.",
            instead: "The root announces the end as soon as it has no work itself.",
            breaks: "the end is the end",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 10 },
};
