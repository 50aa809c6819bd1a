//! What Byzantine reliable broadcast assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "bracha-broadcast",
    name: "Bracha's Byzantine broadcast",
    purpose: "Lets all correct processes deliver the same message of one sender, or none, although the sender and others may lie.",
    sources: &[
        "G. Bracha: Asynchronous Byzantine Agreement Protocols, Information and Computation 75(2), 1987, figure 1",
        "C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2nd edition, \
         2011, algorithm 3.18",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::Byzantine,
    links: LinkGuarantee::Perfect,
    assumes: "Up to f of N processes fail or lie, with N > 3f: one of four, two of seven. Everybody knows from whom a message \
              comes, so nobody can speak for another one. Messages may overtake one another.",
    roles: &[
        ("waiting", "has not heard enough yet"),
        ("ready", "is ready to deliver a message, and has told all others so"),
        ("delivered", "has delivered a message"),
    ],
    costs: &[
        (
            "messages for a broadcast",
            "(N−1) + 2N(N−1): SEND to all others, and an ECHO and a READY from everybody to everybody",
        ),
        ("from the broadcast to the delivery", "3 message delays with four or more processes, and 1 or 2 with fewer"),
    ],
    pseudocode: &[
        line(label::SEND, "upon BROADCAST(m), at the sender:  send SEND(m) to all"),
        line(label::ECHO, "upon the first SEND(m) from the sender:  send ECHO(m) to all"),
        line(label::COUNT_ECHO, "upon the first ECHO(m) from p:  p repeats m"),
        line(label::READY, "when more than (N + f)/2 repeat m, and no READY is sent yet:  send READY(m) to all"),
        line(label::COUNT_READY, "upon the first READY(m) from p:  p is ready for m"),
        line(label::JOIN, "when f + 1 are ready for m, and no READY is sent yet:  send READY(m) to all"),
        line(label::DELIVER, "when 2f + 1 are ready for m, and nothing is delivered yet:  deliver m"),
    ],
    simplified: &[
        "One message of one sender. For more, each message carries its sender and a number.",
        "In the paper a process may also send its ECHO because of the ECHOs and READYs of others. Here, as in the book, it waits \
         for the sender.",
        "A process that lies follows the algorithm otherwise: it changes what it says or keeps silent, but sends nothing of its own.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "no-ready",
            rule: "Nobody delivers before 2f + 1 are ready for the message.",
            instead: "Whoever hears enough ECHOs delivers at once, and sends no READY.",
            breaks: "totality",
        },
        Variant {
            id: "half-echo",
            rule: "Only a message that more than (N + f)/2 repeat may be delivered.",
            instead: "Half of all processes are enough.",
            breaks: "totality",
        },
        Variant {
            id: "no-amplification",
            rule: "Whoever hears of f + 1 that are ready for a message is ready for it too.",
            instead: "Only ECHOs make a process ready.",
            breaks: "totality",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 13 },
};
