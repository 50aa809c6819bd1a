//! What Raymond's algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "raymond",
    name: "Raymond's mutual exclusion",
    purpose: "Lets one process at a time into the critical section, by a token that is asked for and passed along a tree.",
    sources: &[
        "K. Raymond: A Tree-Based Algorithm for Distributed Mutual Exclusion, ACM Transactions on Computer Systems 7(1), 1989",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "The tree never changes, and nobody crashes. Every message arrives once; messages may overtake one another. \
              Whoever is inside leaves some day.",
    roles: &[
        ("released", "wants nothing itself, and passes on requests and the token"),
        ("wanted", "stands in its own queue and waits for the token"),
        ("held", "has the token and is in the critical section"),
        ("token", "has the token and wants nothing: passes it on when asked"),
    ],
    costs: &[
        (
            "messages for one entry, when nobody else asks",
            "2d, where the token is d edges away: at most twice the diameter of the tree",
        ),
        ("messages for one entry, when everybody asks all the time", "4(N − 1)/N: fewer than 4, in any tree"),
        ("from asking to entering, when nobody else asks", "2d message delays"),
    ],
    pseudocode: &[
        line("", "upon start:  holder := parent, at the root self; queue := ⟨⟩; asked := false"),
        line(label::WANT, "upon WANT:  state := WANTED; append self to queue"),
        line(label::REQUEST, "upon REQUEST from j:  append j to queue"),
        line(label::TOKEN, "upon TOKEN:  holder := self"),
        line(label::LEAVE, "upon DONE:  leave the critical section; state := RELEASED"),
        line("", "after each of these:  ASSIGN_PRIVILEGE; MAKE_REQUEST"),
        line("", "ASSIGN_PRIVILEGE, if holder = self, state ≠ HELD and queue ≠ ⟨⟩:"),
        line("", "    j := the first of queue, taken out; asked := false"),
        line(label::ENTER, "    if j = self:  state := HELD; enter the critical section"),
        line(label::PASS, "    else:  send TOKEN to j; holder := j"),
        line(label::ASK, "MAKE_REQUEST, if holder ≠ self, queue ≠ ⟨⟩ and not asked:"),
        line(label::ASK, "    asked := true; send REQUEST to holder"),
    ],
    simplified: &[
        "The paper calls the TOKEN message PRIVILEGE, and has a flag USING for state = HELD.",
        "Everybody knows its parent from the start, where the paper sends INITIALIZE down the tree. The root is A. If links \
         are missing, the tree consists of shortest paths from A.",
        "The paper's recovery is left out, in which a process rebuilds its state from its neighbours by RESTART and ADVISE. \
         Here it begins anew without the token, and may point the wrong way.",
        "Two savings of the paper are left out: a REQUEST that rides on the token, and the greedy rule by which a process \
         goes to the front of its own queue.",
    ],
    parameters: &[
        Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000),
        Parameter::new("children", "children of a process, where all are linked: 1 is a line, 11 a star", 2, 1..=11),
    ],
    variants: &[
        Variant {
            id: "no-reverse",
            rule: "Whoever sends the token points to its receiver from then on.",
            instead: "It goes on pointing to itself, as if the token were still there.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "ask-always",
            rule: "A process asks once for all who wait in its queue.",
            instead: "It sends another REQUEST for each one who joins the queue.",
            breaks: "queued once",
        },
        Variant {
            id: "no-request-back",
            rule: "Whoever sends the token away while others wait in its queue asks for it back.",
            instead: "It counts them as asked for, and sends no REQUEST after the token.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 12 },
};
