//! What the φ-accrual failure detector assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "phi-accrual",
    name: "φ-accrual failure detector",
    purpose: "Says how likely it is that a process has crashed, by how late its heartbeat is compared with earlier ones.",
    sources: &["N. Hayashibara, X. Défago, R. Yared, T. Katayama: The φ Accrual Failure Detector, SRDS 2004"],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::FairLoss,
    assumes: "The intervals between heartbeats go on to be distributed as they were, about normally. Any number may crash.",
    roles: &[("monitor", "watches all the others, and is watched by them")],
    costs: &[
        ("messages a period", "N(N−1)"),
        ("wrong suspicions", "one heartbeat in 10^φ with a long window; with 10 intervals one in some 3,000 for φ = 8"),
        ("until a crash is noticed", "the mean interval, and 5.6 standard deviations for φ = 8"),
    ],
    pseudocode: &[
        line(label::BEAT, "every h:  send HEARTBEAT to all others"),
        line(label::NOTE, "upon HEARTBEAT from q:  add the time since the last one to window[q]"),
        line(label::OUTAGE, "    unless q was suspected: that was no interval but an outage"),
        line(label::WAIT, "    μ, σ := mean and standard deviation of window[q]"),
        line(label::WAIT, "    φ(t) := −log10 of the chance that a heartbeat takes longer than t"),
        line(label::DOUBT, "when φ reaches 1, and when it reaches 3:  tell the application"),
        line(label::SUSPECT, "when φ reaches the threshold:  q is suspected"),
    ],
    simplified: &[
        "The application reacts at three values of φ. In the paper it can ask for φ at any time, and each application has a \
         threshold of its own.",
        "Some systems take other distributions: Cassandra an exponential one, Akka a formula that comes near the normal one.",
        "The paper keeps the last 1,000 intervals, and every one. That an outage is no interval, and that the deviation has a least \
         value, are rules of Akka. So a lost heartbeat can look like a crash each time, however often that happens.",
    ],
    parameters: &[
        Parameter::new("period", "h, the time between two heartbeats, in ms", 100, 1..=100_000),
        Parameter::new("threshold", "φ from which on a process is taken for crashed", 8, 4..=16),
        Parameter::new("window", "how many intervals are kept", 10, 10..=100),
        Parameter::new("deviation", "the least standard deviation that is reckoned with, in ms", 10, 1..=10_000),
    ],
    variants: &[
        Variant {
            id: "include-outage",
            rule: "The time for which a process was suspected is not taken for an interval.",
            instead: "Every pause is kept as an interval, however long.",
            breaks: "strong completeness",
        },
        Variant {
            id: "mean-only",
            rule: "The more the intervals have varied, the longer a process may be late.",
            instead: "Only their mean counts.",
            breaks: "eventual accuracy",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 10 },
};
