//! What Plumtree assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "plumtree",
    name: "Plumtree: epidemic broadcast trees",
    purpose: "Broadcasts efficiently along a spanning tree and uses gossip to repair the tree when it breaks.",
    sources: &["J. Leitão, J. Pereira, L. Rodrigues: Epidemic Broadcast Trees, SRDS 2007, algorithms 1 to 3"],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "The correct processes remain connected to one another. Each process knows only its neighbors.",
    roles: &[("member", "broadcasts, delivers, and forwards messages")],
    costs: &[
        (
            "GOSSIP messages for the first broadcast, with N processes and E links",
            "2E − (N−1), plus 2E − 2(N−1) PRUNE messages",
        ),
        ("GOSSIP messages for each later broadcast", "N−1"),
        ("IHAVE messages for each later broadcast", "2(E − (N−1))"),
    ],
    pseudocode: &[
        line(label::START, "upon start:  eager := neighbors; lazy := ∅"),
        line(label::BROADCAST, "upon BROADCAST m:  deliver m; send GOSSIP(m, 1) to eager, IHAVE(m, 1) to lazy"),
        line(label::RECEIVE, "upon the first GOSSIP(m, r) from q:  move q to eager; deliver m"),
        line(label::RECEIVE, "    send GOSSIP(m, r + 1) to eager ∖ {q}, IHAVE(m, r + 1) to lazy ∖ {q}"),
        line(label::PRUNE, "upon a duplicate GOSSIP(m, r) from q:  move q to lazy; send PRUNE to q"),
        line(label::PRUNED, "upon PRUNE from q:  move q to lazy"),
        line(label::HEAR_OF, "upon IHAVE(m, r) from q, m unknown:  record q; start a timer for m"),
        line(label::GRAFT, "when m's timer expires:  q := first announcer; move q to eager; send GRAFT(m) to q"),
        line(label::GRAFT, "    until m arrives:  wait for half the timeout, then repeat with the next announcer"),
        line(label::GRAFTED, "upon GRAFT(m) from q:  move q to eager; send GOSSIP(m) to q"),
        line(label::SHORTEN, "upon the first GOSSIP(m, r) from q, after IHAVE(m, s) from p, r − s ≥ threshold:"),
        line(label::SHORTEN, "    move p to eager and q to lazy; send GRAFT to p, PRUNE to q"),
    ],
    simplified: &[
        "In the paper, a membership protocol called HyParView supplies the neighbors and reports crashes. In Orrery, \
         the network's links define the neighbors, and a crashed neighbor is never removed.",
        "Every IHAVE is sent immediately. The paper allows IHAVE messages to be delayed and batched.",
    ],
    parameters: &[
        Parameter::new(
            "patience",
            "how long to wait for an announced message before sending GRAFT, in ms",
            60,
            2..=10_000,
        ),
        Parameter::new(
            "threshold",
            "number of hops that a new path must save to replace the current one (0: never switch)",
            0,
            0..=10,
        ),
    ],
    variants: &[
        Variant {
            id: "no-announcements",
            rule: "A process announces each message to its lazy neighbors with IHAVE.",
            instead: "A process never sends IHAVE.",
            breaks: "everybody delivers",
        },
        Variant {
            id: "ask-once",
            rule: "If a GRAFT gets no reply, the process tries the next neighbor that sent IHAVE.",
            instead: "A process sends GRAFT only to the first neighbor that sent IHAVE.",
            breaks: "everybody delivers",
        },
    ],
    processes: ProcessRange { min: 2, default: 6, max: 12 },
};
