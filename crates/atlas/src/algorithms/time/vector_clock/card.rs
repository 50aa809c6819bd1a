//! What vector clocks assume, cost and say, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "vector-clock",
    name: "Vector clock",
    purpose: "Gives every event a vector timestamp. One event happened before another if and only if its vector is \
              less than the other's.",
    sources: &[
        "F. Mattern: Virtual Time and Global States of Distributed Systems, \
         Parallel and Distributed Algorithms, North-Holland, 1989 (the rules below)",
        "C. J. Fidge: Timestamps in Message-Passing Systems That Preserve the Partial Ordering, \
         11th Australian Computer Science Conference, 1988",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 14.4 (the \
         six events a to f)",
        "B. Charron-Bost: Concerning the Size of Logical Clocks in Distributed Systems, \
         Information Processing Letters 39(1), 1991 (fewer than N entries do not suffice)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::FairLoss,
    assumes: "The set of N processes is fixed, and none of them crashes. Messages may be delayed, reordered, or lost. \
              If a process restarted, it would reuse its old counter values.",
    roles: &[
        ("nothing new", "learned nothing about other processes at its last event"),
        ("has news", "has just received a message that told it about new events at other processes"),
    ],
    costs: &[
        ("messages", "no extra messages, but each application message carries N numbers"),
        ("state", "N numbers per process"),
    ],
    pseudocode: &[
        line("", "upon start, at process i:  V[1..N] := 0"),
        line(label::LOCAL, "upon a local event e:"),
        line(label::LOCAL, "    V[i] := V[i] + 1;  V(e) := V"),
        line(label::SEND, "upon sending m to q (event e):"),
        line(label::SEND, "    V[i] := V[i] + 1;  V(e) := V;  send (m, vt = V) to q"),
        line(label::RECEIVE, "upon receiving (m, vt) from q (event e):"),
        line(label::RECEIVE, "    for every k:  V[k] := max(V[k], vt[k])"),
        line(label::RECEIVE, "    V[i] := V[i] + 1;  V(e) := V"),
        line("", "u ≤ w  iff  u[k] ≤ w[k] for every k;   u < w  iff  u ≤ w and u ≠ w"),
        line("", "e and f are concurrent  iff  neither V(e) < V(f) nor V(f) < V(e)"),
    ],
    simplified: &[
        "Orrery follows Mattern's rules. In Fidge's version, the receiver also raises the sender's entry to one more \
         than the value in the message, so the entries aren't event counts. Fidge also gives rules for synchronous \
         messages.",
        "The papers don't consider crashes. In Orrery, a process that recovers starts again with a vector of zeros.",
        "Each message carries a number that Orrery uses to check causality. The clock doesn't read this number.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "merge-only",
            rule: "Receiving a message is an event, so the receiver increments its own entry.",
            instead: "The receiver takes the element-wise maximum but doesn't increment its own entry.",
            breaks: "smaller vector means happened before",
        },
        Variant {
            id: "overwrite",
            rule: "The receiver takes the element-wise maximum of its own vector and the one in the message.",
            instead: "The receiver replaces its vector with the one in the message, so it forgets its own history.",
            breaks: "nobody knows more of me than I do",
        },
        Variant {
            id: "wrong-index",
            rule: "The receiver increments its own entry.",
            instead: "The receiver increments the sender's entry.",
            breaks: "nobody knows more of me than I do",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 6 },
};
