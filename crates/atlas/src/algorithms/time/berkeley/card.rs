//! What the Berkeley algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "berkeley",
    name: "Berkeley clock synchronization",
    purpose: "Synchronizes a group of clocks to their average when no process has an accurate time source.",
    sources: &[
        "R. Gusella, S. Zatti: The Accuracy of the Clock Synchronization Achieved by TEMPO in Berkeley UNIX 4.3BSD, \
         IEEE Transactions on Software Engineering 15(7), 1989",
        "A. S. Tanenbaum, M. van Steen: Distributed Systems, 3rd edition, 2017, section 6.1 (3:00, 3:25 and 2:50)",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "Every message takes at least d_min, and every round trip finishes before the master times out. Most \
              clocks are within γ of one another, but the others may be far off. The master must not crash, because \
              the clocks would drift apart without it.",
    roles: &[
        ("master", "is the coordinator, which polls the clocks and sends each client an adjustment"),
        ("client", "replies to POLL with its clock reading"),
        ("adjusted client", "has adjusted its clock in this round"),
    ],
    costs: &[
        ("messages per round", "3(N−1): a POLL, a TIME, and an ADJUST for each client"),
        ("time from the poll to the last adjustment", "3 message delays"),
        (
            "skew between two clocks after a round",
            "at most the sum of their reading errors, each of which is at most RTT/2 − d_min",
        ),
    ],
    pseudocode: &[
        line(label::POLL, "master, every period or on request:"),
        line(label::POLL, "    r := r + 1; P := clock; ahead[self] := 0; send POLL(r) to all clients"),
        line(label::ANSWER, "client, upon POLL(r):  send TIME(r, clock) to the master"),
        line(label::ESTIMATE, "master, upon TIME(r, C) from q:"),
        line(label::ESTIMATE, "    RTT := clock − P;  ahead[q] := C + RTT/2 − clock"),
        line(label::ADJUST, "master, when every client has replied or the timeout expires:"),
        line(label::ADJUST, "    S := largest set of clocks that differ pairwise by at most γ"),
        line(label::ADJUST, "    mean := average of ahead[q] over all q in S"),
        line(label::ADJUST, "    send ADJUST(r, mean − ahead[q]) to every q that replied"),
        line(label::ADJUST, "    clock := clock + mean"),
        line(label::LATE, "        (a client that replies too late misses this round)"),
        line(label::OBEY, "client, upon ADJUST(r, δ):  clock := clock + δ"),
    ],
    simplified: &[
        "Clocks are adjusted in one step, so that you can see the effect of a round. The original algorithm speeds up \
         or slows down each clock until it is correct.",
        "The master reads each clock once per round. The original algorithm takes several readings and keeps the best \
         one.",
        "A crashed master isn't replaced. The original algorithm elects a new master.",
    ],
    parameters: &[
        Parameter::new(
            "period",
            "time between rounds, in ms (0 means that you start each round manually)",
            500,
            0..=1_000_000,
        ),
        Parameter::new("patience", "how long the master waits for replies, in ms", 100, 1..=100_000),
        Parameter::new(
            "tolerance",
            "γ, how far apart two clocks can be and still both count toward the average, in ms",
            200,
            1..=10_000_000,
        ),
        Parameter::new("min-delay", "d_min, the minimum message delay, in ms", 1, 0..=10_000),
        Parameter::new("drift-bound", "ρ, the maximum drift rate of a clock, in parts per million", 100, 0..=500_000),
    ],
    variants: &[
        Variant {
            id: "send-absolute",
            rule: "The master sends each client a relative adjustment.",
            instead: "The master sends the absolute time, which is already out of date when it arrives.",
            breaks: "precision",
        },
        Variant {
            id: "no-rtt",
            rule: "The master adds half the round-trip time to each clock reading.",
            instead: "The master uses each reading unchanged, ignoring the time that the reply spent in transit.",
            breaks: "precision",
        },
        Variant {
            id: "mean-of-all",
            rule: "The average includes only the largest set of clocks that agree with one another.",
            instead: "The average includes every clock, even outliers.",
            breaks: "outliers do not count",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 8 },
};
