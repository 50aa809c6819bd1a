//! What FloodSet assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "floodset",
    name: "FloodSet",
    purpose: "Lets processes agree on a value in a fixed number of rounds, although some of them crash.",
    sources: &[
        "N. A. Lynch: Distributed Algorithms, 1996, section 6.2",
        "D. Dolev, H. R. Strong: Authenticated Algorithms for Byzantine Agreement, SIAM Journal on Computing 12(4), 1983 (why \
         f + 1 rounds are needed)",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "At most f processes crash, and f is known. A round is longer than any message takes.",
    roles: &[
        ("undecided", "collects values"),
        ("decided", "has decided, and is done"),
        ("gone", "has crashed and come back, and takes no part any more"),
    ],
    costs: &[("messages", "(f+1) · N(N−1)"), ("until all have decided", "f+1 rounds")],
    pseudocode: &[
        line(label::START, "upon start:  W := {own value}"),
        line(label::TELL, "in rounds 1 to f + 1:  send W to all others"),
        line(label::HEAR, "upon W' in the same round:  W := W ∪ W'"),
        line(label::DECIDE, "after round f + 1:  decide the least value of W"),
    ],
    simplified: &[
        "Lynch decides the only value in W, or a fixed one if there are more. The least value is a choice that all can make too.",
        "In Lynch's model all processes begin a round at the same time. Here each has a timer, and the clocks agree.",
        "There is a cheaper form, in which a process sends W only when it has changed.",
    ],
    parameters: &[
        Parameter::new("failures", "f, how many crashes are borne", 1, 0..=4),
        Parameter::new("round", "how long a round lasts, in ms", 20, 1..=10_000),
        Parameter::new("inputs", "0: each process has a value of its own; 1: A has 1, and all others have 2", 0, 0..=1),
    ],
    variants: &[
        Variant {
            id: "one-round-less",
            rule: "Everybody decides after f + 1 rounds.",
            instead: "Everybody decides after f rounds.",
            breaks: "agreement",
        },
        Variant {
            id: "stop-when-unchanged",
            rule: "Everybody takes part in all rounds.",
            instead: "A process decides as soon as a round has brought it nothing new.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 10 },
};
