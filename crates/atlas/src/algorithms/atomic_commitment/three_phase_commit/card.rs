//! What three-phase commit assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "three-phase-commit",
    name: "Three-phase commit",
    purpose: "Makes all processes of a transaction commit, or all abort, without waiting for a crashed coordinator.",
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
    assumes: "A message that does not come in time means that its sender has crashed. A network that is cut in two breaks \
              this: both sides decide, and perhaps not alike. Any number of processes may crash.",
    roles: &[
        ("coordinator", "A; if it crashes, the next one that is up"),
        ("participant", "has not voted (q in the paper)"),
        ("wait", "has voted yes and does not know how the others voted (w)"),
        ("prepared", "knows that all have voted yes (p)"),
        ("committed", "the transaction has committed here (c)"),
        ("aborted", "the transaction has aborted here (a)"),
        ("recovered", "back after a crash, which the protocol does not foresee"),
    ],
    costs: &[
        ("messages with N participants", "5N, where two-phase commit takes 3N"),
        ("until the coordinator commits", "4 message delays"),
        ("until the participants commit", "5 message delays, where two-phase commit takes 3"),
    ],
    pseudocode: &[
        line("", "Coordinator"),
        line(label::BEGIN, "upon COMMIT-REQUEST:  state := WAIT; send CAN-COMMIT to all; wait until the timeout"),
        line(label::VOTE, "upon VOTE(no), state = WAIT:  decide"),
        line(label::VOTE, "upon VOTE(yes) from p, state = WAIT:  note p"),
        line(label::PRE_COMMIT, "    when all have voted yes:  state := PREPARED"),
        line(label::PRE_COMMIT, "        send PRE-COMMIT to all; wait until the timeout"),
        line(label::ACK, "upon ACK from p:  note p; when all have acknowledged:  decide"),
        line(label::ANSWERS_DUE, "upon timeout:  decide; whoever has not answered has crashed"),
        line(label::COMMIT, "to decide, state = PREPARED:  state := COMMITTED; send COMMIT to all"),
        line(label::ABORT, "to decide, state = WAIT:  state := ABORTED; send ABORT to all"),
        line("", "Participant"),
        line(label::VOTE_YES, "upon CAN-COMMIT, able to commit:  state := WAIT; send VOTE(yes)"),
        line(label::VOTE_NO, "upon CAN-COMMIT, unable to commit:  state := ABORTED; send VOTE(no)"),
        line(label::MOVE, "upon PRE-COMMIT or WAIT, undecided:"),
        line(label::MOVE, "    state := PREPARED or WAIT; send ACK to the sender, now the coordinator"),
        line(label::OUTCOME, "upon COMMIT or ABORT, undecided:  state := COMMITTED or ABORTED"),
        line("", "Termination, when the coordinator has crashed"),
        line(label::COORDINATOR_DUE, "upon timeout, undecided:  coordinator := the next process"),
        line(label::HELP, "    coordinator ≠ self:  send HELP to it; wait again"),
        line(label::TAKE_OVER, "    coordinator = self, and upon HELP, undecided:"),
        line(label::TAKE_OVER, "        send PRE-COMMIT if state = PREPARED, else WAIT, to all that are left"),
        line(label::TAKE_OVER, "        wait for all ACKs or the timeout, then decide as above"),
        line(label::ANSWER, "upon HELP, PRE-COMMIT or WAIT, outcome known:  send it to the sender"),
    ],
    simplified: &[
        "There is one transaction in a run, and its coordinator, A, has no vote of its own.",
        "Who takes over is settled by the order of the names; the paper leaves it to an election.",
        "Nothing is written to stable storage. A process that recovers has forgotten the transaction, and only listens \
         for the outcome; the paper lets it ask the others.",
    ],
    parameters: &[
        Parameter::new(
            "answer-timeout",
            "how long a coordinator waits for answers, in ms; two message delays at least",
            25,
            1..=100_000,
        ),
        Parameter::new(
            "coordinator-timeout",
            "how long a participant waits for the coordinator, in ms; two message delays more at least",
            60,
            1..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "skip-pre-commit",
            rule: "Nobody commits before everybody knows that all have voted yes.",
            instead: "The coordinator commits as soon as all have voted yes, as in two-phase commit.",
            breaks: "agreement",
        },
        Variant {
            id: "decide-alone",
            rule: "If the coordinator is silent, another process takes its place, and decides for all.",
            instead: "Each participant decides for itself: in WAIT it aborts, in PREPARED it commits.",
            breaks: "agreement",
        },
        Variant {
            id: "skip-first-phase",
            rule: "Whoever takes over first brings everybody into its own state, and only then decides.",
            instead: "Whoever takes over decides at once.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
