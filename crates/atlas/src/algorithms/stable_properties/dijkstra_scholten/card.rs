//! What Dijkstra and Scholten's detection of termination assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "dijkstra-scholten",
    name: "Dijkstra–Scholten termination detection",
    purpose: "Lets the process that started a computation detect that all processes are passive and no messages are \
              in flight.",
    sources: &[
        "E. W. Dijkstra, C. S. Scholten: Termination Detection for Diffusing Computations, Information Processing Letters \
         11(1), 1980",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "A single process, A, starts the computation. Any other process becomes active only when it receives a \
              message.",
    roles: &[
        ("idle", "is passive and isn't in the tree"),
        ("working", "is active, running a task"),
        ("waiting", "is passive, but some of its messages haven't been acknowledged with a SIGNAL"),
        ("announcing", "the root, after it has detected termination"),
    ],
    costs: &[
        ("messages", "one SIGNAL for each message that the computation sends"),
        (
            "time from termination to its announcement",
            "one message delay per level of the tree that remains at termination",
        ),
    ],
    pseudocode: &[
        line(label::BEGIN, "A, upon BEGIN:  engaged := true; become active"),
        line(label::WORK, "while active:  send TASK to other processes; D := D + 1 for each TASK"),
        line(label::ENGAGE, "upon TASK from q, not engaged:  engaged := true; parent := q; become active"),
        line(label::SIGNAL, "upon TASK from q, engaged:  send SIGNAL to q; become active"),
        line(label::COUNT, "upon SIGNAL:  D := D − 1"),
        line(label::LEAVE, "when engaged, passive, and D = 0, except at A:  engaged := false; send SIGNAL to parent"),
        line(label::ANNOUNCE, "when engaged, passive, and D = 0, at A:  engaged := false; announce termination"),
    ],
    simplified: &[
        "The example computation does nothing except hand out tasks. A task of size n runs for a while and then sends \
         new tasks to the next few processes in alphabetical order, wrapping around. The sizes of the new tasks add up \
         to n − 1.",
    ],
    parameters: &[
        Parameter::new("work", "how long each task takes, in ms", 30, 1..=10_000),
        Parameter::new(
            "spread",
            "maximum number of new tasks that a finished task creates, each at a different process",
            2,
            1..=5,
        ),
    ],
    variants: &[
        Variant {
            id: "signal-at-once",
            rule: "A process signals its parent only when it leaves the tree.",
            instead: "A process acknowledges every message immediately with a SIGNAL.",
            breaks: "the end is the end",
        },
        Variant {
            id: "ignore-deficit",
            rule: "The root waits until every message that it sent has been acknowledged with a SIGNAL.",
            instead: "The root announces termination as soon as it becomes passive.",
            breaks: "the end is the end",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 10 },
};
