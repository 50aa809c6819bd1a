//! What Plumtree assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "plumtree",
    name: "Plumtree: epidemic broadcast trees",
    purpose: "Broadcasts over a tree, as cheaply as can be, and falls back on gossip where the tree is broken.",
    sources: &["J. Leitão, J. Pereira, L. Rodrigues: Epidemic Broadcast Trees, SRDS 2007, algorithms 1 to 3"],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "The processes that are up stay connected by links. Each knows its neighbours and nobody else.",
    roles: &[("member", "broadcasts, delivers, and passes messages on")],
    costs: &[
        ("GOSSIP for the first message, with N processes and E links", "2E − (N−1), and 2E − 2(N−1) PRUNE"),
        ("GOSSIP for each later message", "N−1"),
        ("IHAVE for each later message", "2(E − (N−1))"),
    ],
    pseudocode: &[
        line(label::START, "upon start:  eager := neighbours; lazy := ∅"),
        line(label::BROADCAST, "upon BROADCAST m:  deliver m; send GOSSIP(m, 1) to eager, IHAVE(m, 1) to lazy"),
        line(label::RECEIVE, "upon the first GOSSIP(m, r) from q:  q is eager; deliver m"),
        line(label::RECEIVE, "    send GOSSIP(m, r + 1) to eager ∖ {q}, IHAVE(m, r + 1) to lazy ∖ {q}"),
        line(label::PRUNE, "upon another GOSSIP(m, r) from q:  q is lazy; send PRUNE to q"),
        line(label::PRUNED, "upon PRUNE from q:  q is lazy"),
        line(label::HEAR_OF, "upon IHAVE(m, r) from q, m unknown:  note q; wait for m"),
        line(
            label::GRAFT,
            "when m has not come in time:  q := the first who told of it; q is eager; send GRAFT(m) to q",
        ),
        line(label::GRAFT, "    and the next one after half as long, until m has come"),
        line(label::GRAFTED, "upon GRAFT(m) from q:  q is eager; send GOSSIP(m) to q"),
        line(label::SHORTEN, "upon the first GOSSIP(m, r) from q, after IHAVE(m, s) from p, s much less than r:"),
        line(label::SHORTEN, "    p is eager, q is lazy; send GRAFT to p, PRUNE to q"),
    ],
    simplified: &[
        "In the paper the neighbours come from another protocol, HyParView, which also says who has crashed. Here they are the \
         links of the run, and a crashed neighbour stays on the list.",
        "In the paper an IHAVE may wait, to be sent together with others.",
    ],
    parameters: &[
        Parameter::new("patience", "how long to wait for a message that was announced, in ms", 60, 2..=10_000),
        Parameter::new(
            "threshold",
            "how many links shorter another way must be to be taken instead; 0: the tree stays as it is",
            0,
            0..=10,
        ),
    ],
    variants: &[
        Variant {
            id: "no-announcements",
            rule: "Neighbours outside of the tree are told of each message.",
            instead: "They are told nothing.",
            breaks: "everybody delivers",
        },
        Variant {
            id: "ask-once",
            rule: "If the first who told of a message does not send it, the next one is asked.",
            instead: "Only the first one is asked.",
            breaks: "everybody delivers",
        },
    ],
    processes: ProcessRange { min: 2, default: 6, max: 12 },
};
