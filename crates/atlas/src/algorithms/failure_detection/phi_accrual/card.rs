//! What the φ-accrual failure detector assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "phi-accrual",
    name: "φ-accrual failure detector",
    purpose: "Assigns each process a suspicion level based on how late its heartbeat is compared with earlier ones.",
    sources: &["N. Hayashibara, X. Défago, R. Yared, T. Katayama: The φ Accrual Failure Detector, SRDS 2004"],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::FairLoss,
    assumes: "Heartbeat inter-arrival times are roughly normally distributed, and their distribution \
              doesn’t change suddenly. Any number of processes may crash.",
    roles: &[("monitor", "monitors every other process")],
    costs: &[
        ("messages per period", "N(N−1)"),
        (
            "false suspicions",
            "one per 10^φ heartbeats with a long window; about one per 3,000 with a window of 10 and φ = 8",
        ),
        ("time to detect a crash", "the mean interval plus 5.6 standard deviations, for φ = 8"),
    ],
    pseudocode: &[
        line(label::BEAT, "every h:  send HEARTBEAT to all others"),
        line(label::NOTE, "upon HEARTBEAT from q:  add the time since the last one to window[q]"),
        line(label::OUTAGE, "    unless q was suspected, in which case the gap was an outage"),
        line(label::WAIT, "    μ, σ := mean and standard deviation of window[q]"),
        line(label::WAIT, "    φ(t) := −log10 of the probability that a heartbeat takes longer than t"),
        line(label::DOUBT, "when φ reaches 1, and when it reaches 3:  notify the application"),
        line(label::SUSPECT, "when φ reaches the threshold:  suspect q"),
    ],
    simplified: &[
        "The application is notified at three fixed values of φ. In the paper, an application can query φ at any \
         time, and each application chooses its own threshold.",
        "Orrery models the intervals with a normal distribution. Akka approximates that distribution, and Cassandra \
         uses an exponential one.",
        "The paper keeps the last 1,000 intervals without filtering them. Orrery follows Akka in ignoring outages and \
         setting a minimum standard deviation. Because the detector doesn’t learn from outages, every lost heartbeat \
         can look like a crash, no matter how common losses are.",
    ],
    parameters: &[
        Parameter::new("period", "h, the time between heartbeats, in ms", 100, 1..=100_000),
        Parameter::new("threshold", "the value of φ at which a process is suspected", 8, 4..=16),
        Parameter::new("window", "the number of intervals in the sliding window", 10, 10..=100),
        Parameter::new(
            "deviation",
            "the lowest standard deviation that the detector assumes for the intervals, in ms",
            10,
            1..=10_000,
        ),
    ],
    variants: &[
        Variant {
            id: "include-outage",
            rule: "A gap during which the process was suspected isn’t added to the window.",
            instead: "Every gap is added to the window, no matter how long it is.",
            breaks: "strong completeness",
        },
        Variant {
            id: "mean-only",
            rule: "The more the intervals vary, the longer the detector waits before it suspects a process.",
            instead: "The detector uses only the mean interval between heartbeats.",
            breaks: "eventual accuracy",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 10 },
};
