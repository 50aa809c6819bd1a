//! What the algorithm of the Byzantine generals assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "byzantine-generals",
    name: "Byzantine generals, OM(m)",
    purpose: "Makes all loyal generals obey the same order despite up to m traitors. If the commander is loyal, the \
              loyal lieutenants obey his order.",
    sources: &[
        "L. Lamport, R. Shostak, M. Pease: The Byzantine Generals Problem, ACM Transactions on Programming Languages \
         and Systems 4(3), 1982, section 3",
        "M. Pease, R. Shostak, L. Lamport: Reaching Agreement in the Presence of Faults, Journal of the ACM 27(2), 1980",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::Byzantine,
    links: LinkGuarantee::Perfect,
    assumes: "There are at least 3m + 1 generals, and at most m of them are traitors. Every message arrives within \
              its round, and the receiver knows who sent it. Messages aren’t signed, so a traitor can lie \
              about what he received.",
    roles: &[
        ("commander", "A, who gives the order"),
        ("lieutenant", "receives the order along every path and relays it"),
        ("attacks, retreats", "has decided"),
    ],
    costs: &[
        (
            "messages",
            "T(N, m) = (N−1)·(1 + T(N−1, m−1)), where T(N, 0) = N−1; this gives 9 for one traitor among 4 generals, \
             and 156 for two traitors among 7",
        ),
        (
            "time from the order to the decision",
            "m + 1 rounds, the minimum for any deterministic algorithm in the worst case",
        ),
    ],
    pseudocode: &[
        line(label::ORDER, "round 1, at the commander:  send ORDER([A], v) to all others"),
        line(label::HEAR, "upon ORDER(π, v) from the last general in π, before round |π| ends:"),
        line(label::HEAR, "    val[π] := v  (if no ORDER arrives in time, val[π] is RETREAT)"),
        line(label::RELAY, "round r = 2 … m+1, at each lieutenant i, for every π with |π| = r−1, i ∉ π:"),
        line(label::RELAY, "    send ORDER(π·i, val[π]) to every j ∉ π·i"),
        line(
            label::DECIDE,
            "after round m+1:  the commander decides v, and each lieutenant i decides resolve([A]), where",
        ),
        line(label::DECIDE, "    resolve(π) = val[π] if |π| = m+1, and otherwise"),
        line(label::DECIDE, "    the majority value among val[π] and all resolve(π·j) with j ∉ π·i  (RETREAT if tied)"),
    ],
    simplified: &[
        "The paper defines OM(m) recursively, with each lieutenant acting as the commander of an OM(m−1). Orrery \
         unrolls the recursion into rounds, and each message carries a path that identifies its recursive call. Both \
         versions send the same messages.",
        "All generals begin round 1 together, after an initial wait that is one round long. Their clocks are perfect \
         unless you change them.",
        "A lieutenant can only notice a missing order if he knows when it's due. The generals therefore start over on \
         a fixed schedule, if at all, and an order that you give waits for the next round 1.",
        "Orrery checks agreement and validity in every repetition, but termination only in the first one.",
        "A general who crashes and restarts has missed the rounds, so he no longer participates.",
    ],
    parameters: &[
        Parameter::new("m", "the number of traitors to tolerate", 1, 0..=3),
        Parameter::new("order", "the commander’s order: 1 to attack, 0 to retreat", 1, 0..=1),
        Parameter::new("round", "the length of a round, in ms", 20, 1..=10_000),
        Parameter::new(
            "repeat",
            "how long the generals wait after deciding before they start over, in ms; 0 means never",
            0,
            0..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "round-less",
            rule: "After the commander’s round, the lieutenants relay orders for m more rounds.",
            instead: "The lieutenants skip the last round.",
            breaks: "agreement",
        },
        Variant {
            id: "no-default",
            rule: "A missing order counts as “retreat.”",
            instead: "A missing order isn’t counted at all.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 3, default: 4, max: 10 },
};
