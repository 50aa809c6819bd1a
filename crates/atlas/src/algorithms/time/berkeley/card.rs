//! What the Berkeley algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "berkeley",
    name: "Berkeley clock synchronization",
    purpose: "Brings the clocks of a group together on their average, when nobody knows the true time.",
    sources: &[
        "R. Gusella, S. Zatti: The Accuracy of the Clock Synchronization Achieved by TEMPO in Berkeley UNIX 4.3BSD, \
         IEEE Transactions on Software Engineering 15(7), 1989",
        "A. S. Tanenbaum, M. van Steen: Distributed Systems, 3rd edition, 2017, section 6.1 (3:00, 3:25 and 2:50)",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "A message takes at least d_min, and a round trip at most the master's patience. Most clocks agree within γ; \
              others may be wild. The master does not crash: without it the clocks drift apart.",
    roles: &[
        ("master", "polls, averages, and tells everybody how much to change"),
        ("client", "answers with what its clock shows"),
        ("adjusted client", "has changed its clock in this round"),
    ],
    costs: &[
        ("messages for one round", "3(N−1): a POLL, a TIME and an ADJUST for each client"),
        ("from the poll to the last adjustment", "3 message delays"),
        ("two clocks after a round", "differ by at most the sum of their RTT/2 − d_min"),
    ],
    pseudocode: &[
        line(label::POLL, "master, every period, or when asked to:"),
        line(label::POLL, "    r := r + 1; P := clock; ahead[self] := 0; send POLL(r) to all clients"),
        line(label::ANSWER, "client, upon POLL(r):  send TIME(r, clock) to the master"),
        line(label::ESTIMATE, "master, upon TIME(r, C) from q:"),
        line(label::ESTIMATE, "    RTT := clock − P;  ahead[q] := C + RTT/2 − clock"),
        line(label::ADJUST, "when all have answered, or after its patience:"),
        line(label::ADJUST, "    S := largest set of clocks that differ pairwise by at most γ"),
        line(label::ADJUST, "    mean := mean of ahead[q] over S"),
        line(label::ADJUST, "    send ADJUST(r, mean − ahead[q]) to every q that answered"),
        line(label::ADJUST, "    clock := clock + mean"),
        line(label::LATE, "        (those that are too late are left out of the round)"),
        line(label::OBEY, "client, upon ADJUST(r, δ):  clock := clock + δ"),
    ],
    simplified: &[
        "A clock is changed in one step, so that the effect of a round can be seen; the original lets it run faster or \
         slower until the difference is made up.",
        "The original measures each clock several times and keeps the best; here once a round.",
        "When the master crashes, nobody takes its place; the original elects another.",
    ],
    parameters: &[
        Parameter::new(
            "period",
            "how often the master begins a round, in ms; 0: only when its user says so",
            500,
            0..=1_000_000,
        ),
        Parameter::new("patience", "how long the master waits for answers, in ms", 100, 1..=100_000),
        Parameter::new("tolerance", "γ, by how much two clocks in the mean may differ, in ms", 200, 1..=10_000_000),
        Parameter::new("min-delay", "d_min, in ms", 1, 0..=10_000),
        Parameter::new(
            "drift-bound",
            "ρ, by how much a clock is too fast or too slow at most, in parts per million",
            100,
            0..=500_000,
        ),
    ],
    variants: &[
        Variant {
            id: "send-absolute",
            rule: "A client is told by how much to change its clock.",
            instead: "It is told what time it is, and by the time it hears that it is later.",
            breaks: "precision",
        },
        Variant {
            id: "no-rtt",
            rule: "Half of the round trip is added to the time in an answer.",
            instead: "The time is used as it came, though it is older than the master's.",
            breaks: "precision",
        },
        Variant {
            id: "mean-of-all",
            rule: "Only clocks that agree with most others enter the mean.",
            instead: "All clocks do, also those that are wild.",
            breaks: "outliers do not count",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 8 },
};
