//! What the bully algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "bully",
    name: "Bully algorithm",
    purpose: "Elects the live process with the highest ID as the coordinator.",
    sources: &[
        "H. Garcia-Molina: Elections in a Distributed Computing System, IEEE Transactions on Computers C-31(1), 1982",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.3",
        "M. van Steen, A. Tanenbaum: Distributed Systems, 3rd edition, 2017, section 6.4",
        "A. Petrov: Database Internals, 2019, chapter 10",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::Perfect,
    assumes: "Every process knows all the IDs. Replies arrive within the timeout T, so silence means a crash. No \
              process recovers during an election. If one did, two announcements could cross in transit.",
    roles: &[
        ("follower", "follows the coordinator that it last heard from"),
        ("candidate", "has sent ELECTION to every higher process and is waiting for a reply"),
        ("waiting", "has received ALIVE and is waiting for a COORDINATOR message"),
        ("leader", "is the coordinator, because no higher process replied"),
    ],
    costs: &[
        ("messages, if the highest process crashes and the lowest notices", "N²−N−1, the worst case after a crash"),
        ("messages, if the highest process crashes and the second highest notices", "N−1"),
        ("messages, if the highest process recovers", "N−1"),
        (
            "time from noticing the crash until every process knows the winner",
            "T plus 2 message delays, or T plus 1 if the second highest notices",
        ),
        ("time from the highest process’s recovery until every process knows the winner", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  state := NORMAL; leader := the highest process"),
        line(label::NOTICE, "upon detecting the leader’s failure, state = NORMAL:  start an election"),
        line(label::RECOVER, "upon recovery:  start an election"),
        line(label::START, "to start an election:  state := CANDIDATE; leader := ⊥"),
        line(label::START, "    send ELECTION to all higher processes; wait up to T for ALIVE"),
        line(label::WIN, "upon timeout T, or immediately if no process is higher:"),
        line(label::WIN, "    state := NORMAL; leader := self; send COORDINATOR to all lower processes"),
        line(label::ANSWER, "upon ELECTION from j:  send ALIVE to j"),
        line(label::TAKE_OVER, "    if state = NORMAL:  start an election"),
        line(label::ALIVE, "upon ALIVE, state = CANDIDATE:  state := WAITING; wait up to T′ for COORDINATOR"),
        line(label::AGAIN, "upon timeout T′:  start an election"),
        line(label::FOLLOW, "upon COORDINATOR from j:  state := NORMAL; leader := j; stop waiting"),
    ],
    simplified: &[
        "This is the textbook version. In the paper, the winner first halts all lower processes, then \
         announces itself, and only then lets them resume. That way, two coordinators are never \
         active at the same time, even after a recovery.",
        "There is no failure detector, so a process notices a crash only when you ask it to start an \
         election. In the paper, the coordinator also polls the other processes periodically.",
        "Every process that receives ELECTION starts its own election, even if a higher process will also start one. \
         Some books save messages by letting the first candidate appoint the highest process that replied.",
    ],
    parameters: &[
        Parameter::new(
            "answer-timeout",
            "T, how long a candidate waits for ALIVE, in ms; it should be at least two message delays",
            25,
            1..=100_000,
        ),
        Parameter::new(
            "coordinator-timeout",
            "T′, how long a candidate waits for COORDINATOR after ALIVE, in ms; it should be at least T plus two \
             message delays",
            60,
            1..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "no-wait",
            rule: "A candidate becomes the coordinator only if no higher process replies within T.",
            instead: "A candidate sends ELECTION and declares itself the coordinator without waiting for replies.",
            breaks: "one leader",
        },
        Variant {
            id: "no-takeover",
            rule: "A process that replies to ELECTION starts its own election.",
            instead: "A process replies to ELECTION but doesn’t start its own election.",
            breaks: "everybody follows the highest",
        },
        Variant {
            id: "no-second-try",
            rule: "A process that times out waiting for COORDINATOR starts another election.",
            instead: "A process waits for the COORDINATOR message indefinitely.",
            breaks: "everybody follows the highest",
        },
        Variant {
            id: "no-recovery-election",
            rule: "A process that recovers starts an election.",
            instead: "A process that recovers waits until a coordinator announces itself.",
            breaks: "everybody follows the highest",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 16 },
};
