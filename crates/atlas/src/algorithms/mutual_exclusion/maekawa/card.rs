//! What Maekawa's algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "maekawa",
    name: "Maekawa's mutual exclusion",
    purpose: "Provides mutual exclusion. A process needs permission from only a quorum of about √N of the N processes.",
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
    assumes: "No process crashes. A requester with a crashed process in its quorum would wait forever, and the votes \
              that it holds would block other requesters too. Channels are FIFO. Every process eventually leaves the \
              critical section.",
    roles: &[
        ("released", "doesn't need the critical section, but votes on other processes' requests"),
        ("wanted", "has sent REQUEST to its quorum and is waiting for every member's vote"),
        ("held", "is in the critical section and holds the vote of every member of its quorum"),
    ],
    costs: &[
        (
            "messages per entry, without contention",
            "3(K−1) for quorums of size K: a REQUEST, a LOCKED, and a RELEASE for each of the other members",
        ),
        ("messages per entry, under contention", "up to 5(K−1) on average, including FAILED, INQUIRE, and YIELD"),
        ("size of a quorum", "K ≈ √N in a projective plane, 2√N−1 in a grid"),
        ("time from request to entry, without contention", "2 message delays"),
        ("time from one process's exit to the next entry", "2 message delays: RELEASE and LOCKED"),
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
        line(label::LOCK, "    if lock = none:  lock := r; send LOCKED(r) to its sender"),
        line("", "    else:  add r to queue"),
        line(label::FAIL, "        if lock or another request in queue precedes r:  send FAILED(r)"),
        line("", "        else:"),
        line(
            label::DISPLACE,
            "            if r replaced h as the head of queue, and h precedes lock:  send FAILED(h) to h's sender",
        ),
        line(label::INQUIRE, "            send INQUIRE(lock) to lock's sender, unless already sent"),
        line(label::YIELDED, "upon YIELD(lock):  put lock back in queue, then continue as for RELEASE"),
        line(label::RELEASE, "upon RELEASE(lock):  lock := none"),
        line(label::RELEASE, "    if queue isn't empty:  move its head to lock; send LOCKED(lock) to lock's sender"),
    ],
    simplified: &[
        "A process stays in the critical section for as long as the “Critical section” setting specifies, unless you \
         make it leave earlier.",
        "With 3, 7, or 13 processes, the quorums come from a projective plane, as in the paper. Otherwise, the \
         processes form a grid, and a quorum is one row plus one column. The grid works for any N, but the quorums are \
         about twice as large.",
        "The paper calls the YIELD message RELINQUISH. The paper's algorithm also doesn't send FAILED to a request \
         that loses its position at the head of the queue. Disable the “FAILED on displacement” rule to see the \
         resulting deadlock.",
        "The paper's crash handling isn't included. A process that recovers starts from scratch and forgets its vote.",
    ],
    parameters: &[Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000)],
    variants: &[
        Variant {
            id: "lock-for-all",
            rule: "A quorum member votes for only one request at a time.",
            instead: "A quorum member immediately replies to every request with LOCKED.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-inquire",
            rule: "When a member receives a request that precedes the one it voted for, it sends INQUIRE to get \
                   its vote \
                   back.",
            instead: "A member never sends INQUIRE, so it gets its vote back only when a RELEASE arrives.",
            breaks: "every request enters",
        },
        Variant {
            id: "no-second-failed",
            rule: "When an earlier request displaces the head of the queue, the member sends FAILED to the displaced \
                   requester.",
            instead: "As in the 1985 paper, the displaced requester doesn't get a FAILED message, so it doesn't know that it \
                      should yield its other votes.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 3, default: 7, max: 16 },
};
