//! What the hybrid logical clock assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "hlc",
    name: "Hybrid logical clock",
    purpose: "Gives every event a time that respects causality and stays close to the physical clock.",
    sources: &[
        "S. Kulkarni, M. Demirbas, D. Madappa, B. Avva, M. Leone: Logical Physical Clocks, OPODIS 2014 (as a report: \
         Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases)",
        "L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, \
         Communications of the ACM 21(7), 1978",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "For causality nothing. For closeness to physical time: no two physical clocks differ by more than ε, and \
              none is set back.",
    roles: &[
        ("on its clock", "at its last event, its own clock showed the latest time that it knew of"),
        ("ahead of its clock", "it has heard of a later time than its own clock shows"),
    ],
    costs: &[
        ("messages", "none of its own: each message of the application carries two numbers"),
        ("state", "two numbers a process; the paper packs them into 64 bits"),
    ],
    pseudocode: &[
        line("", "upon start:  l := 0; c := 0"),
        line(label::LOCAL, "upon a local event, or before sending m:"),
        line(label::LOCAL, "    l′ := l;  l := max(l′, pt)"),
        line(label::LOCAL, "    c := c + 1 if l = l′, else 0"),
        line(label::SEND, "    send (m, l, c)"),
        line(label::REJECT, "upon (m, l.m, c.m), l.m > pt + ε:  drop m"),
        line(label::RECEIVE, "upon (m, l.m, c.m), otherwise:"),
        line(label::RECEIVE, "    l′ := l;  l := max(l′, l.m, pt)"),
        line(label::RECEIVE, "    if l = l′ = l.m:  c := max(c, c.m) + 1"),
        line(label::RECEIVE, "    else if l = l′:   c := c + 1"),
        line(label::RECEIVE, "    else if l = l.m:  c := c.m + 1"),
        line(label::RECEIVE, "    else:             c := 0"),
        line(label::RECOVER, "upon recovery:  l, c := what is on stable storage"),
    ],
    simplified: &[
        "Every event writes l and c to stable storage; the paper has no crash.",
        "Where a physical clock advances between any two events of its process, the paper also bounds c by N·(ε + 1). Here \
         several events can happen at one time, and only the events that can raise c bound it.",
        "A message whose time is impossible is dropped, as the paper proposes for clocks that fail; what the application \
         does then is not modelled.",
        "The number in a message is its name for the observer who checks causality; the clock does not read it.",
    ],
    parameters: &[Parameter::new(
        "max-offset",
        "ε, by how much two physical clocks differ at most, in ms",
        20,
        0..=1_000_000,
    )],
    variants: &[
        Variant {
            id: "pt-only",
            rule: "The stamp is the latest time that the process has seen or heard of, with a counter.",
            instead: "The stamp is what the physical clock shows.",
            breaks: "causality",
        },
        Variant {
            id: "no-reset",
            rule: "The counter begins at 0 again when physical time has moved on.",
            instead: "It counts on.",
            breaks: "bounded counter",
        },
        Variant {
            id: "accept-any",
            rule: "A message from further ahead than clocks can differ is dropped.",
            instead: "Its time is believed, whatever it is.",
            breaks: "close to the clock",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 6 },
};
