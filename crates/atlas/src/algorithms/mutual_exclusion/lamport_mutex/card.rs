//! What Lamport's mutual exclusion assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "lamport-mutex",
    name: "Lamport's mutual exclusion",
    purpose: "Every process keeps a copy of the request queue, and processes enter the critical section one at a time \
              in timestamp order.",
    sources: &[
        "L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, Communications of the ACM 21(7), \
         1978 (rules 1 to 5)",
        "M. Singhal, N. Shivaratri: Advanced Concepts in Operating Systems, 1994, section 6.6",
        "A. D. Kshemkalyani, M. Singhal: Distributed Computing, 2008, section 9.3",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Every process must stay up, even an idle one, because any crash would block all later requests. \
              Channels are FIFO. Every process eventually leaves the critical section.",
    roles: &[
        ("released", "doesn't need the critical section, but acknowledges every request"),
        (
            "wanted",
            "has broadcast REQUEST and is waiting to reach the head of its queue and to receive a later message from \
             every other process",
        ),
        ("held", "is in the critical section"),
    ],
    costs: &[
        ("messages per entry", "3(N−1): a REQUEST, an ACK, and a RELEASE for each of the other processes"),
        ("time from request to entry, without contention", "2 message delays"),
        ("time from one process's exit to the next entry", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  state := RELEASED; clock := 0; queue := ∅"),
        line(label::RECEIVE, "upon any message (t, j), before anything else:  clock := max(clock, t) + 1"),
        line(label::WANT, "upon WANT, state = RELEASED:  (rule 1)"),
        line(label::WANT, "    state := WANTED; clock := clock + 1; ts := (clock, self)"),
        line(label::WANT, "    queue := queue ∪ {ts}; send REQUEST(ts) to all others"),
        line(label::REQUEST, "upon REQUEST(t, j) from j:  (rule 2)"),
        line(label::REQUEST, "    queue := queue ∪ {(t, j)}; send ACK(clock, self) to j"),
        line(label::LEAVE, "upon DONE, state = HELD:  (rule 3)"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED"),
        line(label::LEAVE, "    queue := queue ∖ {ts}; clock := clock + 1"),
        line(label::LEAVE, "    send RELEASE(clock, self) to all others"),
        line(label::RELEASE, "upon RELEASE(t, j) from j:  remove j's request from queue  (rule 4)"),
        line(label::ENTER, "when state = WANTED, ts is first in queue, and every other process"),
        line(label::ENTER, "has sent a message with t > the clock value of ts:  (rule 5)"),
        line(label::ENTER, "    state := HELD; enter the critical section"),
    ],
    simplified: &[
        "A process stays in the critical section for as long as the “Critical section” setting specifies, unless you \
         make it leave earlier.",
        "In the paper, one process holds the resource initially. In Orrery, the resource starts out free.",
        "Orrery omits two optimizations from the paper's footnotes. One saves up to N−1 messages by skipping the ACK \
         if the process has already sent the requester a later message. The other counts a message with an equal clock \
         value as later if its sender has a higher ID.",
        "Crashes aren't handled. A process that recovers starts from scratch with an empty queue.",
    ],
    parameters: &[Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000)],
    variants: &[
        Variant {
            id: "own-queue-only",
            rule: "A process at the head of its queue enters only after it has received a later message from every \
                   other process.",
            instead: "A process enters as soon as it is at the head of its own queue.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-tiebreak",
            rule: "When two requests have equal clock values, the one from the process with the lower ID comes first.",
            instead: "Ties aren't broken, so requests with equal clock values all count as first.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-ack",
            rule: "A process replies to every REQUEST with an ACK.",
            instead: "A process queues each REQUEST but doesn't send an ACK.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
