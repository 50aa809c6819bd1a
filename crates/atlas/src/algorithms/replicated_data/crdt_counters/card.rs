//! What merged counters and registers assume, cost and say, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "crdt-counters",
    name: "CRDT counters and register",
    purpose: "Lets replicas accept updates without coordination and then converge by merging their states.",
    sources: &[
        "M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: A comprehensive study of Convergent and Commutative Replicated \
         Data Types, INRIA RR-7506, 2011, sections 2 and 3.1–3.2, specifications 6 to 8",
        "M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: Conflict-free Replicated Data Types, SSS 2011 (strong eventual \
         consistency)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Any number of replicas can crash, and the rest keep working. Messages can be lost, duplicated, or \
              reordered, as long as some of them keep getting through. The set of replicas is fixed.",
    roles: &[
        ("replica", "accepts updates; hasn't learned anything new since its latest update"),
        ("has news", "learned something new from the last state that it received"),
    ],
    costs: &[
        ("message delays per update", "0, because the replica applies it locally"),
        ("messages per period", "N, because each replica sends its state to one other replica"),
        (
            "periods until an update reaches every replica, if no messages are lost",
            "for the first update, the smallest k such that k (k + 1) / 2 ≥ N − 1; for a later one, at most N − 1",
        ),
        (
            "state size",
            "N numbers for a G-Counter, 2N for a PN-Counter, and a value and its timestamp for an LWW-Register",
        ),
    ],
    pseudocode: &[
        line("", "G-Counter:     P := [0, …, 0]             value: ΣP"),
        line("", "PN-Counter:    P, M := [0, …, 0]          value: ΣP − ΣM"),
        line("", "LWW-Register:  x := ⊥, t := (0, A)        value: x"),
        line(label::INCREMENT, "increment:  P[self] := P[self] + 1"),
        line(label::DECREMENT, "decrement:  M[self] := M[self] + 1"),
        line(label::ASSIGN, "assign(w):  x := w;  t := (max(now, t.clock + 1), self)"),
        line(label::SEND, "every period:  send STATE(s) to the next replica in turn"),
        line("", "upon STATE(s'):  s := merge(s, s')"),
        line(label::MAX, "    counters:  P := max(P, P'), M := max(M, M'), entry by entry"),
        line(label::LATER, "    register:  if t < t':  x := x';  t := t'"),
        line(label::RECOVER, "upon recovery:  restore s, which was saved after every change"),
    ],
    simplified: &[
        "The paper doesn't specify when a state is sent, or to which replica. Here, each replica sends its state once \
         per period, cycling through the other replicas.",
        "The paper assumes timestamps that are unique and consistent with causality. Here, a timestamp is built from \
         the replica's clock in ms, the latest timestamp that the replica has seen, and the replica's name.",
        "There is no read request, because each replica's value is always displayed.",
        "Every state also carries update counts, which Orrery uses to check the properties. The algorithm never reads \
         these counts.",
    ],
    parameters: &[
        Parameter::new("object", "0: G-Counter; 1: PN-Counter; 2: LWW-Register", 0, 0..=2),
        Parameter::new("period", "interval between a replica's STATE messages, in ms", 40, 1..=10_000),
    ],
    variants: &[
        Variant {
            id: "sum-merge",
            rule: "A merge takes the element-wise maximum.",
            instead: "A merge takes the element-wise sum.",
            breaks: "every update counts once",
        },
        Variant {
            id: "one-entry",
            rule: "Each replica increments only its own entry.",
            instead: "Every replica increments the first entry.",
            breaks: "every update counts once",
        },
        Variant {
            id: "one-vector",
            rule: "Decrements are counted in a separate vector that only grows.",
            instead: "A decrement subtracts one from the replica's entry in the increment vector P.",
            breaks: "every update counts once",
        },
        Variant {
            id: "no-tie-break",
            rule: "If two writes have the same clock value, the one from the replica whose name comes later in the \
                   alphabet wins.",
            instead: "If two writes have the same clock value, each replica keeps the one that it received first.",
            breaks: "same updates, same state",
        },
        Variant {
            id: "clock-only",
            rule: "A new timestamp is always higher than the one that it replaces.",
            instead: "A new timestamp is simply the reading of the replica's clock.",
            breaks: "what was replaced stays replaced",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 9 },
};
