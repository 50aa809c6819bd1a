//! The card of uniform reliable broadcast.

use super::label;
use crate::algorithms::failure_detection::heartbeat;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "uniform-reliable-broadcast",
    name: "Uniform reliable broadcast",
    purpose: "If any process delivers a message, every correct process delivers it, even if the first process \
              crashes right afterward.",
    sources: &[
        "C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2nd \
         edition, 2011, sections 3.4.2 “all-ack” and 3.4.3 “majority-ack uniform reliable broadcast”",
        "V. Hadzilacos, S. Toueg: A Modular Approach to Fault-Tolerant Broadcasts and Related Problems, Cornell \
         University TR 94-1425, 1994",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "The majority-ack version requires that fewer than half of the processes crash. The all-ack version \
              tolerates any number of crashes, but it needs a perfect failure detector and therefore a synchronous \
              system. Channels don't need to be FIFO.",
    roles: &[(
        "peer",
        "broadcasts and relays messages, and delivers each one once it has the required acknowledgments",
    )],
    costs: &[
        ("messages per broadcast", "N(N−1), because every process sends the message to every other process once"),
        ("time to deliver in majority mode with three processes", "1 message delay at the receivers, 2 at the sender"),
        ("time to deliver in majority mode with four or more processes", "2 message delays"),
        ("time to deliver in all-ack mode", "2 message delays"),
    ],
    pseudocode: &[
        line(label::BROADCAST, "upon BROADCAST m:  n := n + 1;  pending := pending ∪ {(self, n, m)}"),
        line(label::BROADCAST, "    best-effort broadcast DATA(self, n, m)"),
        line(label::ACK, "upon DATA(o, n, m) from q:  ack[o, n] := ack[o, n] ∪ {q}"),
        line(label::PASS_ON, "    if (o, n) ∉ pending:  pending := pending ∪ {(o, n, m)}"),
        line(label::PASS_ON, "        best-effort broadcast DATA(o, n, m)"),
        line(label::CRASH, "upon SUSPECT p (all-ack):  correct := correct ∖ {p}"),
        line(label::DELIVER, "when (o, n, m) ∈ pending ∖ delivered and canDeliver(o, n):"),
        line(label::DELIVER, "    delivered := delivered ∪ {(o, n)};  DELIVER (o, n, m)"),
        line("", "canDeliver(o, n):  |ack[o, n]| > N/2 in majority-ack mode;  correct ⊆ ack[o, n] in all-ack mode"),
    ],
    simplified: &[
        "Relaying a message also acknowledges it. A process receives its own broadcast immediately, and this local \
         copy isn't counted as a message.",
        "As in the textbook, messages stay in the “pending” set after they are delivered.",
        "If the failure detector withdraws a suspicion, the process is added back to the set of correct processes.",
        "The model doesn't include recovery, so a process that recovers starts from scratch.",
    ],
    parameters: &[
        Parameter::new("mode", "which version to run (0: majority-ack; 1: all-ack with a failure detector)", 0, 0..=1),
        heartbeat::STYLE,
        heartbeat::CLASS,
        heartbeat::TIMEOUT,
        heartbeat::PERIOD,
    ],
    variants: &[
        Variant {
            id: "deliver-first",
            rule: "A process delivers a message only after a majority has received it. With all-ack, a process waits \
                   for every process that it doesn't suspect.",
            instead: "A process delivers a message as soon as it receives it, as in eager reliable broadcast.",
            breaks: "uniform agreement",
        },
        Variant {
            id: "quorum-minus-one",
            rule: "A majority of the processes must have the message.",
            instead: "A process delivers a message once half of the processes (rounded down) have it.",
            breaks: "uniform agreement",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 16 },
};
