//! What Egalitarian Paxos assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "epaxos",
    name: "Egalitarian Paxos",
    purpose: "Lets any replica commit a command without a central leader, and orders only the commands that conflict.",
    sources: &[
        "I. Moraru, D. G. Andersen, M. Kaminsky: There Is More Consensus in Egalitarian Parliaments, SOSP 2013, section 4",
        "P. Sutra: On the Correctness of Egalitarian Paxos, 2020, arXiv:1906.10917",
        "F. Ryabinin, A. Gotsman, P. Sutra: Making Democracy Work: Fixing and Simplifying Egalitarian Paxos, 2025, \
         arXiv:2511.02743",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Disks survive crashes. Progress requires a majority, and the fast path requires all but one \
              of the replicas. Safety doesn’t depend on timing.",
    roles: &[
        ("replica", "records commands and reports the conflicts that it knows about"),
        ("proposing", "is the command leader for a client’s write"),
        ("recovering", "is finishing an instance with a higher ballot"),
    ],
    costs: &[
        ("a commit on the fast path", "3(N−1) messages, 2 message delays"),
        ("a commit on the slow path", "5(N−1) messages, 4 message delays"),
        ("time until the other replicas learn of the commit", "1 more message delay"),
        ("a recovery", "a timeout and 4 message delays, or 6 if it has to redo PRE-ACCEPT"),
    ],
    pseudocode: &[
        line(label::PROPOSE, "upon a request for command c:  i := this replica’s next instance; b := (0, self)"),
        line(label::PROPOSE, "    deps := known instances that conflict with c; seq := 1 + their highest seq"),
        line(label::PROPOSE, "    store (c, seq, deps) as pre-accepted; send PRE-ACCEPT(i, b, c, seq, deps) to all"),
        line(
            label::PRE_ACCEPT,
            "upon the first PRE-ACCEPT with b ≥ promised:  add local conflicts to deps; raise seq above theirs",
        ),
        line(
            label::PRE_ACCEPT,
            "    promised := b; store the vote (c, seq, deps) as pre-accepted in b; send PRE-ACCEPT-OK(vote)",
        ),
        line(
            label::COUNT,
            "leader of b, upon an OK for b’s current phase:  count the reply (the leader’s own vote counts too)",
        ),
        line(
            label::FAST_PATH,
            "when N − 1 replicas have pre-accepted seq and deps unchanged in round 0:  send COMMIT to all",
        ),
        line(
            label::SLOW_PATH,
            "when a majority has pre-accepted, and (a reply changed seq or deps, round > 0, or the fast path timed \
             out):",
        ),
        line(
            label::SLOW_PATH,
            "    deps := union of the replies’ deps; seq := their highest seq; send ACCEPT(i, b, c, seq, deps) to all",
        ),
        line(
            label::ACCEPT,
            "upon ACCEPT with b ≥ promised:  promised := b; store (c, seq, deps) as accepted in b; send ACCEPT-OK",
        ),
        line(label::ACCEPTED, "when a majority has accepted:  send COMMIT to all"),
        line(label::COMMIT, "upon COMMIT(i, c, seq, deps):  store it as committed"),
        line(
            label::EXECUTE,
            "when all instances reachable from i through deps are committed:  execute them, dependencies first",
        ),
        line(label::CYCLE, "    within a strongly connected component:  order by seq, then by instance"),
        line(label::PREPARE, "upon timeout while i is uncommitted:  b := a higher ballot; send PREPARE(i, b) to all"),
        line(
            label::PROMISE,
            "upon PREPARE with b ≥ promised:  promised := b; send PREPARE-OK(last vote, that vote’s ballot)",
        ),
        line(label::FOUND_COMMITTED, "when a majority has promised:  if one has committed i:  send that COMMIT to all"),
        line(
            label::FOUND_ACCEPTED,
            "    else if some have accepted:  send ACCEPT for the vote with the highest ballot",
        ),
        line(
            label::MAYBE_FAST,
            "    else if at least ⌊N/2⌋ replicas report an unchanged vote from round 0, and i’s leader hasn’t replied:",
        ),
        line(label::MAYBE_FAST, "        send ACCEPT for that vote"),
        line(
            label::START_OVER,
            "    else:  send PRE-ACCEPT in b for the command, or for a no-op if no reply contains it",
        ),
    ],
    simplified: &[
        "This is the paper’s basic protocol. Orrery omits the smaller fast quorum of F + ⌊(F+1)/2⌋, along with the \
         validation-based recovery that Ryabinin, Gotsman, and Sutra designed for that quorum.",
        "A replica keeps two ballots per instance, one for its promise and one for its vote. Sutra showed that both \
         ballots are necessary.",
        "PRE-ACCEPT goes to every replica, so the fast path needs replies that match the proposal, not just each \
         other. Likewise, recovery counts only matching replies as evidence of a fast-path commit (section 4.4). With \
         three replicas, sending PRE-ACCEPT to just one other replica would avoid the second round trip even when \
         commands conflict.",
        "The paper’s Figure 3 considers only the replies with the highest ballot. Orrery follows the authors’ TLA+ \
         specification, in which recovery considers every reply. Recovery rules out a fast-path commit if the command \
         leader replies that it hasn’t committed.",
        "Commands are writes to x or y, and they conflict if they have the same key. A no-op conflicts \
         with every write until it is committed. A write that was replaced by a no-op isn’t proposed \
         again.",
        "There are no NACKs or retransmissions. Instead, each timeout triggers recovery for one instance. A \
         replica that misses every message about an instance learns of it only when a committed \
         command depends on it.",
        "A command lists every conflicting instance as a dependency. If “Listed dependencies” is set to “Latest per \
         replica,” it lists only the latest one from each replica, which implies the earlier ones. \
         Reads, batching, and membership changes are omitted.",
    ],
    parameters: &[
        Parameter::new(
            "patience",
            "how long A initially waits for a commit before it starts recovery, in ms (B, C, and so on each wait longer); \
         the fast path times out after a quarter of this time",
            100,
            1..=10_000,
        ),
        Parameter::new(
            "latest-only",
            "1: deps lists only each replica’s latest conflicting instance; 0: it lists them all",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "execute-at-commit",
            rule: "A command is executed only after all of its dependencies are committed.",
            instead: "A command is executed as soon as it is committed.",
            breaks: "execution consistency",
        },
        Variant {
            id: "always-fast",
            rule: "If a reply adds a dependency, a majority must accept the combined dependencies before the \
                   command is committed.",
            instead: "The command leader immediately commits the union of the reported dependencies.",
            breaks: "agreement",
        },
        Variant {
            id: "one-ballot",
            rule: "A replica remembers the ballot of its vote separately from the ballot of its promise.",
            instead: "A replica stores only one ballot number, so a new promise makes an old vote look more recent \
                      than it is.",
            breaks: "agreement",
        },
        Variant {
            id: "cycle-by-name",
            rule: "Commands in a dependency cycle are executed in order of sequence number.",
            instead: "Commands in a cycle are executed in order of instance name.",
            breaks: "execution linearizability",
        },
    ],
    processes: ProcessRange { min: 3, default: 3, max: 9 },
};
