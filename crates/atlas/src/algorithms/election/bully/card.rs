//! What the bully algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "bully",
    name: "Bully algorithm",
    purpose: "Elects the process with the highest identifier of all that are up.",
    sources: &[
        "H. Garcia-Molina: Elections in a Distributed Computing System, IEEE Transactions on Computers C-31(1), 1982",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.3",
        "M. van Steen, A. Tanenbaum: Distributed Systems, 3rd edition, 2017, section 6.4",
        "A. Petrov: Database Internals, 2019, chapter 10",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::Perfect,
    assumes: "Every process knows all identifiers. An answer arrives within the timeout T, so silence means a crash. \
              Nobody recovers while an election is going on: two announcements could cross.",
    roles: &[
        ("follower", "knows the leader, as far as it has heard"),
        ("candidate", "has asked all higher processes and waits for an answer"),
        ("waiting", "a higher process has answered and takes the election over"),
        ("leader", "no higher process has answered"),
    ],
    costs: &[
        ("messages, the highest of N is down, and the lowest notices", "N²−N−1, the worst case after a crash"),
        ("messages, the highest of N is down, and the next one notices", "N−1"),
        ("messages, the highest of N recovers", "N−1"),
        ("from noticing to everybody knowing", "T and 2 message delays; T and 1 if the next one notices"),
        ("from the highest recovering to everybody knowing", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  state := NORMAL; leader := the highest process"),
        line(label::NOTICE, "upon the leader not answering, state = NORMAL:  start an election"),
        line(label::RECOVER, "upon recovery:  start an election"),
        line(label::START, "to start an election:  state := CANDIDATE; leader := ⊥"),
        line(label::START, "    send ELECTION to all higher processes; wait until the timeout T"),
        line(label::WIN, "upon timeout T, or at once if no process is higher:"),
        line(label::WIN, "    state := NORMAL; leader := self; send COORDINATOR to all lower processes"),
        line(label::ANSWER, "upon ELECTION from j:  send ALIVE to j"),
        line(label::TAKE_OVER, "    if state = NORMAL:  start an election"),
        line(label::ALIVE, "upon ALIVE, state = CANDIDATE:  state := WAITING; wait until the timeout T′"),
        line(label::AGAIN, "upon timeout T′:  start an election"),
        line(label::FOLLOW, "upon COORDINATOR from j:  state := NORMAL; leader := j; stop waiting"),
    ],
    simplified: &[
        "This is the form of the textbooks. In the paper the winner first halts all lower processes, then announces \
         itself, and only then lets them work, so that two leaders never work at once, even when one recovers.",
        "Nobody watches the leader: a process notices the crash when it is told to start an election. In the paper the \
         leader also asks around from time to time whether everybody is well.",
        "Every process that is asked takes the election over, also when a higher one will do so anyway. Some books let \
         the first candidate name the highest that answered, which saves messages.",
    ],
    parameters: &[
        Parameter::new(
            "answer-timeout",
            "T: how long a candidate waits for an answer, in ms; two message delays at least",
            25,
            1..=100_000,
        ),
        Parameter::new(
            "coordinator-timeout",
            "T′: how long it then waits for the new leader, in ms; T and two message delays at least",
            60,
            1..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "no-wait",
            rule: "A candidate leads only if no higher process answers within T.",
            instead: "A candidate asks the higher processes, and leads without waiting for their answers.",
            breaks: "one leader",
        },
        Variant {
            id: "no-takeover",
            rule: "Whoever answers a candidate starts an election itself.",
            instead: "It answers and does nothing more.",
            breaks: "everybody follows the highest",
        },
        Variant {
            id: "no-second-try",
            rule: "Whoever waits for the new leader in vain starts another election.",
            instead: "Whoever has an answer waits for the new leader, however long it takes.",
            breaks: "everybody follows the highest",
        },
        Variant {
            id: "no-recovery-election",
            rule: "A process that recovers starts an election.",
            instead: "A process that recovers waits until it hears of a leader.",
            breaks: "everybody follows the highest",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 16 },
};
