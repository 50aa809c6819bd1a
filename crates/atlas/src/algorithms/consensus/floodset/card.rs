//! What FloodSet assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "floodset",
    name: "FloodSet",
    purpose: "Lets processes in a synchronous system agree on a value in a fixed number of rounds, even if \
              some of them crash.",
    sources: &[
        "N. A. Lynch: Distributed Algorithms, 1996, section 6.2",
        "D. Dolev, H. R. Strong: Authenticated Algorithms for Byzantine Agreement, SIAM Journal on Computing 12(4), 1983 (why \
         f + 1 rounds are needed)",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "At most f processes crash, and f is known. Every message arrives within its round.",
    roles: &[
        ("undecided", "is collecting values"),
        ("decided", "has decided and stopped"),
        ("gone", "has crashed and restarted, and no longer participates"),
    ],
    costs: &[("messages", "(f+1) · N(N−1)"), ("time until every process has decided", "f+1 rounds")],
    pseudocode: &[
        line(label::START, "upon start:  W := {own value}"),
        line(label::TELL, "in rounds 1 to f + 1:  send W to all others"),
        line(label::HEAR, "upon receiving W' in the current round:  W := W ∪ W'"),
        line(label::DECIDE, "after round f + 1:  decide the smallest value in W"),
    ],
    simplified: &[
        "In Lynch’s version, a process decides the only value in W, or a default value if there are several. Orrery \
         uses the smallest value, which works just as well.",
        "In Lynch’s model, the processes move in lockstep. In Orrery, each process has its own timer, and the \
         clocks are synchronized.",
        "All processes have to begin round 1 together, so they start over on a fixed schedule, if at all. An input \
         that you enter waits for the next round 1.",
        "Orrery checks agreement and validity in every repetition, but termination only in the first one.",
        "An optimized version saves messages by sending W only when the set has changed.",
    ],
    parameters: &[
        Parameter::new("failures", "f, the number of crashes to tolerate", 1, 0..=4),
        Parameter::new("round", "the length of a round, in ms", 20, 1..=10_000),
        Parameter::new(
            "inputs",
            "the processes’ inputs (0: all different; 1: A has input 1, and the others have input 2)",
            0,
            0..=1,
        ),
        Parameter::new(
            "repeat",
            "how long the processes wait after the last round before they start over, in ms; 0 means never",
            0,
            0..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "one-round-less",
            rule: "Every process decides after f + 1 rounds.",
            instead: "Every process decides after f rounds.",
            breaks: "agreement",
        },
        Variant {
            id: "stop-when-unchanged",
            rule: "Every process takes part in every round.",
            instead: "A process decides after the first round in which it learns no new value.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 10 },
};
