//! What Chandy, Misra and Haas's detection of deadlocks assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chandy-misra-haas",
    name: "Chandy–Misra–Haas deadlock detection",
    purpose: "Detects a cycle of processes that are waiting for each other, even though no process sees the whole \
              wait-for graph.",
    sources: &[
        "K. M. Chandy, J. Misra, L. M. Haas: Distributed Deadlock Detection, ACM Transactions on Computer Systems 1(2), 1983",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 17.5 (edge \
         chasing)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "A blocked process resumes only when all of its requests have been granted (the AND model), and it never \
              withdraws a request. No process crashes.",
    roles: &[
        ("running", "isn't waiting for any process"),
        ("waiting", "is blocked on a resource that another process holds"),
        ("deadlocked", "has detected that it is on a cycle of the wait-for graph"),
    ],
    costs: &[
        ("messages per search", "at most one PROBE per edge of the wait-for graph; N for a cycle of N processes"),
        ("time to detect a cycle of N processes", "N message delays after the probe is sent"),
    ],
    pseudocode: &[
        line(label::WAIT, "upon NEED q:  waits-for := waits-for ∪ {q}; send REQUEST to q"),
        line(label::REQUEST, "upon REQUEST from q:  owes := owes ∪ {q}"),
        line(label::GRANT, "after a while, if waits-for = ∅:  send GRANT to every process in owes; owes := ∅"),
        line(label::GRANTED, "upon GRANT from q:  waits-for := waits-for ∖ {q}"),
        line(
            label::PROBE,
            "upon timeout while blocked:  n := n + 1; send PROBE(self, n) to every process in waits-for",
        ),
        line(label::PASS_ON, "upon PROBE(i, n) from q, with waits-for ≠ ∅, q ∈ owes, and n > seen[i]:"),
        line(label::PASS_ON, "    seen[i] := n; if i ≠ self:  send PROBE(i, n) to every process in waits-for"),
        line(label::DEADLOCK, "    if i = self:  report DEADLOCK"),
    ],
    simplified: &[
        "In the paper, processes represent transactions, and each site has a controller that handles the probes for \
         all of its processes. Here, each process is its own site.",
        "In the paper, probes aren't numbered, and a process forwards one probe per initiator. That is enough if each \
         process searches for a deadlock only once, when it blocks. Here, a process can search again later, so probes \
         are numbered, and each one is forwarded once.",
        "The algorithm detects deadlocks but doesn't resolve them. A database would abort one of the transactions on \
         the cycle.",
        "Only processes on the cycle detect the deadlock. Other processes don't, even if they are waiting for a \
         process on the cycle.",
        "The OR model, in which any one of several grants is enough, needs a different algorithm.",
    ],
    parameters: &[
        Parameter::new("hold", "how long a process holds a resource before granting it, in ms", 200, 1..=100_000),
        Parameter::new(
            "patience",
            "how long a blocked process waits before sending a probe, in ms; 0 means that you send probes manually",
            50,
            0..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "no-owes-check",
            rule: "A process accepts a probe only if it hasn't granted the sender's request yet.",
            instead: "A process forwards a probe even if it has already granted the sender's request.",
            breaks: "no false alarm",
        },
        Variant {
            id: "flag-only",
            rule: "A process forwards each new probe from an initiator. It recognizes new probes by their sequence \
                   numbers.",
            instead: "A process forwards only one probe per initiator, as in the paper, even though searches are \
                      repeated.",
            breaks: "every deadlock is found",
        },
        Variant {
            id: "pass-on-again",
            rule: "A process forwards each probe only once.",
            instead: "A process forwards a probe every time it arrives.",
            breaks: "probes come to rest",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 10 },
};
