//! What Egalitarian Paxos assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "epaxos",
    name: "Egalitarian Paxos",
    purpose: "Lets any replica commit a command, without a leader of all, and orders only commands that conflict.",
    sources: &[
        "I. Moraru, D. G. Andersen, M. Kaminsky: There Is More Consensus in Egalitarian Parliaments, SOSP 2013, section 4",
        "P. Sutra: On the Correctness of Egalitarian Paxos, 2020, arXiv:1906.10917",
        "F. Ryabinin, A. Gotsman, P. Sutra: Making Democracy Work: Fixing and Simplifying Egalitarian Paxos, 2025, \
         arXiv:2511.02743",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Disks survive a crash. Progress needs a majority, and the fast path all replicas but one. Safety needs no bound on \
              delays.",
    roles: &[
        ("replica", "records commands, and reports the conflicts that it knows"),
        ("proposing", "is the command leader of a write that it was asked for"),
        ("recovering", "finishes an instance in a higher ballot"),
    ],
    costs: &[
        ("a commit on the fast path", "3(N−1) messages, 2 message delays"),
        ("a commit on the slow path", "5(N−1) messages, 4 message delays"),
        ("until the others know of it", "1 more message delay"),
        ("a recovery", "a timeout and 4 message delays; 6 if it starts over"),
    ],
    pseudocode: &[
        line(label::PROPOSE, "upon a request for command c:  i := the next own instance; b := (0, self)"),
        line(label::PROPOSE, "    deps := known instances that conflict with c; seq := 1 + their greatest seq"),
        line(label::PROPOSE, "    store it as pre-accepted; send PRE-ACCEPT(i, b, c, seq, deps) to all"),
        line(
            label::PRE_ACCEPT,
            "upon PRE-ACCEPT with b ≥ promised, once:  add own conflicts to deps; raise seq above theirs",
        ),
        line(label::PRE_ACCEPT, "    promised := b; store it as pre-accepted in b; send PRE-ACCEPT-OK with that vote"),
        line(label::COUNT, "upon an OK for the ballot and phase that it leads:  count it, beside its own"),
        line(label::FAST_PATH, "when N − 1 have pre-accepted in round 0, all unchanged:  send COMMIT to all"),
        line(label::SLOW_PATH, "when a majority has, but with changes, or in a later round, or the others are late:"),
        line(
            label::SLOW_PATH,
            "    deps := their union; seq := their greatest; send ACCEPT(i, b, c, seq, deps) to all",
        ),
        line(label::ACCEPT, "upon ACCEPT with b ≥ promised:  promised := b; store it as accepted in b; send ACCEPT-OK"),
        line(label::ACCEPTED, "when a majority has accepted:  send COMMIT to all"),
        line(label::COMMIT, "upon COMMIT(i, c, seq, deps):  store it as committed"),
        line(label::EXECUTE, "when all that i reaches by deps is committed:  execute it, dependencies first"),
        line(label::CYCLE, "    within a strongly connected component:  by seq, then by instance"),
        line(label::PREPARE, "when i is not committed for too long:  b := a higher ballot; send PREPARE(i, b) to all"),
        line(
            label::PROMISE,
            "upon PREPARE with b ≥ promised:  promised := b; send PREPARE-OK(its vote, with the vote's ballot)",
        ),
        line(label::FOUND_COMMITTED, "when a majority has promised, and one has committed:  send that COMMIT to all"),
        line(label::FOUND_ACCEPTED, "    else if some have accepted:  send ACCEPT for the vote of the highest ballot"),
        line(
            label::MAYBE_FAST,
            "    else if ⌊N/2⌋ have it unchanged from round 0, and i's leader is silent:  send ACCEPT for that",
        ),
        line(label::START_OVER, "    else:  send PRE-ACCEPT in b for the command, or for a no-op if nobody has it"),
    ],
    simplified: &[
        "This is the paper's basic protocol. Its smaller fast quorum of F + ⌊(F+1)/2⌋ is left out, and so is the recovery by \
         validation that Ryabinin, Gotsman and Sutra give for it.",
        "As Sutra has shown to be necessary, a replica keeps two ballots for an instance: that of its promise and that of its vote.",
        "PRE-ACCEPT goes to all. So the fast path needs replies that equal the proposal, not only one another, and recovery \
         counts only those: the rule of section 4.4. If PRE-ACCEPT goes to one other replica only, a conflict costs three replicas \
         no second round trip.",
        "Figure 3 looks only at the replies with the highest ballot. As in the authors' TLA+ specification, recovery here looks at \
         all, and any reply of the command leader without a commit rules the fast path out.",
        "Commands are writes to x or y, and conflict if their key is the same. A no-op counts as a conflict until it is committed. \
         A write that gave way to a no-op is not proposed again.",
        "There is no NACK, and nothing is sent twice: a timeout recovers one instance at a time. A replica that has missed all \
         messages of an instance learns of it only when a committed command depends on it.",
        "Dependencies name every conflicting instance, not only the last of each replica. Reads, batches and changes of membership \
         are left out.",
    ],
    parameters: &[Parameter::new(
        "patience",
        "how long A waits for a commit in round 0, in ms; B waits 1.5 times as long, C twice, and so on; a fast quorum gets a quarter",
        100,
        1..=10_000,
    )],
    variants: &[
        Variant {
            id: "execute-at-commit",
            rule: "A command is executed only when all that it depends on is committed.",
            instead: "A command is executed as soon as it is committed.",
            breaks: "execution consistency",
        },
        Variant {
            id: "always-fast",
            rule: "If a reply adds a conflict, a majority has to accept the result before the commit.",
            instead: "The command leader commits the union of the replies at once.",
            breaks: "agreement",
        },
        Variant {
            id: "one-ballot",
            rule: "A replica remembers in which ballot it voted, whatever it promises later.",
            instead: "A replica keeps one ballot, so a promise makes its old vote look new.",
            breaks: "agreement",
        },
        Variant {
            id: "cycle-by-name",
            rule: "The commands of a cycle are executed by their sequence numbers.",
            instead: "The commands of a cycle are executed by the names of their instances.",
            breaks: "execution linearizability",
        },
    ],
    processes: ProcessRange { min: 3, default: 3, max: 9 },
};
