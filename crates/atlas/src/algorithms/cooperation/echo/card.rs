//! What the echo algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "echo-pif",
    name: "Echo algorithm",
    purpose: "Reaches every process of a network over its links, and lets the one who started know that all were reached.",
    sources: &[
        "E. J. H. Chang: Echo Algorithms: Depth Parallel Operations on General Graphs, IEEE Transactions on Software \
         Engineering 8(4), 1982",
        "A. Segall: Distributed Network Protocols, IEEE Transactions on Information Theory 29(1), 1983",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "The network is connected, and its links go both ways. A process knows its neighbours and nothing else of the \
              network.",
    roles: &[
        ("not reached", "has not heard of a wave"),
        ("initiator", "has started a wave that is still on its way"),
        ("waiting", "has told its neighbours, and has not heard from all of them"),
        ("answered", "has heard from all neighbours"),
    ],
    costs: &[("messages", "2 for each link"), ("until it is known that all have heard", "at most 2N message delays")],
    pseudocode: &[
        line(label::START, "upon START:  missing := neighbours; total := 1; send WAVE to all neighbours"),
        line(label::JOIN, "upon the first WAVE, from q:  parent := q; missing := neighbours; total := 1"),
        line(label::JOIN, "    send WAVE to all neighbours but q"),
        line(label::HEAR, "upon WAVE or ECHO(t) from q:  missing := missing ∖ {q}; total := total + t"),
        line(label::ECHO, "when missing = ∅, with a parent:  send ECHO(total) to it"),
        line(label::DECIDE, "when missing = ∅, at the initiator:  DECIDE(total)"),
    ],
    simplified: &[
        "What goes up the tree is how many processes there are. It could be any sum, minimum or list.",
        "In Segall's version, which this is, an answer is the same message as the wave. Here it has a name of its own, ECHO. In \
         Chang's every message is answered, which takes up to 4 for each link.",
        "Several processes may start a wave at the same time. Each wave runs by itself.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "first-echo",
            rule: "The initiator decides when it has heard from all its neighbours.",
            instead: "It decides at the first message from a neighbour.",
            breaks: "all have heard",
        },
        Variant {
            id: "parent-too",
            rule: "The message by which a process hears of the wave counts as its parent's.",
            instead: "Before it answers its parent, a process waits for another message from it.",
            breaks: "the wave returns",
        },
    ],
    processes: ProcessRange { min: 2, default: 6, max: 12 },
};
