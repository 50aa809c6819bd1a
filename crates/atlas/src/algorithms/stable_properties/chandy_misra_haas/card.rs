//! What Chandy, Misra and Haas's detection of deadlocks assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chandy-misra-haas",
    name: "Chandy–Misra–Haas deadlock detection",
    purpose: "Finds out whether processes wait for one another in a circle, without anybody who sees all of them.",
    sources: &[
        "K. M. Chandy, J. Misra, L. M. Haas: Distributed Deadlock Detection, ACM Transactions on Computer Systems 1(2), 1983",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 17.5 (edge \
         chasing)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Whoever waits goes on only when it has everything that it waits for, and does not give up. Nobody crashes.",
    roles: &[
        ("running", "waits for nobody"),
        ("waiting", "needs something that another process has"),
        ("deadlocked", "knows that it waits for itself, over others"),
    ],
    costs: &[
        ("messages for one search", "at most a PROBE for each wait; N in a circle of N"),
        ("until a circle of N is found", "N message delays after the probe is sent out"),
    ],
    pseudocode: &[
        line(label::WAIT, "upon NEED q:  waits-for := waits-for ∪ {q}; send REQUEST to q"),
        line(label::REQUEST, "upon REQUEST from q:  owes := owes ∪ {q}"),
        line(label::GRANT, "after a while, if waits-for = ∅:  send GRANT to all in owes; owes := ∅"),
        line(label::GRANTED, "upon GRANT from q:  waits-for := waits-for ∖ {q}"),
        line(label::PROBE, "when it has waited for long:  n := n + 1; send PROBE(self, n) to all in waits-for"),
        line(label::PASS_ON, "upon PROBE(i, n) from q, with waits-for ≠ ∅, q ∈ owes and n > seen[i]:"),
        line(label::PASS_ON, "    seen[i] := n; send PROBE(i, n) to all in waits-for"),
        line(label::DEADLOCK, "    but if i = self:  DEADLOCK"),
    ],
    simplified: &[
        "In the paper processes stand for transactions, and controllers of sites handle the probes of all that run there. Here \
         each process is a site of its own.",
        "In the paper probes have no numbers, and a process passes on one of each other: that is enough for a search when a \
         process blocks. Here it may search again later, so probes are numbered, and each is passed on once.",
        "What is done about a deadlock is left open. Databases abort one transaction of the circle.",
        "Only processes on the circle learn of it. Whoever waits for one of them, from outside, does not.",
        "The OR model, where one of several answers is enough, needs another algorithm.",
    ],
    parameters: &[
        Parameter::new("hold", "after how long a process gives away what it has, in ms", 200, 1..=100_000),
        Parameter::new(
            "patience",
            "after how long a process that waits sends out a probe, in ms; 0: only when its user says so",
            50,
            0..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "no-owes-check",
            rule: "A probe counts only if its sender still waits for the process that it reaches.",
            instead: "Every probe is passed on, also one that was overtaken by a GRANT.",
            breaks: "no false alarm",
        },
        Variant {
            id: "flag-only",
            rule: "A process passes on each new probe of another one, known by its number.",
            instead: "It passes on one probe of each other process, and no more, as in the paper, although searches are repeated.",
            breaks: "every deadlock is found",
        },
        Variant {
            id: "pass-on-again",
            rule: "A process passes a probe on once.",
            instead: "It passes a probe on as often as it comes.",
            breaks: "probes come to rest",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 10 },
};
