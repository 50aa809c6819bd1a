//! What NTP's offset assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "ntp-offset",
    name: "NTP offset and selection",
    purpose: "Estimates a clock's offset from the true time by querying several servers, a minority of which may be \
              wrong.",
    sources: &[
        "D. L. Mills: Internet Time Synchronization: The Network Time Protocol, \
         IEEE Transactions on Communications 39(10), 1991",
        "D. Mills, J. Martin, J. Burbank, W. Kasch: Network Time Protocol Version 4, RFC 5905, 2010, sections 8 to 11",
        "K. Marzullo: Maintaining the Time in a Distributed System, PhD thesis, Stanford University, 1984",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::Byzantine,
    links: LinkGuarantee::FairLoss,
    assumes: "A majority of the servers that reply have the correct time, and the others may report anything. Clocks \
              drift at a rate of at most ρ. Messages can take any amount of time, but longer delays widen the error \
              bound.",
    roles: &[
        (
            "client without the time",
            "has no replies yet, or can't find an offset that most of the responding servers agree on",
        ),
        ("client with the time", "has found an interval that contains its offset"),
        ("server", "replies with the times at which it received the request and sent the reply"),
    ],
    costs: &[
        ("messages per poll", "2 per server: NTP and NTP-R"),
        ("time from a poll until the samples arrive", "2 message delays plus the server's processing time"),
        ("error of one sample", "at most δ/2, plus 2ρ times the duration of the exchange"),
    ],
    pseudocode: &[
        line(label::POLL, "client, every period or on request:"),
        line(label::POLL, "    T1 := clock; send NTP(T1) to every server"),
        line(label::QUESTION, "server, upon NTP(T1) from q:  T2 := clock"),
        line(label::ANSWER, "    when the reply is ready:  T3 := clock; send NTP-R(T1, T2, T3) to q"),
        line(label::DISCARD, "client, upon NTP-R that matches no pending request:  drop it"),
        line(label::SAMPLE, "client, upon NTP-R(T1, T2, T3) from s:  T4 := clock"),
        line(label::SAMPLE, "    θ := ((T2 − T1) + (T3 − T4)) / 2"),
        line(label::SAMPLE, "    δ := (T4 − T1) − (T3 − T2)"),
        line(label::SAMPLE, "    add (θ, δ) to the samples from s, keeping only the last 8"),
        line(label::SELECT, "    for each server:  take the sample with the smallest δ"),
        line(label::SELECT, "        the server's interval := θ ± (δ/2 + 2ρ · age of the sample)"),
        line(label::SELECT, "    offset := the range from the lowest to the highest point"),
        line(label::SELECT, "        that lies in a majority of the intervals"),
        line(label::NO_MAJORITY, "    if there is no such point:  the offset is unknown"),
    ],
    simplified: &[
        "The client only computes the offset. Real NTP uses the offset to slew (gradually adjust) the clock by at most \
         500 parts per million, and steps the clock if the offset stays above 128 ms.",
        "The RFC selects the largest group of servers that agree and then discards outliers by jitter. Orrery uses the \
         interval that spans every offset on which a majority of the servers agree. This interval contains the true \
         time whenever a majority of the servers are correct.",
        "The RFC uses each sample only once, and its error bound includes clock resolution and jitter. Orrery's \
         error bound accounts only for delay and drift.",
        "Every server is at stratum 1, so servers don't query one another. The polling interval is fixed.",
    ],
    parameters: &[
        Parameter::new(
            "period",
            "time between polls, in ms (0 means that you start each poll manually)",
            1_000,
            0..=1_000_000,
        ),
        Parameter::new("turnaround", "how long a server takes to reply, in ms", 1, 0..=10_000),
        Parameter::new("drift-bound", "ρ, the maximum drift rate of a clock, in parts per million", 100, 0..=500_000),
    ],
    variants: &[
        Variant {
            id: "average-all-samples",
            rule: "For each server, the client uses the sample with the smallest round-trip delay.",
            instead: "The client averages all of a server's samples, so queuing delays in one direction bias the \
                      offset.",
            breaks: "most servers are believed",
        },
        Variant {
            id: "no-selection",
            rule: "The client uses the interval on which a majority of the servers agree.",
            instead: "The client averages the offsets of all servers, including falsetickers.",
            breaks: "most servers are believed",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 8 },
};
