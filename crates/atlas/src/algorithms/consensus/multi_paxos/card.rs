//! What Multi-Paxos assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "multi-paxos",
    name: "Multi-Paxos",
    purpose: "Makes processes execute the same commands in the same order, despite crashes and lost messages.",
    sources: &[
        "L. Lamport: Paxos Made Simple, ACM SIGACT News 32(4), 2001, section 3",
        "T. Chandra, R. Griesemer, J. Redstone: Paxos Made Live, PODC 2007",
        "R. van Renesse, D. Altinbuken: Paxos Made Moderately Complex, ACM Computing Surveys 47(3), 2015",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "A majority of the processes are up or eventually recover. Progress requires a leader that \
              stays in place for long enough.",
    roles: &[
        ("follower", "accepts proposals and executes the chosen commands"),
        ("preparing", "is collecting promises to become the leader"),
        ("leader", "assigns each command to a slot"),
    ],
    costs: &[
        ("messages per command submitted at the leader", "3(N−1): ACCEPT, ACCEPTED, COMMIT"),
        ("time until the command is chosen", "2 message delays; a client at another process gets its reply after 4"),
        (
            "changing leaders",
            "2(N−1) messages and 2 message delays, plus phase 2 for each slot that isn’t known to be chosen",
        ),
    ],
    pseudocode: &[
        line(label::ASK, "client, upon READ or WRITE:  send REQUEST(c) to the leader; retry until c is executed"),
        line(label::PREPARE, "upon leader timeout:  b := a higher ballot; send PREPARE(b, first unchosen slot)"),
        line(
            label::PROMISE,
            "upon PREPARE(b, i), b ≥ promised:  promised := b; send PROMISE(b, entries accepted from slot \
             i onward)",
        ),
        line(label::REFUSE, "upon any message with a ballot below promised:  send NACK(promised)"),
        line(label::PROMISED, "upon PROMISE(b, accepted):  record it"),
        line(label::LEAD, "    with promises from a majority:  become the leader for b"),
        line(label::COMPLETE, "        for each reported slot:  propose the command with the highest ballot"),
        line(label::FILL, "        for each gap between those slots:  propose a no-op"),
        line(label::PROPOSE, "leader, upon REQUEST(c), c new:  propose c for the next slot"),
        line(label::ACCEPT, "to propose c for slot i:  accept it; send ACCEPT(b, i, c) to all"),
        line(
            label::ACCEPT,
            "upon ACCEPT(b, i, c), b ≥ promised:  promised := b; log[i] := (b, c); send ACCEPTED(b, i)",
        ),
        line(label::VOTE, "leader, upon ACCEPTED(b, i):  record it"),
        line(label::CHOSEN, "    while a majority has accepted slot committed + 1:  committed := committed + 1"),
        line(label::COMMIT, "    whenever committed increases, and periodically:  send COMMIT(b, committed) to all"),
        line(label::ASK_AGAIN, "    periodically:  resend ACCEPT to each process that hasn’t replied"),
        line(label::LEARN, "upon COMMIT(b, i):  slots up to i that were accepted in b are chosen"),
        line(
            label::ASK_FOR,
            "    if a slot up to i still isn’t known to be chosen:  send MISSING(first such slot) to the leader",
        ),
        line(label::REPEAT, "leader, upon MISSING(i):  send ACCEPT for every chosen slot from i onward"),
        line(label::EXECUTE, "when the next slot is chosen:  execute its command, unless it is a duplicate"),
        line(label::OVERTAKEN, "upon NACK(b), b > promised:  promised := b; step down"),
        line(label::RECOVER, "upon recovery:  read promised and log from disk"),
    ],
    simplified: &[
        "The commands read and write a single variable, and each process has its own client.",
        "The log is never truncated. Real systems truncate the log by taking snapshots.",
        "Lamport doesn’t specify how to elect a leader. In Orrery, a process that stops hearing from the leader \
         tries to take over.",
        "ACCEPT also reports which slots are chosen. Dropping the separate COMMIT would save N−1 \
         messages per command, but followers would learn the result later.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "how long a process waits without hearing from a leader before it starts phase 1, in ms",
            200,
            10..=100_000,
        ),
        Parameter::new("spread", "the maximum random time added to the timeout, in ms", 200, 0..=100_000),
        Parameter::new("heartbeat", "the time between the leader’s heartbeats, in ms", 80, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "skip-prepare",
            rule: "A new leader runs phase 1 to learn what a majority has accepted.",
            instead: "A new leader skips phase 1 and relies on its own log.",
            breaks: "agreement",
        },
        Variant {
            id: "no-fill",
            rule: "A new leader fills gaps in the log with no-ops.",
            instead: "A new leader leaves the gaps in the log unfilled.",
            breaks: "every command is executed",
        },
        Variant {
            id: "commit-by-index",
            rule: "On COMMIT, a process marks a slot as chosen only if it accepted that slot’s command in the \
                   leader’s ballot.",
            instead: "A process treats every slot up to the commit index as chosen.",
            breaks: "agreement",
        },
        Variant {
            id: "no-client-table",
            rule: "A retried command is executed only once.",
            instead: "A command is executed every time it arrives.",
            breaks: "executed once",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 7 },
};
