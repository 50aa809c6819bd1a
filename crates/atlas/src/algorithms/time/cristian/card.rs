//! What Cristian's synchronisation assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "cristian",
    name: "Cristian clock synchronization",
    purpose: "Reads a time server's clock over a network and gives an error bound for the reading.",
    sources: &[
        "F. Cristian: Probabilistic Clock Synchronization, Distributed Computing 3, 1989",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 14.3",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Every message takes at least d_min, and eventually some round trip takes no longer than the reply \
              timeout. Clocks drift at a rate of at most ρ. The server's clock must be correct, or every client \
              inherits its error.",
    roles: &[
        ("server", "replies with its clock reading"),
        ("client", "requests the time periodically, or when you tell it to"),
        ("waits for the time", "has sent TIME-REQ and is waiting for the reply"),
        ("slows its clock", "was ahead, so it runs its clock 10% slower until the clock is correct"),
        ("has read the time", "matched the server's clock to within the error bound at its last reading"),
    ],
    costs: &[
        ("messages per reading", "2: TIME-REQ and TIME-RESP"),
        ("time to get a reading", "2 message delays"),
        ("error of one reading", "at most RTT/2 − d_min, plus 2ρ·RTT for drift"),
    ],
    pseudocode: &[
        line(label::ASK, "client, every period or on request:"),
        line(label::ASK, "    rid := rid + 1; T0 := clock; send TIME-REQ(rid) to the server"),
        line(label::SERVE, "server, upon TIME-REQ(r) from q:  send TIME-RESP(r, clock) to q"),
        line(label::RETRY, "client, when no reply arrives within the reply timeout:  send a new request"),
        line(label::DISCARD, "upon TIME-RESP(r, T), r ≠ rid:  drop it"),
        line(label::ACCEPT, "upon TIME-RESP(rid, T):"),
        line(label::ACCEPT, "    T1 := clock; RTT := T1 − T0; target := T + RTT/2"),
        line(label::ACCEPT, "    err := RTT/2 − d_min + 2ρ·RTT"),
        line(label::FORWARD, "    if target ≥ T1:  clock := target"),
        line(label::SLEW, "    else:  slow the clock until it has lost T1 − target"),
        line(label::SLEWED, "when the clock has lost that much, or before the next request:  restore its normal rate"),
    ],
    simplified: &[
        "A clock that is behind jumps forward in one step, whereas in the paper it catches up gradually. \
         A clock that is ahead is always slowed down, no matter how far ahead it is.",
        "The paper adds a drift correction to the estimate T + RTT/2, which halves the drift term in the error bound.",
        "The paper limits the number of attempts. In Orrery, a client retries until it succeeds.",
        "The paper calculates how often to read the clock for a given precision. In Orrery, you set “Request interval” \
         and “Reply timeout” yourself.",
    ],
    parameters: &[
        Parameter::new("period", "time between requests, in ms (0: only when you ask for one)", 200, 0..=1_000_000),
        Parameter::new("max-rtt", "how long a client waits for a reply before it retries, in ms", 30, 1..=100_000),
        Parameter::new("min-delay", "d_min, the minimum message delay, in ms", 1, 0..=10_000),
        Parameter::new("drift-bound", "ρ, the maximum drift rate of a clock, in parts per million", 100, 0..=500_000),
    ],
    variants: &[
        Variant {
            id: "use-server-time",
            rule: "The client adds half the round-trip time to the server's time.",
            instead: "The client uses the server's time unchanged, ignoring the time that the reply spent in transit.",
            breaks: "reading within its error",
        },
        Variant {
            id: "step-back",
            rule: "A clock that is ahead is slowed down until it is correct.",
            instead: "A clock that is ahead is set back immediately.",
            breaks: "time never goes back",
        },
        Variant {
            id: "accept-old-reply",
            rule: "The client accepts only the reply to its latest request.",
            instead: "The client accepts any reply, but measures the round-trip time from its latest request.",
            breaks: "reading within its error",
        },
    ],
    processes: ProcessRange { min: 2, default: 2, max: 8 },
};
