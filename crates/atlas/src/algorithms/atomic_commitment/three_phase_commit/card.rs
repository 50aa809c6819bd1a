//! What three-phase commit assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "three-phase-commit",
    name: "Three-phase commit",
    purpose: "Ensures that the processes in a transaction either all commit or all abort, without blocking when the \
              coordinator crashes.",
    sources: &[
        "D. Skeen: Nonblocking Commit Protocols, ACM SIGMOD International Conference on Management of Data, 1981",
        "D. Skeen, M. Stonebraker: A Formal Model of Crash Recovery in a Distributed System, IEEE Transactions on \
         Software Engineering 9(3), 1983",
        "P. Bernstein, V. Hadzilacos, N. Goodman: Concurrency Control and Recovery in Database Systems, 1987, section 7.5",
        "A. Petrov: Database Internals, 2019, chapter 13",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "A process times out only if the one that it is waiting for has crashed. A network partition violates \
              this assumption, and the two sides might then reach different decisions. Any number of processes can \
              crash.",
    roles: &[
        ("coordinator", "initially A; after a crash, the next live process"),
        ("participant", "hasn't voted yet (state q in the paper)"),
        ("wait", "has voted yes but doesn't know how the others voted (state w)"),
        ("prepared", "knows that every participant voted yes (state p)"),
        ("committed", "has committed the transaction (state c)"),
        ("aborted", "has aborted the transaction (state a)"),
        ("recovered", "has restarted after a crash, which this protocol doesn't handle"),
    ],
    costs: &[
        ("messages with N participants", "5N, compared with 3N for two-phase commit"),
        ("time until the coordinator commits", "4 message delays"),
        ("time until the participants commit", "5 message delays, compared with 3 for two-phase commit"),
    ],
    pseudocode: &[
        line("", "Coordinator"),
        line(label::BEGIN, "upon COMMIT-REQUEST:  state := WAIT; send CAN-COMMIT to all participants; start the timer"),
        line(label::VOTE, "upon VOTE(no), state = WAIT:  decide"),
        line(label::VOTE, "upon VOTE(yes) from p, state = WAIT:  record the vote"),
        line(label::PRE_COMMIT, "    when all participants have voted yes:  state := PREPARED"),
        line(label::PRE_COMMIT, "        send PRE-COMMIT to all participants; start the timer"),
        line(label::ACK, "upon ACK from p:  record it; when all participants have acknowledged:  decide"),
        line(label::ANSWERS_DUE, "upon timeout:  decide, assuming that any process that hasn't replied has crashed"),
        line(label::COMMIT, "to decide, if state = PREPARED:  state := COMMITTED; send COMMIT to all participants"),
        line(label::ABORT, "to decide, if state = WAIT:  state := ABORTED; send ABORT to all participants"),
        line("", "Participant"),
        line(label::VOTE_YES, "upon CAN-COMMIT, able to commit:  state := WAIT; send VOTE(yes); start the timer"),
        line(label::VOTE_NO, "upon CAN-COMMIT, unable to commit:  state := ABORTED; send VOTE(no)"),
        line(label::MOVE, "upon PRE-COMMIT or WAIT, undecided:"),
        line(
            label::MOVE,
            "    state := PREPARED or WAIT, respectively; coordinator := the sender; reply with ACK; restart the timer",
        ),
        line(label::OUTCOME, "upon COMMIT or ABORT, undecided:  state := COMMITTED or ABORTED, respectively"),
        line("", "Termination protocol, after the coordinator crashes"),
        line(label::COORDINATOR_DUE, "upon timeout, undecided:  coordinator := the next process"),
        line(label::HELP, "    if coordinator ≠ self:  send HELP to the coordinator; restart the timer"),
        line(label::TAKE_OVER, "    if coordinator = self, or upon HELP at an undecided participant:"),
        line(
            label::TAKE_OVER,
            "        if state = PREPARED, send PRE-COMMIT to the remaining processes; otherwise, send them WAIT",
        ),
        line(label::TAKE_OVER, "        wait for all ACKs or the timeout, then decide as above"),
        line(label::ANSWER, "upon HELP, PRE-COMMIT, or WAIT, outcome known:  reply with the outcome"),
    ],
    simplified: &[
        "Only A starts transactions, and it doesn't vote. If you raise the transaction limit above 1, every message \
         carries its transaction's number, and each process saves the highest number that it has seen.",
        "Processes take over as coordinator in alphabetical order. The paper uses an election.",
        "A transaction's state isn't saved. A process that recovers has forgotten the transaction and only \
         listens for the outcome. In the paper, a recovering process asks the others for the outcome.",
    ],
    parameters: &[
        Parameter::new(
            "answer-timeout",
            "how long a coordinator waits for replies, in ms; this should be at least two message delays",
            25,
            1..=100_000,
        ),
        Parameter::new(
            "coordinator-timeout",
            "how long a participant waits for the coordinator, in ms; this should be at least two message delays \
             longer than the reply timeout",
            60,
            1..=100_000,
        ),
        Parameter::new("transactions", "the maximum number of transactions in a run", 1, 1..=100),
    ],
    variants: &[
        Variant {
            id: "skip-pre-commit",
            rule: "No process commits until every live process knows that the vote was unanimous.",
            instead: "The coordinator commits as soon as every participant has voted yes, as in two-phase commit.",
            breaks: "agreement",
        },
        Variant {
            id: "decide-alone",
            rule: "If the coordinator stops responding, another process takes over and decides for everyone.",
            instead: "Each participant decides on its own, aborting if its state is WAIT and committing if it is \
                      PREPARED.",
            breaks: "agreement",
        },
        Variant {
            id: "skip-first-phase",
            rule: "A new coordinator makes every live process's state match its own before it decides.",
            instead: "A new coordinator decides immediately.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
