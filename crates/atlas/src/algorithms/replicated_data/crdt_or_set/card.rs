//! What the observed-remove set assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "crdt-or-set",
    name: "Observed-remove set",
    purpose: "Lets replicas add and remove set elements without coordination. If an add and a remove are concurrent, \
              the add wins.",
    sources: &[
        "M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: A comprehensive study of Convergent and Commutative Replicated \
         Data Types, INRIA RR-7506, 2011, section 3.3, specification 15",
        "A. Bieniusa et al.: An optimized conflict-free replicated set, INRIA RR-8083, 2012 (the state-based form, and how to \
         do without removed tags)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Any number of replicas can crash, and the rest keep working. Messages can be lost, duplicated, or \
              reordered, as long as some of them keep getting through. Every tag is unique.",
    roles: &[("replica", "applies adds and removes immediately and merges the states that it receives")],
    costs: &[
        ("message delays per update", "0, because the replica applies it locally"),
        ("messages per period", "N, because each replica sends its state to one other replica"),
        ("state size", "one tag for every add ever made, because removed tags are kept as tombstones"),
    ],
    pseudocode: &[
        line("", "S := ∅;  T := ∅;  n := 0  (S holds the live (element, tag) pairs, and T holds the removed ones)"),
        line(label::ADD, "add(e):  n := n + 1;  S := S ∪ {(e, (self, n))}"),
        line(label::REMOVE, "remove(e), e in the set:  R := all pairs (e, t) in S;  S := S ∖ R;  T := T ∪ R"),
        line("", "lookup(e):  return whether (e, t) ∈ S for some t"),
        line(label::SEND, "every period:  send STATE(S, T) to the next replica in turn"),
        line(label::MERGE, "upon STATE(S', T'):  T := T ∪ T';  S := (S ∪ S') ∖ T"),
        line(label::RECOVER, "upon recovery:  restore S, T, and n from stable storage"),
    ],
    simplified: &[
        "The paper's version (Specification 15) sends operations and requires causal delivery. Here, replicas send \
         states, which can arrive in any order. The set behaves the same way in both versions.",
        "Removed tags are kept forever, although the setting “Tombstone ranges” compresses them. Bieniusa et al. \
         avoid these tombstones by using a vector that records which tags a replica has seen.",
        "The elements are the numbers 1 to 9, which can be shown as shopping items. There is no lookup request, \
         because each replica's set is always displayed.",
        "Every state also carries update counts, which Orrery uses to check the properties. The algorithm never reads \
         these counts.",
    ],
    parameters: &[
        Parameter::new("period", "interval between a replica's STATE messages, in ms", 40, 1..=10_000),
        Parameter::new("items", "1: the elements are shown as shopping items; 0: as numbers", 0, 0..=1),
        Parameter::new(
            "tag-ranges",
            "1: tombstones are kept as ranges of tags; 0: one by one, each with its element",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "remove-by-name",
            rule: "A remove cancels only the adds that its replica has observed.",
            instead: "A remove bans the element permanently, as in a 2P-Set, so it also cancels later adds.",
            breaks: "add wins",
        },
        Variant {
            id: "union-only",
            rule: "A merge drops the tags that either replica has removed.",
            instead: "A merge keeps every element that is in either replica's set.",
            breaks: "add wins",
        },
        Variant {
            id: "tag-reuse",
            rule: "The tag counter is kept on stable storage, so a tag is never reused.",
            instead: "The tag counter restarts at 1 after a crash.",
            breaks: "add wins",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 9 },
};
