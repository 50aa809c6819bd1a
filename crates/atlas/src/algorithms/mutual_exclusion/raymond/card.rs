//! What Raymond's algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "raymond",
    name: "Raymond's mutual exclusion",
    purpose: "Provides mutual exclusion with a single token. Requests and the token travel along the edges of a \
              spanning tree.",
    sources: &[
        "K. Raymond: A Tree-Based Algorithm for Distributed Mutual Exclusion, ACM Transactions on Computer Systems 7(1), 1989",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "The tree never changes, and no process crashes. Every message arrives exactly once, but messages may be \
              reordered. Every process eventually leaves the critical section.",
    roles: &[
        ("released", "doesn't need the critical section, but forwards requests and the token"),
        ("wanted", "is in its own request queue, waiting for the token"),
        ("held", "has the token and is in the critical section"),
        ("token", "has the token but isn't using it, and sends it on request"),
    ],
    costs: &[
        (
            "messages per entry, without contention",
            "2d when the token is d edges away, so at most twice the diameter of the tree",
        ),
        ("messages per entry, when every process keeps requesting", "4(N − 1)/N, which is less than 4 in any tree"),
        ("time from request to entry, without contention", "2d message delays"),
    ],
    pseudocode: &[
        line("", "upon start:  holder := parent (self at the root); queue := ⟨⟩; asked := false"),
        line(label::WANT, "upon WANT:  state := WANTED; append self to queue"),
        line(label::REQUEST, "upon REQUEST from j:  append j to queue"),
        line(label::TOKEN, "upon TOKEN:  holder := self"),
        line(label::LEAVE, "upon DONE:  leave the critical section; state := RELEASED"),
        line("", "after each of these:  ASSIGN_PRIVILEGE; MAKE_REQUEST"),
        line("", "ASSIGN_PRIVILEGE, if holder = self, state ≠ HELD and queue ≠ ⟨⟩:"),
        line("", "    j := dequeue(queue); asked := false"),
        line(label::ENTER, "    if j = self:  state := HELD; enter the critical section"),
        line(label::PASS, "    else:  send TOKEN to j; holder := j"),
        line(label::ASK, "MAKE_REQUEST, if holder ≠ self, queue ≠ ⟨⟩ and not asked:"),
        line(label::ASK, "    asked := true; send REQUEST to holder"),
    ],
    simplified: &[
        "The paper calls the TOKEN message PRIVILEGE and uses a flag, USING, to record that a process is in the \
         critical section.",
        "Every process knows its parent from the start, whereas the paper sends INITIALIZE down the tree. The root is \
         A. If the network isn't fully connected, the tree consists of shortest paths from A.",
        "In the paper, a process that recovers rebuilds its state from its neighbors with RESTART and ADVISE \
         messages. In Orrery, the process starts from scratch without the token, so its holder pointer may be wrong.",
        "Orrery omits two of the paper's optimizations: piggybacking a REQUEST on the token, and the greedy rule that \
         lets a process jump to the head of its own queue.",
    ],
    parameters: &[
        Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000),
        Parameter::new(
            "children",
            "the maximum number of children per process in the tree, if the network is fully connected (1 gives a \
             line, and 11 gives a star)",
            2,
            1..=11,
        ),
    ],
    variants: &[
        Variant {
            id: "no-reverse",
            rule: "A process that sends the token points its holder variable at the receiver.",
            instead: "A process that sends the token keeps pointing to itself, as if it still had the token.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "ask-always",
            rule: "A process sends a single REQUEST on behalf of its whole queue.",
            instead: "A process sends another REQUEST every time its queue grows.",
            breaks: "queued once",
        },
        Variant {
            id: "no-request-back",
            rule: "If a process's queue isn't empty after it sends the token, it sends a REQUEST to get the token \
                   back.",
            instead: "A process doesn't request the token back, even if its queue isn't empty.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 12 },
};
