//! What Ricart and Agrawala's algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "ricart-agrawala",
    name: "Ricart–Agrawala mutual exclusion",
    purpose: "Admits one process at a time to the critical section, in timestamp order and without a coordinator.",
    sources: &[
        "G. Ricart, A. K. Agrawala: An Optimal Algorithm for Mutual Exclusion in Computer Networks, \
         Communications of the ACM 24(1), 1981",
        "L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, \
         Communications of the ACM 21(7), 1978",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.2",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "Every process must stay up, even an idle one, because any crash would block all later requests. \
              Messages may be reordered. Every process eventually leaves the critical section.",
    roles: &[
        ("released", "doesn't need the critical section, so it replies to every request immediately"),
        ("wanted", "has broadcast REQUEST and is waiting for a REPLY from every other process"),
        ("held", "is in the critical section and defers every request until it leaves"),
    ],
    costs: &[
        ("messages per entry", "2(N−1): a REQUEST and a REPLY for each of the other processes"),
        ("time from request to entry, without contention", "2 message delays"),
        ("time from one process's exit to the next entry", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  state := RELEASED; clock := 0; deferred := ∅"),
        line(label::WANT, "upon WANT, state = RELEASED:"),
        line(label::WANT, "    state := WANTED; clock := clock + 1; ts := (clock, self)"),
        line(label::WANT, "    awaiting := others; send REQUEST(ts) to all others"),
        line(label::REQUEST, "upon REQUEST(t, j) from j:"),
        line(label::REQUEST, "    clock := max(clock, t) + 1"),
        line(label::DEFER, "    if state = HELD, or state = WANTED and ts < (t, j):"),
        line(label::DEFER, "        deferred := deferred ∪ {j}"),
        line(label::GRANT, "    else:  send REPLY to j"),
        line(label::REPLY, "upon REPLY from j:  awaiting := awaiting ∖ {j}"),
        line(label::ENTER, "when state = WANTED and awaiting = ∅:"),
        line(label::ENTER, "    state := HELD; enter the critical section"),
        line(label::LEAVE, "upon DONE, state = HELD:"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED"),
        line(label::LEAVE, "    send REPLY to every j in deferred; deferred := ∅"),
    ],
    simplified: &[
        "A process stays in the critical section for as long as the “Critical section” setting specifies, unless you \
         make it leave earlier.",
        "The paper tracks the highest sequence number seen and adds one for each new request. Orrery uses a Lamport \
         clock, which also ticks when a request arrives. This can change the numbers and therefore the order of \
         concurrent requests, but both versions grant requests in timestamp order.",
        "Joining, leaving, and failure detection aren't included. A process that recovers starts from scratch without \
         notifying the others, so it never sends the replies that it had deferred.",
    ],
    parameters: &[
        Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000),
        Parameter::new("first-clock", "initial value of A's clock", 0, 0..=1_000),
        Parameter::new(
            "clock-step",
            "how far apart the clocks start (B's is this far ahead of A's, and so on)",
            0,
            0..=1_000,
        ),
    ],
    variants: &[
        Variant {
            id: "no-tiebreak",
            rule: "When two requests have equal clock values, the one from the process with the lower ID comes first.",
            instead: "A waiting process defers only requests with a higher clock value, so it replies when there is a \
                      tie.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-clock-merge",
            rule: "Receiving a request advances the clock past the request's timestamp.",
            instead: "Receiving a request doesn't change the clock, so a process's next request can have a lower \
                      timestamp than a request it has already replied to.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "reply-while-held",
            rule: "A process in the critical section defers every request until it leaves.",
            instead: "A process in the critical section replies to every request immediately.",
            breaks: "mutual exclusion",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
