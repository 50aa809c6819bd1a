//! What the echo algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "echo-pif",
    name: "Echo algorithm",
    purpose: "Sends a wave to every process in a network and lets the initiator know when all of them have received \
              it.",
    sources: &[
        "E. J. H. Chang: Echo Algorithms: Depth Parallel Operations on General Graphs, IEEE Transactions on Software \
         Engineering 8(4), 1982",
        "A. Segall: Distributed Network Protocols, IEEE Transactions on Information Theory 29(1), 1983",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "The network is connected, and its links are bidirectional. Each process knows only its own neighbors.",
    roles: &[
        ("not reached", "hasn't received a wave"),
        ("initiator", "has started a wave that hasn't finished yet"),
        ("waiting", "has forwarded the wave and is waiting for messages from its neighbors"),
        ("answered", "has received a message from every neighbor"),
    ],
    costs: &[("messages", "2 per link"), ("time until the initiator decides", "at most 2N message delays")],
    pseudocode: &[
        line(label::START, "upon START:  missing := neighbors; total := 1; send WAVE to all neighbors"),
        line(label::JOIN, "upon the first WAVE, from q:  parent := q; missing := neighbors; total := 1"),
        line(label::JOIN, "    send WAVE to all neighbors except q"),
        line(
            label::HEAR,
            "upon every WAVE or ECHO(t) from q:  missing := missing ∖ {q}; total := total + t (0 for a WAVE)",
        ),
        line(label::ECHO, "when missing = ∅, except at the initiator:  send ECHO(total) to parent"),
        line(label::DECIDE, "when missing = ∅, at the initiator:  DECIDE(total)"),
    ],
    simplified: &[
        "The ECHO messages count the processes. These messages could just as well compute a sum, a minimum, or a list.",
        "This is Segall's version, except that he uses the same message for the wave and the reply. Here, the reply is \
         called ECHO. In Chang's version, every message gets a reply, so there are up to 4 messages per link.",
        "Several processes can start waves at the same time. Each wave runs independently.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "first-echo",
            rule: "The initiator decides only after receiving a message from every neighbor.",
            instead: "The initiator decides after the first message from a neighbor.",
            breaks: "all have heard",
        },
        Variant {
            id: "parent-too",
            rule: "The first WAVE that a process receives counts as the message from its parent.",
            instead: "A process waits for a second message from its parent before sending ECHO.",
            breaks: "the wave returns",
        },
    ],
    processes: ProcessRange { min: 2, default: 6, max: 12 },
};
