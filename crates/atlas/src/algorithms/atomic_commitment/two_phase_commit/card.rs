//! What two-phase commit assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "two-phase-commit",
    name: "Two-phase commit",
    purpose: "Makes all processes of a transaction commit, or all abort, across crashes.",
    sources: &[
        "J. Gray: Notes on Data Base Operating Systems, Lecture Notes in Computer Science 60, 1978",
        "B. Lampson, H. Sturgis: Crash Recovery in a Distributed Data Storage System, Xerox PARC, 1976",
        "C. Mohan, B. Lindsay, R. Obermarck: Transaction Management in the R* Distributed Database Management System, \
         ACM Transactions on Database Systems 11(4), 1986 (presumed abort)",
        "P. Bernstein, V. Hadzilacos, N. Goodman: Concurrency Control and Recovery in Database Systems, 1987, chapter 7 \
         (the properties AC1–AC5, cooperative termination)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "What is forced to stable storage survives every crash. Nothing ever goes wrong by timing or crashes, but \
              while the coordinator is down, participants that voted yes may have to wait for it.",
    roles: &[
        ("coordinator", "A: asks for the votes, decides, tells everybody"),
        ("participant", "has not voted and may still abort alone"),
        ("prepared", "a participant that voted yes: in doubt, holding its locks, until it learns the decision"),
        ("committed", "a participant whose latest transaction committed"),
        ("aborted", "a participant whose latest transaction aborted"),
    ],
    costs: &[
        ("messages with N participants", "3N, and N acknowledgements"),
        ("until the participants know", "3 message delays"),
        ("until the coordinator may forget", "4 message delays"),
        ("forced writes of a commit", "2 at each participant, 1 at the coordinator"),
    ],
    pseudocode: &[
        line("", "Coordinator"),
        line(label::BEGIN, "upon COMMIT-REQUEST:  t := a new transaction; votes := ∅"),
        line(label::BEGIN, "    send PREPARE(t) to all participants; wait for votes until the timeout"),
        line(label::VOTE, "upon VOTE(t, v) from p, t undecided:  votes := votes ∪ {(p, v)}"),
        line(label::COMMIT, "when all participants voted yes:  force decision[t] := commit"),
        line(label::COMMIT, "    send DECISION(t, commit) to all participants"),
        line(label::VOTES_DUE, "upon timeout, t undecided:  abort as below"),
        line(label::ABORT, "when a participant voted no:  force decision[t] := abort"),
        line(label::ABORT, "    send DECISION(t, abort) to all participants that did not vote no"),
        line(label::ACK, "upon ACK(t) from p:  unacked[t] := unacked[t] ∖ {p}"),
        line(label::END, "when unacked[t] = ∅:  write that t has ended"),
        line(label::PRESUME, "upon recovery, t begun and undecided:  abort as above"),
        line(label::RESEND, "upon recovery, t decided and not ended:"),
        line(label::RESEND, "    send DECISION(t, decision[t]) to all participants"),
        line("", "Participant"),
        line(label::VOTE_YES, "upon PREPARE(t), st[t] = INIT, able to commit:"),
        line(label::VOTE_YES, "    force st[t] := PREPARED; send VOTE(t, yes); wait until the timeout"),
        line(label::VOTE_NO, "upon PREPARE(t), st[t] = INIT, unable to commit:"),
        line(label::VOTE_NO, "    force st[t] := ABORTED; send VOTE(t, no)"),
        line(label::DECISION, "upon DECISION(t, d), st[t] ∈ {INIT, PREPARED}:"),
        line(label::DECISION, "    force st[t] := d; release the locks"),
        line(label::ACKNOWLEDGE, "upon DECISION(t, d), in any case:  send ACK(t) to the coordinator"),
        line(label::INQUIRE, "upon timeout, st[t] = PREPARED:"),
        line(label::INQUIRE, "    send INQUIRE(t) to the coordinator and all participants; wait again"),
        line(label::RECOVER, "upon recovery, st[t] = PREPARED:  inquire as above"),
        line("", "Both"),
        line(label::ANSWER_INIT, "upon INQUIRE(t) at a participant, st[t] = INIT:  force st[t] := ABORTED"),
        line(label::ANSWER, "upon INQUIRE(t) from p, outcome d known:  send DECISION(t, d) to p"),
        line("", "upon INQUIRE(t), outcome unknown:  stay silent"),
    ],
    simplified: &[
        "One coordinator for all transactions, A. It collects the votes of one transaction at a time; participants may \
         be in doubt about several.",
        "Locks are a note at the process, not data: what the transaction does is left out, and a participant votes yes \
         unless it is told to refuse.",
        "The coordinator also writes down each transaction's number, so that none is used twice; the sources leave that \
         to the transaction manager.",
        "Aborts are acknowledged like commits, where presumed abort would save those messages, and the outcome of an \
         ended transaction stays in the log, so that you can look at it.",
        "The coordinator does not repeat a DECISION by itself until it recovers: a participant in doubt asks.",
        "A participant hears of a transaction only by PREPARE, so there is no timeout before it, and one that never \
         hears of it has nothing to decide. The sources let it abort by itself.",
        "All processes know one another. In the sources PREPARE lists the participants, so that a participant in doubt \
         knows whom to ask.",
        "A participant that has aborted because another one in doubt asked it does not vote any more; the coordinator \
         notices when its timeout is over.",
    ],
    parameters: &[
        Parameter::new("vote-timeout", "how long the coordinator waits for votes, in ms", 80, 1..=100_000),
        Parameter::new(
            "decision-timeout",
            "how long a participant in doubt waits before it asks, in ms",
            100,
            1..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "always-abort",
            rule: "When every participant has voted yes, the coordinator commits.",
            instead: "The coordinator aborts whatever the votes say: all agree, nobody blocks, and nothing is ever done.",
            breaks: "abort validity",
        },
        Variant {
            id: "cohort-timeout-abort",
            rule: "A participant that voted yes never decides by itself, however long it waits.",
            instead: "A participant that voted yes aborts when its timeout runs out.",
            breaks: "agreement",
        },
        Variant {
            id: "no-force-decision",
            rule: "The coordinator forces its decision to stable storage before it tells anybody.",
            instead: "The coordinator writes its decision down after it has told everybody.",
            breaks: "agreement",
        },
        Variant {
            id: "no-force-prepared",
            rule: "A participant forces its yes to stable storage before it votes.",
            instead: "A participant votes yes without writing it down.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
