//! What Multi-Paxos assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "multi-paxos",
    name: "Multi-Paxos",
    purpose: "Lets processes execute the same commands in the same order, although some crash and messages are lost.",
    sources: &[
        "L. Lamport: Paxos Made Simple, ACM SIGACT News 32(4), 2001, section 3",
        "T. Chandra, R. Griesemer, J. Redstone: Paxos Made Live, PODC 2007",
        "R. van Renesse, D. Altinbuken: Paxos Made Moderately Complex, ACM Computing Surveys 47(3), 2015",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "More than half of the processes are up, or come back. For progress, one leader must last for some time.",
    roles: &[
        ("follower", "accepts, and executes what is chosen"),
        ("preparing", "asks for promises, to become the leader"),
        ("leader", "gives each command its place"),
    ],
    costs: &[
        ("messages for a command at the leader", "3(N−1): ACCEPT, ACCEPTED, COMMIT"),
        ("until it is chosen", "2 message delays; 4 until the client of another process has its answer"),
        ("to take over", "2(N−1) messages and 2 delays, then votes on each place that is not known to be chosen"),
    ],
    pseudocode: &[
        line(label::ASK, "client, upon READ or WRITE:  send REQUEST(c) to the leader, and again until c is executed"),
        line(
            label::PREPARE,
            "upon no word from a leader:  b := a higher ballot; send PREPARE(b, first place that is not chosen)",
        ),
        line(
            label::PROMISE,
            "upon PREPARE(b, i), b not below promised:  promised := b; send PROMISE(b, all accepted from i on)",
        ),
        line(label::REFUSE, "upon anything in a ballot below promised:  send NACK(promised)"),
        line(label::PROMISED, "upon PROMISE(b, accepted):  note it"),
        line(label::LEAD, "    promises from a majority:  lead in b"),
        line(label::COMPLETE, "        for each place in them:  propose what was accepted in the highest ballot"),
        line(label::FILL, "        for each gap between them:  propose an empty place"),
        line(label::PROPOSE, "leader, upon REQUEST(c), c new:  propose c for the next place"),
        line(label::ACCEPT, "propose c for i:  accept it, send ACCEPT(b, i, c) to all"),
        line(
            label::ACCEPT,
            "upon ACCEPT(b, i, c), b not below promised:  promised := b; log[i] := (b, c); send ACCEPTED(b, i)",
        ),
        line(label::VOTE, "leader, upon ACCEPTED(b, i):  note it"),
        line(label::CHOSEN, "    a majority has accepted all up to i:  committed := i"),
        line(label::COMMIT, "    and every so often:  send COMMIT(b, committed) to all"),
        line(label::ASK_AGAIN, "    every so often:  send ACCEPT again to all whose vote is missing"),
        line(label::LEARN, "upon COMMIT(b, i):  places up to i that were accepted in b are chosen"),
        line(label::ASK_FOR, "    another is missing, or from an earlier ballot:  send MISSING to the leader"),
        line(label::REPEAT, "leader, upon MISSING(i):  send ACCEPT for all that is chosen from i on"),
        line(label::EXECUTE, "when the next place is chosen:  execute its command, unless that was done before"),
        line(label::OVERTAKEN, "upon NACK(b), b above promised:  promised := b; lead no more"),
        line(label::RECOVER, "upon recovery:  promised and log are as stored"),
    ],
    simplified: &[
        "The commands read and write one variable, and each process has a client of its own.",
        "The log is never cut off. Real systems take snapshots.",
        "Lamport leaves open how a leader is found. Here a process that hears of none tries to become one.",
        "ACCEPT also says what is chosen. Without a COMMIT of its own, a command would cost N−1 messages less and take longer.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "after how long without word from a leader a process wants to lead, in ms",
            200,
            10..=100_000,
        ),
        Parameter::new("spread", "how much longer it waits at most, by chance, in ms", 200, 0..=100_000),
        Parameter::new("heartbeat", "how often the leader says that it is there, in ms", 80, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "skip-prepare",
            rule: "A new leader asks a majority what they have accepted.",
            instead: "It takes over with what it has accepted itself.",
            breaks: "agreement",
        },
        Variant {
            id: "no-fill",
            rule: "A new leader fills gaps in the log with empty places.",
            instead: "It leaves them.",
            breaks: "every command is executed",
        },
        Variant {
            id: "commit-by-index",
            rule: "A process takes for chosen only what it has accepted in the leader's own ballot.",
            instead: "It takes everything up to that place for chosen.",
            breaks: "agreement",
        },
        Variant {
            id: "no-client-table",
            rule: "A command that comes again is executed once.",
            instead: "It is executed as often as it comes.",
            breaks: "executed once",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 7 },
};
