//! What the two generals assume, what their messengers cost, and what they do, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "two-generals",
    name: "Two generals",
    purpose: "Tries to ensure that two generals attack together or not at all, even though their messengers may be \
              captured. No protocol can guarantee this.",
    sources: &[
        "E. A. Akkoyunlu, K. Ekanadham, R. V. Huber: Some Constraints and Tradeoffs in the Design of Network \
         Communications, SOSP 1975",
        "J. Gray: Notes on Data Base Operating Systems, 1978, section 5.8.3.3.1 (the name, and the \
         last-message proof)",
        "J. Y. Halpern, Y. Moses: Knowledge and Common Knowledge in a Distributed Environment, Journal of the ACM 37(3), \
         1990",
        "A. Petrov: Database Internals, 2019, chapter 8",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::FairLoss,
    assumes: "Any message may be lost, but one that is resent forever eventually arrives. Both generals \
              stay up and follow the protocol. Time bounds and better clocks wouldn’t help.",
    roles: &[
        ("waiting", "doesn’t know about a plan"),
        ("preparing", "knows the plan but hasn’t decided"),
        ("attacks", "has received every message that the protocol requires"),
        ("holds", "was missing a message at the deadline"),
    ],
    costs: &[
        ("messages, when nothing is lost", "k, the length of the handshake"),
        ("time until the last message arrives", "k message delays"),
        (
            "probability of disagreement, if the last message is sent r times and each copy is lost with \
             probability p",
            "p to the power of r, which is small but never 0",
        ),
    ],
    pseudocode: &[
        line("", "upon start:  got := ∅; decision := ⊥; set the deadline to time D"),
        line(label::PROPOSE, "upon PROPOSE(T) at A, attack time T > D:  send MSG(1, T) to B"),
        line(label::MESSAGE, "upon MSG(i, T), i ∉ got, decision = ⊥:  got := got ∪ {i}"),
        line(label::ANSWER, "    if i < k:  send MSG(i + 1, T) back"),
        line(label::RESEND, "at each resend interval, until my last message is acknowledged or I decide:"),
        line(label::RESEND, "    send my last message again"),
        line(label::DEADLINE, "upon deadline:"),
        line(label::ATTACK, "    if k > 0, I know T, and got contains every i ≤ k addressed to me:  ATTACK(T)"),
        line(label::HOLD, "    else:  HOLD"),
    ],
    simplified: &[
        "Each general decides at a deadline on its own clock, before the time of the attack.",
        "Gray’s generals also negotiate the time by messenger. In Orrery, A proposes the time, and B \
         agrees by replying.",
        "A cleverer decision rule wouldn’t help. One of Orrery’s tests checks every possible rule against every \
         set of messages that the generals could have received. No rule that allows an attack guarantees agreement.",
    ],
    parameters: &[
        Parameter::new(
            "length",
            "k, the number of messages in the handshake; with 0, the generals never attack",
            3,
            0..=12,
        ),
        Parameter::new("deadline", "D, the time at which both generals decide, in ms", 150, 1..=5_000),
        Parameter::new(
            "resend",
            "how long a general waits before resending its last message, in ms; 0 disables resending",
            0,
            0..=5_000,
        ),
    ],
    variants: &[
        Variant {
            id: "always-attack",
            rule: "A general doesn’t attack if an expected message hasn’t arrived.",
            instead: "Both generals attack at the deadline no matter what. They always agree, but they attack even if \
                      no attack was proposed.",
            breaks: "validity",
        },
        Variant {
            id: "one-is-enough",
            rule: "A general attacks only if it has received every message addressed to it.",
            instead: "A general attacks if it knows the plan.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 2, default: 2, max: 2 },
};
