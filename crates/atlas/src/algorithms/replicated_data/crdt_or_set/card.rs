//! What the observed-remove set assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "crdt-or-set",
    name: "Observed-remove set",
    purpose: "Replicas add to a set and remove from it without asking one another; of a concurrent add and remove, the add wins.",
    sources: &[
        "M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: A comprehensive study of Convergent and Commutative Replicated \
         Data Types, INRIA RR-7506, 2011, section 3.3, specification 15",
        "A. Bieniusa et al.: An optimized conflict-free replicated set, INRIA RR-8083, 2012 (the state-based form, and how to \
         do without removed tags)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Any number of replicas may crash, and the others go on. Messages may be lost, repeated and overtaken, as long \
              as some state gets through from time to time. No tag is ever made twice.",
    roles: &[("replica", "adds and removes at once, and merges the states that arrive")],
    costs: &[
        ("message delays for an update", "0: it is done at its replica at once"),
        ("messages in a period", "N: each replica sends its state to one other"),
        ("size of a state", "a tag for every add there ever was: removed tags are kept"),
    ],
    pseudocode: &[
        line("", "S := ∅, T := ∅: pairs (element, tag);  n := 0"),
        line(label::ADD, "add(e):  n := n + 1;  S := S ∪ {(e, (self, n))}"),
        line(label::REMOVE, "remove(e), e in the set:  R := {(e, t) ∈ S};  S := S ∖ R;  T := T ∪ R"),
        line("", "lookup(e):  whether there is a t with (e, t) ∈ S"),
        line(label::SEND, "every period:  send STATE(S, T) to the next of the others"),
        line(label::MERGE, "upon STATE(S', T'):  T := T ∪ T';  S := (S ∪ S') ∖ T"),
        line(label::RECOVER, "upon recovery:  S, T and n are as they were stored"),
    ],
    simplified: &[
        "Specification 15 sends operations over links that keep causal order. Here states are sent, which need no order; the \
         set is the same.",
        "Removed tags are kept for ever. Bieniusa and others do without them: a vector says which tags a replica has seen.",
        "Elements are the numbers from 1 to 9. There is no request to look one up: the set stands beside each replica.",
        "Numbers of updates go along with every state for the observer, who judges the run. No rule reads them.",
    ],
    parameters: &[Parameter::new(
        "period",
        "time from one state that a replica sends to the next, in ms",
        40,
        1..=10_000,
    )],
    variants: &[
        Variant {
            id: "remove-by-name",
            rule: "A remove takes away the adds that its replica has seen.",
            instead: "It takes away the element for good, as in the 2P-Set: whatever is added later is removed as well.",
            breaks: "add wins",
        },
        Variant {
            id: "union-only",
            rule: "Merge leaves out what was removed at either replica.",
            instead: "Merge keeps every element that one of the two has.",
            breaks: "add wins",
        },
        Variant {
            id: "tag-reuse",
            rule: "The number of the last tag is on stable storage, so no tag is made twice.",
            instead: "After a crash the numbers begin again at 1.",
            breaks: "add wins",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 9 },
};
