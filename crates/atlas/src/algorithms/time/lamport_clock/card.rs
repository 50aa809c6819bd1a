//! What Lamport's clock assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "lamport-clock",
    name: "Lamport logical clock",
    purpose: "Gives every event a timestamp that is higher than the timestamp of any event that happened before it.",
    sources: &[
        "L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, \
         Communications of the ACM 21(7), 1978",
        "A. S. Tanenbaum, M. van Steen: Distributed Systems, 3rd edition, 2017, section 6.2 (the clocks that tick in \
         steps of 6, 8 and 10)",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 14.4 (the \
         six events a to f)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Messages may be delayed, reordered, or lost. The clock is kept on stable storage, so a process never \
              issues the same timestamp twice.",
    roles: &[
        ("on its own count", "simply incremented its clock at its last event"),
        ("moved on by a message", "has just received a message whose timestamp made its clock jump forward"),
    ],
    costs: &[
        ("messages", "no extra messages, but each application message carries one number"),
        ("state", "one number per process"),
    ],
    pseudocode: &[
        line("", "upon start:  L := 0"),
        line(label::LOCAL, "upon a local event e:"),
        line(label::LOCAL, "    L := L + d;  C(e) := L"),
        line(label::SEND, "upon sending m to q (event e):"),
        line(label::SEND, "    L := L + d;  C(e) := L;  send (m, ts = L) to q"),
        line(label::RECEIVE, "upon receiving (m, ts) from q (event e):"),
        line(label::RECEIVE, "    L := L + d"),
        line(label::JUMP, "    if L ≤ ts:  L := ts + 1"),
        line(label::RECEIVE, "    C(e) := L"),
        line("", "total order:  e before f  if  (C(e), process of e) < (C(f), process of f)"),
        line(label::RECOVER, "upon recovery:  load L from stable storage"),
    ],
    simplified: &[
        "The increment d is 1 unless you change the parameters. With d = 1, receiving a message sets L to max(L, ts) \
         + 1. The paper requires only that the clock advance between any two events.",
        "Every event writes the clock value L to stable storage. The paper doesn't consider crashes.",
        "The paper also uses the total order for mutual exclusion, which is a separate algorithm in Orrery. The \
         paper's method for synchronizing physical clocks isn't included.",
        "Each message carries a number that Orrery uses to check the clock condition. The clock doesn't read this \
         number.",
    ],
    parameters: &[
        Parameter::new("first-step", "how much A's clock advances at each event", 1, 1..=1_000),
        Parameter::new(
            "step-growth",
            "how much more B's clock advances per event than A's (and C's than B's, and so on)",
            0,
            0..=1_000,
        ),
    ],
    variants: &[
        Variant {
            id: "no-max",
            rule: "Receiving a message advances the clock past the message's timestamp.",
            instead: "The receiver ignores the message's timestamp and just increments its clock.",
            breaks: "clock condition",
        },
        Variant {
            id: "no-plus-one",
            rule: "A clock that is behind jumps to the message's timestamp plus one.",
            instead: "The clock jumps to the message's timestamp, so the send and receive events have the same \
                      timestamp.",
            breaks: "clock condition",
        },
        Variant {
            id: "volatile-clock",
            rule: "After a crash, a process restores its clock from stable storage.",
            instead: "After a crash, the clock restarts at 0.",
            breaks: "unique stamps",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 6 },
};
