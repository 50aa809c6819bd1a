//! What the hybrid logical clock assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "hlc",
    name: "Hybrid logical clock",
    purpose: "Gives every event a timestamp that respects causality and stays close to physical time.",
    sources: &[
        "S. Kulkarni, M. Demirbas, D. Madappa, B. Avva, M. Leone: Logical Physical Clocks, OPODIS 2014 (as a report: \
         Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases)",
        "L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, \
         Communications of the ACM 21(7), 1978",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Timestamps always respect causality. They stay close to physical time as long as no two physical \
              clocks differ by more than ε and no clock is set back.",
    roles: &[
        ("on its clock", "used its own physical clock for its latest timestamp"),
        ("ahead of its clock", "has seen a timestamp that is ahead of its physical clock"),
    ],
    costs: &[
        ("messages", "no extra messages, but each application message carries two numbers"),
        ("state", "two numbers per process, which the paper packs into 64 bits"),
    ],
    pseudocode: &[
        line("", "upon start:  l := 0; c := 0"),
        line(label::LOCAL, "upon a local event, or before sending m (pt is the physical clock):"),
        line(label::LOCAL, "    l′ := l;  l := max(l′, pt)"),
        line(label::LOCAL, "    if l = l′:  c := c + 1;  else:  c := 0"),
        line(label::SEND, "    if sending m:  send (m, l, c)"),
        line(label::REJECT, "upon receiving (m, l.m, c.m) with l.m > pt + ε:  drop m"),
        line(label::RECEIVE, "upon receiving any other (m, l.m, c.m):"),
        line(label::RECEIVE, "    l′ := l;  l := max(l′, l.m, pt)"),
        line(label::RECEIVE, "    if l = l′ = l.m:  c := max(c, c.m) + 1"),
        line(label::RECEIVE, "    else if l = l′:   c := c + 1"),
        line(label::RECEIVE, "    else if l = l.m:  c := c.m + 1"),
        line(label::RECEIVE, "    else:             c := 0"),
        line(label::RECOVER, "upon recovery:  load l and c from stable storage"),
    ],
    simplified: &[
        "Every event writes the timestamp (l, c) to stable storage. The paper doesn't consider crashes.",
        "The paper bounds the counter c by N·(ε + 1), assuming that the physical clock advances between any two events \
         of a process. In Orrery, several events can happen at the same instant, so c is bounded only by the number of \
         earlier events with the same l.",
        "A message whose timestamp is impossibly far ahead is dropped, as the paper suggests for faulty clocks. \
         Orrery doesn't model how the application reacts.",
        "Each message carries a number that Orrery uses to check causality. The clock doesn't read this number.",
    ],
    parameters: &[Parameter::new(
        "max-offset",
        "ε, the maximum skew between two physical clocks, in ms",
        20,
        0..=1_000_000,
    )],
    variants: &[
        Variant {
            id: "pt-only",
            rule: "A timestamp consists of the highest physical time that the process has seen and a logical counter.",
            instead: "A timestamp is just the reading of the physical clock.",
            breaks: "causality",
        },
        Variant {
            id: "no-reset",
            rule: "The counter resets to 0 when physical time advances.",
            instead: "The counter keeps growing and never resets.",
            breaks: "bounded counter",
        },
        Variant {
            id: "accept-any",
            rule: "A process drops any message whose timestamp is more than ε ahead of its physical clock.",
            instead: "A process accepts every timestamp, no matter how far ahead it is.",
            breaks: "close to the clock",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 6 },
};
