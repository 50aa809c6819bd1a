//! What mutual exclusion by a central server assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "central-server-mutex",
    name: "Central-server mutual exclusion",
    purpose: "A lock server admits one process at a time to the critical section and queues the other requests.",
    sources: &[
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.2 (the \
         central server algorithm)",
        "A. S. Tanenbaum, M. van Steen: Distributed Systems, 3rd edition, 2017, section 6.3 (a centralized algorithm)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "No process crashes. If the server crashed, no client could enter. If a client crashed in the critical \
              section, it would never release the lock. Messages may be reordered. Every process eventually leaves the \
              critical section.",
    roles: &[
        ("server", "grants access to the critical section but never enters it"),
        ("released", "doesn't need the critical section"),
        ("wanted", "has sent REQUEST and is waiting for GRANT"),
        ("held", "is in the critical section"),
    ],
    costs: &[
        ("messages per entry", "3, regardless of N: REQUEST and GRANT to enter, and RELEASE to leave"),
        ("time from request to entry, without contention", "2 message delays"),
        ("time from one process's exit to the next entry", "2 message delays: RELEASE and GRANT"),
    ],
    pseudocode: &[
        line("", "clients, upon start:  state := RELEASED"),
        line(label::WANT, "upon WANT, state = RELEASED:"),
        line(label::WANT, "    state := WANTED; send REQUEST to the server"),
        line(label::ENTER, "upon GRANT, state = WANTED:"),
        line(label::ENTER, "    state := HELD; enter the critical section"),
        line(label::LEAVE, "upon DONE, state = HELD:"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED"),
        line(label::LEAVE, "    send RELEASE to the server"),
        line("", "server, upon start:  holder := none; queue := ⟨⟩"),
        line(label::GRANT, "upon REQUEST from j, holder = none:"),
        line(label::GRANT, "    holder := j; send GRANT to j"),
        line(label::ENQUEUE, "upon REQUEST from j, holder ≠ none:  append j to queue"),
        line(label::RELEASE, "upon RELEASE from j, holder = j:  holder := none"),
        line(label::NEXT, "    if queue ≠ ⟨⟩:  holder := dequeue(queue)"),
        line(label::NEXT, "        send GRANT to holder"),
    ],
    simplified: &[
        "A process stays in the critical section for as long as the “Critical section” setting specifies, unless you \
         make it leave earlier.",
        "The server is always A. Orrery doesn't model electing a new server or rebuilding its queue.",
        "Crashes aren't handled. A process that recovers starts from scratch, so a restarted server doesn't know \
         which client holds the lock.",
    ],
    parameters: &[Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000)],
    variants: &[
        Variant {
            id: "grant-at-once",
            rule: "The server doesn't send GRANT while another client holds the lock.",
            instead: "The server grants every request as soon as it arrives.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-queue",
            rule: "The server queues any request that it can't grant yet.",
            instead: "The server drops any request that it can't grant immediately.",
            breaks: "every request enters",
        },
        Variant {
            id: "last-first",
            rule: "The server grants the oldest request in its queue.",
            instead: "The server grants the newest request in its queue.",
            breaks: "first come, first served",
        },
    ],
    processes: ProcessRange { min: 3, default: 4, max: 12 },
};
