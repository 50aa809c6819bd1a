//! What mutual exclusion by a central server assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "central-server-mutex",
    name: "Central-server mutual exclusion",
    purpose: "Lets at most one process at a time into the critical section: whoever the server has granted it to.",
    sources: &[
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.2 (the \
         central server algorithm)",
        "A. S. Tanenbaum, M. van Steen: Distributed Systems, 3rd edition, 2017, section 6.3 (a centralized algorithm)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "Nobody crashes: without the server nobody enters, and whoever crashes inside never gives the critical section \
              back. Messages may overtake one another. Whoever is inside leaves some day.",
    roles: &[
        ("server", "grants the critical section, and never enters it"),
        ("released", "wants nothing"),
        ("wanted", "has asked the server and waits for the GRANT"),
        ("held", "is in the critical section"),
    ],
    costs: &[
        (
            "messages for one entry",
            "3: REQUEST and GRANT to enter, RELEASE after leaving, however many processes there are",
        ),
        ("from asking to entering, when nobody else asks", "2 message delays"),
        ("from one process leaving to the next entering", "2 message delays: RELEASE and GRANT"),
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
        line("", "server, upon start:  holder := nobody; queue := ⟨⟩"),
        line(label::GRANT, "upon REQUEST from j, holder = nobody:"),
        line(label::GRANT, "    holder := j; send GRANT to j"),
        line(label::ENQUEUE, "upon REQUEST from j, holder ≠ nobody:  append j to queue"),
        line(label::RELEASE, "upon RELEASE from j, holder = j:  holder := nobody"),
        line(label::NEXT, "    if queue ≠ ⟨⟩:  holder := the first of queue, taken out"),
        line(label::NEXT, "        send GRANT to holder"),
    ],
    simplified: &[
        "The critical section lasts as long as the parameter says; it can also be left earlier by hand.",
        "The server is always A. How processes elect one, and what a new one would have to ask, is left out.",
        "Nothing is done about crashes: a process that recovers begins anew, and a server has then forgotten who is inside.",
    ],
    parameters: &[Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000)],
    variants: &[
        Variant {
            id: "grant-at-once",
            rule: "The server grants nothing while somebody has the critical section.",
            instead: "The server grants every request as soon as it arrives.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-queue",
            rule: "A request that cannot be granted yet waits in the server's queue.",
            instead: "The server forgets a request that it cannot grant at once.",
            breaks: "every request enters",
        },
        Variant {
            id: "last-first",
            rule: "Of the requests that wait, the server grants the one that arrived first.",
            instead: "The server grants the one that arrived last.",
            breaks: "first come, first served",
        },
    ],
    processes: ProcessRange { min: 3, default: 4, max: 12 },
};
