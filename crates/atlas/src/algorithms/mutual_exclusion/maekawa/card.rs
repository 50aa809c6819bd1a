//! What Maekawa's algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "maekawa",
    name: "Maekawa's mutual exclusion",
    purpose: "Lets at most one process at a time into the critical section, and asks only about √N of N processes for it.",
    sources: &[
        "M. Maekawa: A √N Algorithm for Mutual Exclusion in Decentralized Systems, ACM Transactions on Computer Systems 3(2), \
         1985",
        "B. A. Sanders: The Information Structure of Distributed Mutual Exclusion Algorithms, ACM Transactions on Computer \
         Systems 5(3), 1987 (the second FAILED)",
        "M. Singhal, N. Shivaratri: Advanced Concepts in Operating Systems, 1994, section 6.8",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Nobody crashes: whoever has a crashed process in its quorum waits for ever, and the members that are locked for \
              it keep others out too. Messages from one process to another arrive in the order in which they were sent. \
              Whoever is inside leaves some day.",
    roles: &[
        ("released", "wants nothing, and is a member of quorums"),
        ("wanted", "has asked its quorum, and waits until all its members are locked"),
        ("held", "is in the critical section, and all members of its quorum are locked for it"),
    ],
    costs: &[
        (
            "messages for one entry, when nobody else asks",
            "3(K−1) with quorums of K: REQUEST, LOCKED and RELEASE for each of the other members",
        ),
        ("messages for one entry, while others ask", "up to 5(K−1) on average, with FAILED, INQUIRE and YIELD"),
        ("size of a quorum", "K ≈ √N in a projective plane, 2√N−1 in a grid"),
        ("from asking to entering, when nobody else asks", "2 message delays"),
        ("from one process leaving to the next entering", "2 message delays: RELEASE and LOCKED"),
    ],
    pseudocode: &[
        line(label::WANT, "upon WANT, state = RELEASED:"),
        line(label::WANT, "    state := WANTED; clock := clock + 1; r := (clock, self)"),
        line(label::WANT, "    send REQUEST(r) to quorum"),
        line(label::LOCKED, "upon LOCKED(r) from j:  locked := locked ∪ {j}; failed := failed ∖ {j}"),
        line(label::ENTER, "    if locked = quorum:  state := HELD; enter the critical section"),
        line(label::FAILED, "upon FAILED(r) from j:  failed := failed ∪ {j}"),
        line(label::INQUIRED, "upon INQUIRE(r) from j, state = WANTED:  inquired := inquired ∪ {j}"),
        line(label::YIELD, "when failed ≠ ∅, for every j in inquired:"),
        line(label::YIELD, "    move j from locked and inquired to failed; send YIELD(r) to j"),
        line(label::LEAVE, "upon DONE, state = HELD:"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED; send RELEASE(r) to quorum"),
        line("", "members, upon REQUEST(r):  clock := max(clock, r's clock)"),
        line(label::LOCK, "    if lock = nobody:  lock := r; send LOCKED(r) to its sender"),
        line("", "    else:  put r into queue, and"),
        line(label::FAIL, "        if lock or another request in queue is before r:  send FAILED(r)"),
        line(
            label::DISPLACE,
            "        else:  if the first in queue until now is before lock:  send FAILED to its sender",
        ),
        line(label::INQUIRE, "            send INQUIRE(lock) to its sender, if not done yet"),
        line(label::YIELDED, "upon YIELD(lock):  put lock back into queue, and as below"),
        line(label::RELEASE, "upon RELEASE(lock):  lock := nobody; then lock for the first in queue, as above"),
    ],
    simplified: &[
        "The critical section lasts as long as the parameter says; it can also be left earlier by hand.",
        "Three processes, seven and thirteen have the sets of a projective plane, as in the paper. All others stand in a grid, and a quorum \
         is a row and a column: that works for any number, and is about twice as large.",
        "The paper says RELINQUISH for YIELD. It sends no second FAILED, to a request that was the first to wait and is so no \
         longer; a variant shows the deadlock that follows.",
        "What the paper says about crashes is left out: a process that recovers begins anew, and is locked for nobody.",
    ],
    parameters: &[Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000)],
    variants: &[
        Variant {
            id: "lock-for-all",
            rule: "A member is locked for one request at a time.",
            instead: "A member says LOCKED to every request at once.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-inquire",
            rule: "A member that is locked for a later request inquires whether it can have the lock back.",
            instead: "A member waits until its lock is released.",
            breaks: "every request enters",
        },
        Variant {
            id: "no-second-failed",
            rule: "A request that waits, and is displaced by an earlier one, is told so with FAILED.",
            instead: "It is not told, as in the paper of 1985, so it does not know that it has to yield elsewhere.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 3, default: 7, max: 16 },
};
