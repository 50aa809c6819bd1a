//! What Byzantine reliable broadcast assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "bracha-broadcast",
    name: "Bracha's Byzantine broadcast",
    purpose: "Ensures that either all correct processes deliver the same message or none of them delivers \
              anything, even if \
              the sender is Byzantine.",
    sources: &[
        "G. Bracha: Asynchronous Byzantine Agreement Protocols, Information and Computation 75(2), 1987, figure 1",
        "C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2nd edition, \
         2011, algorithm 3.18",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::Byzantine,
    links: LinkGuarantee::Perfect,
    assumes: "Up to f of the N processes are Byzantine, where N ≥ 3f + 1 (one of four, or two of seven). Channels are \
              authenticated, so a process can't impersonate another one. Messages may be reordered.",
    roles: &[
        ("waiting", "hasn't received enough ECHO or READY messages yet"),
        ("ready", "has broadcast READY and is waiting for 2f + 1 READY messages"),
        ("delivered", "has delivered a message"),
    ],
    costs: &[
        (
            "messages per broadcast",
            "(N−1) + 2N(N−1): a SEND to each of the others, then an ECHO and a READY from every process to every other",
        ),
        ("time from broadcast to delivery", "3 message delays with four or more processes, and 1 or 2 with fewer"),
    ],
    pseudocode: &[
        line(label::SEND, "upon BROADCAST(m), at the sender:  send SEND(m) to all"),
        line(label::ECHO, "upon the first SEND(m) from the sender:  send ECHO(m) to all"),
        line(label::COUNT_ECHO, "upon the first ECHO(m) from p:  echoes[m] := echoes[m] ∪ {p}"),
        line(label::READY, "when |echoes[m]| > (N + f)/2 and I haven't sent READY:  send READY(m) to all"),
        line(label::COUNT_READY, "upon the first READY(m) from p:  readies[m] := readies[m] ∪ {p}"),
        line(label::JOIN, "when |readies[m]| ≥ f + 1 and I haven't sent READY:  send READY(m) to all"),
        line(label::DELIVER, "when |readies[m]| ≥ 2f + 1 and I haven't delivered yet:  deliver m"),
    ],
    simplified: &[
        "Only A broadcasts. If you raise the broadcast limit above 1, every message carries a sequence number, and \
         each number has its own quorums. Byzantine processes don't alter that number.",
        "In the paper, ECHO and READY messages from other processes can also trigger an ECHO. Orrery follows the \
         textbook, where only the sender's SEND triggers an ECHO.",
        "A Byzantine process can alter or withhold the messages that the algorithm would send, but it doesn't send \
         any additional ones.",
    ],
    parameters: &[Parameter::new("broadcasts", "the maximum number of broadcasts in a run", 1, 1..=100)],
    variants: &[
        Variant {
            id: "no-ready",
            rule: "A process delivers a message only after receiving 2f + 1 matching READY messages.",
            instead: "A process delivers as soon as it has a quorum of ECHO messages and never sends READY.",
            breaks: "totality",
        },
        Variant {
            id: "half-echo",
            rule: "An ECHO quorum consists of more than (N + f)/2 processes.",
            instead: "ECHO messages from half of the processes count as a quorum.",
            breaks: "totality",
        },
        Variant {
            id: "no-amplification",
            rule: "A process that receives f + 1 READY messages sends READY too.",
            instead: "A process sends READY only after receiving a quorum of ECHO messages.",
            breaks: "totality",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 13 },
};
