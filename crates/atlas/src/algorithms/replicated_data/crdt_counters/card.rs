//! What merged counters and registers assume, cost and say, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "crdt-counters",
    name: "CRDT counters and register",
    purpose: "Replicas take updates without asking one another, and merge their states without losing any.",
    sources: &[
        "M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: A comprehensive study of Convergent and Commutative Replicated \
         Data Types, INRIA RR-7506, 2011, sections 2 and 3.1–3.2, specifications 6 to 8",
        "M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: Conflict-free Replicated Data Types, SSS 2011 (strong eventual \
         consistency)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Any number of replicas may crash, and the others go on. Messages may be lost, repeated and overtaken, as long \
              as some state gets through from time to time. The set of replicas is fixed.",
    roles: &[
        ("replica", "takes updates, and has learnt nothing new since its last one"),
        ("has news", "has learnt something new from the last state that arrived"),
    ],
    costs: &[
        ("message delays for an update", "0: it is done at its replica at once"),
        ("messages in a period", "N: each replica sends its state to one other"),
        (
            "periods until all know the first update, when nothing is lost",
            "the least k for which k (k + 1) / 2 is at least N − 1; for a later one at most N − 1",
        ),
        ("size of a state", "N numbers; PN-Counter 2 N; LWW-Register a value and its timestamp"),
    ],
    pseudocode: &[
        line("", "G-Counter:     P := 0…                    value: ΣP"),
        line("", "PN-Counter:    P := 0…, M := 0…           value: ΣP − ΣM"),
        line("", "LWW-Register:  x := ⊥, t := (0, A)        value: x"),
        line(label::INCREMENT, "increment:  P[self] := P[self] + 1"),
        line(label::DECREMENT, "decrement:  M[self] := M[self] + 1"),
        line(label::ASSIGN, "assign(w):  x := w;  t := (max(now, t.clock + 1), self)"),
        line(label::SEND, "every period:  send STATE(s) to the next of the others"),
        line("", "upon STATE(s'):  s := merge(s, s')"),
        line(label::MAX, "    counters:  P := max(P, P'), M := max(M, M'), entry by entry"),
        line(label::LATER, "    register:  if t < t':  x := x';  t := t'"),
        line(label::RECOVER, "upon recovery:  s is as it was stored after the last change"),
    ],
    simplified: &[
        "The source leaves open when and to whom a state is sent. Here each replica sends one every period, to one after the \
         other.",
        "The source takes timestamps as given: unique, and in agreement with causality. Here they are made from the \
         replica's clock in ms, the last timestamp that it knows and its name.",
        "There is no request to read: the value stands beside each replica.",
        "Numbers of updates go along with every state for the observer, who judges the run. No rule reads them.",
    ],
    parameters: &[
        Parameter::new("object", "0 G-Counter, 1 PN-Counter, 2 LWW-Register", 0, 0..=2),
        Parameter::new("period", "time from one state that a replica sends to the next, in ms", 40, 1..=10_000),
    ],
    variants: &[
        Variant {
            id: "sum-merge",
            rule: "Merge takes the greater of each pair of entries.",
            instead: "Merge adds them up.",
            breaks: "every update counts once",
        },
        Variant {
            id: "one-entry",
            rule: "Each replica counts in an entry of its own.",
            instead: "All count in the first entry.",
            breaks: "every update counts once",
        },
        Variant {
            id: "one-vector",
            rule: "Decrements are counted up, in a vector of their own.",
            instead: "A decrement takes one off the replica's entry in P.",
            breaks: "every update counts once",
        },
        Variant {
            id: "no-tie-break",
            rule: "Of two assignments at the same time, the one of the replica that comes later in the alphabet counts.",
            instead: "Of two assignments at the same time, each replica keeps the one that it heard of first.",
            breaks: "same updates, same state",
        },
        Variant {
            id: "clock-only",
            rule: "A new timestamp is greater than the one that it replaces.",
            instead: "A new timestamp is what the replica's clock shows.",
            breaks: "what was replaced stays replaced",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 9 },
};
