//! What Chandra and Toueg's consensus assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chandra-toueg",
    name: "Chandra–Toueg consensus",
    purpose: "Lets processes agree on one value despite crashes, using a failure detector that can make mistakes.",
    sources: &[
        "T. D. Chandra, S. Toueg: Unreliable Failure Detectors for Reliable Distributed Systems, Journal of the ACM 43(2), \
         1996, figures 4 and 6",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "A majority of the processes stay up. Agreement holds no matter how often the failure \
              detector is wrong. Termination requires that the detector eventually stop suspecting some correct \
              process.",
    roles: &[
        ("collecting", "is the coordinator and is waiting for estimates from a majority"),
        ("waiting", "is waiting for the coordinator’s proposal"),
        ("agreed", "has adopted a proposal and is waiting for the decision"),
        ("decided", "has decided"),
    ],
    costs: &[
        (
            "messages for a decision in round 1",
            "3(N−1) + N(N−1): ESTIMATE, PROPOSE, and REPLY, and then DECIDE from every process to every other",
        ),
        ("time until the first decision", "3 message delays"),
        ("time until every process has decided", "4 message delays"),
        ("extra time for each crashed coordinator", "that round’s timeout"),
    ],
    pseudocode: &[
        line(label::ESTIMATE, "in round r:  send ESTIMATE(r, x, ts) to the coordinator of r"),
        line(label::ESTIMATE, "upon a message from a later round:  skip to that round, then handle the message"),
        line(label::COLLECT, "upon ESTIMATE(r, x, ts), at the coordinator:  record it"),
        line(
            label::PROPOSE,
            "with estimates from a majority:  x := the estimate with the highest ts; ts := r; send PROPOSE(r, x) to \
             all",
        ),
        line(label::TAKE, "upon PROPOSE(r, v):  x := v; ts := r; send REPLY(r, yes)"),
        line(label::SUSPECT, "upon timeout while waiting for PROPOSE:  send REPLY(r, no); go to round r + 1"),
        line(label::COUNT, "upon REPLY(r, …), at the coordinator:  count it"),
        line(label::GIVE_UP, "when a majority has replied, and some reply is no:  go to round r + 1"),
        line(label::DECIDE, "when a majority has replied, and every reply is yes, or upon the first DECIDE(v):"),
        line(label::DECIDE, "    decide v; send DECIDE(v) to all; stop"),
        line(label::GO_ON, "upon timeout while waiting for DECIDE:  go to round r + 1"),
    ],
    simplified: &[
        "The failure detector suspects the coordinator after a timeout, which grows with each round. The paper \
         allows any detector of class ◇S.",
        "In the paper, a process moves to the next round as soon as it has replied. In Orrery, a process first waits \
         for the decision, which saves messages.",
        "A process that receives a message from a later round skips to that round. In the paper, a process goes \
         through every round in order.",
        "A coordinator can also time out and abandon its round. In the paper, the coordinator can safely keep \
         waiting for a majority because no process skips a round.",
        "A process decides and then broadcasts DECIDE, whereas the paper’s reliable broadcast sends the message before \
         delivering it. Agreement holds either way because a majority has adopted the value.",
        "Process A coordinates round 1. In the paper, the second process coordinates that round.",
        "Each process has a different input. A starts with 1, B starts with 2, and so on.",
    ],
    parameters: &[Parameter::new(
        "patience",
        "the timeout in round 1, in ms; round r’s timeout is r times as long, and the coordinator waits twice as long \
         as the other processes",
        60,
        1..=10_000,
    )],
    variants: &[
        Variant {
            id: "own-estimate",
            rule: "The coordinator proposes the estimate that was adopted in the highest round.",
            instead: "The coordinator proposes its own value.",
            breaks: "agreement",
        },
        Variant {
            id: "half",
            rule: "The coordinator waits for a majority of the processes.",
            instead: "The coordinator waits for only half of the processes, rounded down.",
            breaks: "agreement",
        },
        Variant {
            id: "no-suspicion",
            rule: "A process that times out suspects the coordinator and moves to the next round.",
            instead: "Every process waits for the coordinator indefinitely.",
            breaks: "everybody decides",
        },
    ],
    processes: ProcessRange { min: 3, default: 3, max: 11 },
};
