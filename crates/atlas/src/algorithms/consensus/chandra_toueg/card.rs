//! What Chandra and Toueg's consensus assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chandra-toueg",
    name: "Chandra–Toueg consensus",
    purpose: "Lets processes agree on one value, although some may crash and nobody knows for certain which.",
    sources: &[
        "T. D. Chandra, S. Toueg: Unreliable Failure Detectors for Reliable Distributed Systems, Journal of the ACM 43(2), \
         1996, figures 4 and 6",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "More than half of all processes stay up. Suspicions may be wrong as often as they like, for agreement; for a \
              decision, some day one coordinator is no longer suspected.",
    roles: &[
        ("collecting", "is the coordinator, and waits for what a majority holds"),
        ("waiting", "waits for the coordinator's proposal"),
        ("agreed", "has taken a proposal, and waits for the decision"),
        ("decided", "has decided"),
    ],
    costs: &[
        (
            "messages until all have decided, in round 1",
            "3(N−1) + N(N−1): ESTIMATE, PROPOSE and REPLY, and DECIDE from all to all",
        ),
        ("from the start to the first decision", "3 message delays"),
        ("and until all have decided", "4 message delays"),
        ("for each coordinator that has crashed", "the patience of that round"),
    ],
    pseudocode: &[
        line(label::ESTIMATE, "in round r:  send ESTIMATE(r, x, ts) to the coordinator of r"),
        line(label::ESTIMATE, "upon a message of a later round:  go to that round first"),
        line(label::COLLECT, "upon ESTIMATE(r, x, ts), at the coordinator:  keep it"),
        line(
            label::PROPOSE,
            "when a majority has sent one:  x := the x with the greatest ts; ts := r; send PROPOSE(r, x) to all",
        ),
        line(label::TAKE, "upon PROPOSE(r, v):  x := v; ts := r; send REPLY(r, yes)"),
        line(label::SUSPECT, "when there is no PROPOSE for too long:  send REPLY(r, no); go to round r + 1"),
        line(label::COUNT, "upon REPLY(r, …), at the coordinator:  count it"),
        line(label::GIVE_UP, "when a majority has replied, and one said no:  go to round r + 1"),
        line(label::DECIDE, "when a majority has replied, and all said yes, or upon the first DECIDE(v):"),
        line(label::DECIDE, "    decide v; send DECIDE(v) to all; stop"),
        line(label::GO_ON, "when there is no DECIDE for too long:  go to round r + 1"),
    ],
    simplified: &[
        "The failure detector is a timeout for the coordinator, which grows from round to round. The paper takes any detector of \
         the class ◇S.",
        "In the paper, whoever has replied goes to the next round at once. Here it waits for the decision first, which saves \
         messages.",
        "Whoever gets a message of a later round goes there. In the paper it takes part in all rounds before.",
        "A coordinator gives up its round after a time too. In the paper it waits for a majority, since nobody skips a round.",
        "A process decides and then sends DECIDE to all. The paper's reliable broadcast sends first; agreement holds either \
         way, since a majority has taken the value.",
        "A coordinates round 1. In the paper the second process does.",
        "Each process begins with a value of its own: A with 1, B with 2, and so on.",
    ],
    parameters: &[Parameter::new(
        "patience",
        "how long a process waits in round 1, in ms; in round r it waits r times as long, and the coordinator twice that",
        60,
        1..=10_000,
    )],
    variants: &[
        Variant {
            id: "own-estimate",
            rule: "The coordinator proposes the value that was taken in the latest round.",
            instead: "The coordinator proposes its own value.",
            breaks: "agreement",
        },
        Variant {
            id: "half",
            rule: "A coordinator waits for more than half of all.",
            instead: "A coordinator waits for half of them, rounded down.",
            breaks: "agreement",
        },
        Variant {
            id: "no-suspicion",
            rule: "Whoever has waited too long goes on to the next coordinator.",
            instead: "Everybody waits for the coordinator, however long it takes.",
            breaks: "everybody decides",
        },
    ],
    processes: ProcessRange { min: 3, default: 3, max: 11 },
};
