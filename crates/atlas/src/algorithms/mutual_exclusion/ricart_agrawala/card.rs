//! What Ricart and Agrawala's algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "ricart-agrawala",
    name: "Ricart–Agrawala mutual exclusion",
    purpose: "Lets at most one process at a time into the critical section, in the order of the requests' stamps, \
              without a coordinator.",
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
    assumes: "Nobody crashes: one crashed process, even an idle one, blocks everybody who asks. Messages may overtake \
              one another. Whoever is inside leaves some day.",
    roles: &[
        ("released", "wants nothing, and agrees to every request"),
        ("wanted", "has asked everybody and waits for the last permission"),
        ("held", "is in the critical section, and answers nobody until it leaves"),
    ],
    costs: &[
        ("messages for one entry", "2(N−1): a REQUEST to each of the others and a REPLY from each"),
        ("from asking to entering, when nobody else asks", "2 message delays"),
        ("from one process leaving to the next entering", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  state := RELEASED; clock := 0; deferred := ∅"),
        line(label::WANT, "upon WANT, state = RELEASED:"),
        line(label::WANT, "    state := WANTED; clock := clock + 1; stamp := (clock, self)"),
        line(label::WANT, "    awaiting := others; send REQUEST(stamp) to all others"),
        line(label::REQUEST, "upon REQUEST(t, j) from j:"),
        line(label::REQUEST, "    clock := max(clock, t) + 1"),
        line(label::DEFER, "    if state = HELD, or state = WANTED and stamp < (t, j):"),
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
        "The critical section lasts as long as the parameter says; it can also be left earlier by hand.",
        "The paper keeps “the highest sequence number seen” and adds one when asking; here the clock also ticks when a \
         request arrives, as Lamport's clock does. So a request may carry another number than in the paper, and come before or after \
         another one; in both, the requests enter in the order of their timestamps.",
        "How nodes join, leave and are noticed to have failed is left out. A process that recovers begins anew, and nobody \
         learns of it: permissions that it owed stay missing.",
    ],
    parameters: &[
        Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000),
        Parameter::new("first-clock", "what A's clock starts at", 0, 0..=1_000),
        Parameter::new("clock-step", "how much further each process's clock starts than the one before", 0, 0..=1_000),
    ],
    variants: &[
        Variant {
            id: "no-tiebreak",
            rule: "Of two requests with equal clock values, the one from the lower process comes first.",
            instead: "Whoever wants to enter defers only requests with a greater clock value, and agrees to an equal one.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-clock-merge",
            rule: "A request that arrives moves the clock past its own stamp.",
            instead: "A request that arrives leaves the clock alone, so a later request may carry a smaller stamp than one \
                      that was agreed to before.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "reply-while-held",
            rule: "Whoever is inside answers nobody until it leaves.",
            instead: "Whoever is inside agrees to every request at once.",
            breaks: "mutual exclusion",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
