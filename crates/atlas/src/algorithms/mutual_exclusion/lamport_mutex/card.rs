//! What Lamport's mutual exclusion assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "lamport-mutex",
    name: "Lamport's mutual exclusion",
    purpose: "Lets at most one process at a time into the critical section, in the order of the requests' timestamps, by a \
              queue that everybody keeps.",
    sources: &[
        "L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, Communications of the ACM 21(7), \
         1978 (rules 1 to 5)",
        "M. Singhal, N. Shivaratri: Advanced Concepts in Operating Systems, 1994, section 6.6",
        "A. D. Kshemkalyani, M. Singhal: Distributed Computing, 2008, section 9.3",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Nobody crashes: one crashed process, even an idle one, blocks everybody who asks. Messages from one process to \
              another arrive in the order in which they were sent. Whoever is inside leaves some day.",
    roles: &[
        ("released", "wants nothing, and acknowledges every request"),
        ("wanted", "has asked everybody, and waits to be first in its queue and to hear from everybody"),
        ("held", "is in the critical section"),
    ],
    costs: &[
        ("messages for one entry", "3(N−1): a REQUEST to each of the others, an ACK from each, and a RELEASE to each"),
        ("from asking to entering, when nobody else asks", "2 message delays"),
        ("from one process leaving to the next entering", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  state := RELEASED; clock := 0; queue := ∅"),
        line(label::RECEIVE, "upon any message (t, j), first of all:  clock := max(clock, t) + 1"),
        line(label::WANT, "upon WANT, state = RELEASED:  (rule 1)"),
        line(label::WANT, "    state := WANTED; clock := clock + 1; stamp := (clock, self)"),
        line(label::WANT, "    queue := queue ∪ {stamp}; send REQUEST(stamp) to all others"),
        line(label::REQUEST, "upon REQUEST(t, j) from j:  (rule 2)"),
        line(label::REQUEST, "    queue := queue ∪ {(t, j)}; send ACK(clock, self) to j"),
        line(label::LEAVE, "upon DONE, state = HELD:  (rule 3)"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED"),
        line(label::LEAVE, "    queue := queue ∖ {stamp}; clock := clock + 1"),
        line(label::LEAVE, "    send RELEASE(clock, self) to all others"),
        line(label::RELEASE, "upon RELEASE(t, j) from j:  remove the request of j from queue  (rule 4)"),
        line(label::ENTER, "when state = WANTED, stamp is the first in queue, and a message"),
        line(label::ENTER, "with t > stamp's clock has come from each of the others:  (rule 5)"),
        line(label::ENTER, "    state := HELD; enter the critical section"),
    ],
    simplified: &[
        "The critical section lasts as long as the parameter says; it can also be left earlier by hand.",
        "The paper lets one process have the resource at first. Here it is free.",
        "Two footnotes of the paper are left out. An ACK need not be sent to a process that has been sent a later message \
         already, which saves up to N−1 messages. And from a process that comes later in the order of the names, a message with an \
         equal clock value is late enough.",
        "Nothing is done about crashes: a process that recovers begins anew, with an empty queue.",
    ],
    parameters: &[Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000)],
    variants: &[
        Variant {
            id: "own-queue-only",
            rule: "Whoever is first in its queue enters only after it has received a later message from everybody.",
            instead: "Whoever is first in its own queue enters at once.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-tiebreak",
            rule: "Of two requests with equal clock values, the one from the lower process comes first.",
            instead: "Requests with equal clock values are all first.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-ack",
            rule: "Whoever receives a request acknowledges it.",
            instead: "Requests are put into the queue, and nobody answers them.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
