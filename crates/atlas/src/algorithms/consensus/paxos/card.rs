//! What single-decree Paxos assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "paxos",
    name: "Paxos (single decree)",
    purpose: "Lets processes choose exactly one of the values that they propose, despite crashes and lost \
              messages.",
    sources: &[
        "L. Lamport: The Part-Time Parliament, ACM Transactions on Computer Systems 16(2), 1998",
        "L. Lamport: Paxos Made Simple, ACM SIGACT News 32(4), 2001",
        "M. Fischer, N. Lynch, M. Paterson: Impossibility of Distributed Consensus with One Faulty \
         Process, Journal of the ACM 32(2), 1985 (why proposers can preempt each other forever)",
        "H. Howard, D. Malkhi, A. Spiegelman: Flexible Paxos: Quorum Intersection Revisited, OPODIS 2016",
        "L. Lamport: Fast Paxos, Distributed Computing 19(2), 2006",
        "H. Howard, A. Charapko, R. Mortier: Fast Flexible Paxos: Relaxing Quorum Intersection for Fast Paxos, ICDCN \
         2021 (combines Fast Paxos and Flexible Paxos)",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Stable storage survives crashes. Delays, lost messages, and crashes never violate safety. A \
              value is eventually chosen if a majority is up and one proposer runs uninterrupted for long \
              enough. Flexible Paxos needs a quorum for each phase instead of a majority.",
    roles: &[
        ("acceptor", "makes promises and accepts values but isn’t currently proposing"),
        ("preparing", "a proposer that is collecting promises for its ballot"),
        ("proposing", "a proposer that has sent out a value, either after a quorum of promises or in a fast ballot"),
        ("waiting", "a proposer that was preempted and will retry later"),
        ("decided", "has learned which value is chosen"),
    ],
    costs: &[
        (
            "messages until every process learns the value, with one proposer",
            "3(N−1) + N(N−1): PREPARE, PROMISE, and ACCEPT for each other process, and then ACCEPTED from \
             every process to every other",
        ),
        ("time until the proposer learns the value", "4 message delays"),
        ("disk writes per ballot", "2 at each acceptor: the promise and the vote"),
        ("messages in Fast Paxos", "N−1 ANY messages in advance, then N−1 PROPOSAL and N(N−1) ACCEPTED messages"),
        ("time until the proposer learns the value in Fast Paxos", "2 message delays; up to 4 with a collision"),
    ],
    pseudocode: &[
        line("", "Proposer"),
        line(label::PROPOSE, "upon PROPOSE(v):  own := v; prepare as below"),
        line(label::PREPARE, "prepare:  round := round + 1; b := (round, self); promises := ∅; value := ⊥"),
        line(label::PREPARE, "    store round; send PREPARE(b) to all; set a timer"),
        line(label::COUNT, "upon PROMISE(b, a) from p, b current, value = ⊥:  promises := promises ∪ {(p, a)}"),
        line(label::PICK, "when a majority has promised, value = ⊥:"),
        line(label::PICK, "    value := the reported value with the highest ballot, or own if there is none"),
        line(label::PICK, "    send ACCEPT(b, value) to all"),
        line(label::OVERTAKEN, "upon seeing a ballot higher than b:  abandon b; wait for a random time"),
        line(label::RETRY, "upon timeout, if no value is known to be chosen:  prepare as above"),
        line("", "Acceptor"),
        line(label::PROMISE, "upon PREPARE(b), b ≥ promised:"),
        line(label::PROMISE, "    store promised := b; send PROMISE(b, accepted) to its proposer"),
        line(label::ACCEPT, "upon ACCEPT(b, v), b ≥ promised:"),
        line(label::ACCEPT, "    store promised := b and accepted := (b, v); send ACCEPTED(b, v) to all"),
        line(label::REFUSE, "upon PREPARE(b) or ACCEPT(b, v), b < promised:  send NACK(b, promised)"),
        line(label::RECOVER, "upon recovery:  read round, promised, and accepted from disk"),
        line("", "Learner"),
        line(label::VOTE, "upon ACCEPTED(b, v) from p:  votes[b] := votes[b] ∪ {p}"),
        line(label::CHOSEN, "when votes[b] is a majority:  v is chosen"),
        line("", "Flexible Paxos: replace the majorities with Q1 promises and Q2 votes, where Q1 + Q2 > N"),
        line("", "Fast Paxos: the ballot f = (0, A) is fast and needs Qf votes, where Q1 + 2 Qf > 2 N"),
        line("", "at the start, at the coordinator A:  send ANY(f) to all"),
        line(label::FAST_PROPOSE, "upon PROPOSE(v), round = 0:  own := v; send PROPOSAL(v) to all; set a timer"),
        line(label::ANY, "upon ANY(f), promised = ⊥:  open := true"),
        line(label::PROPOSAL, "upon PROPOSAL(v), promised = ⊥:  if first = ⊥ then first := v"),
        line(label::FAST_ACCEPT, "when open, first ≠ ⊥, and promised = ⊥:  handle ACCEPT(f, first) as above"),
        line(label::FAST_VOTE, "upon ACCEPTED(f, v) from p:  tally[v] := tally[v] ∪ {p}"),
        line(label::FAST_CHOSEN, "when tally[v] has Qf votes:  v is chosen"),
        line(
            label::COLLISION,
            "at A, when round = 0 and tally has at least Q1 votes that aren’t all for the same value:",
        ),
        line(label::COLLISION, "    store round := 1; b := (1, A); promises := these votes"),
        line(label::FAST_PICK, "if the highest reported ballot is f:  value := the value reported most often"),
    ],
    simplified: &[
        "Every process is a proposer, an acceptor, and a learner. It handles messages to itself \
         immediately, without sending them.",
        "An acceptor sends a NACK when it rejects a request, which the paper mentions as an \
         optimization. A proposer abandons its ballot as soon as it promises a higher one.",
        "There is no leader election. Instead, a preempted proposer waits for a random time before it retries. The \
         longest wait is the “Maximum backoff” setting times the proposer’s round number, but at most 16 times the \
         setting.",
        "A process that recovers has forgotten both the value that it proposed and the value that it learned.",
        "ACCEPTED messages aren’t retransmitted, so a learner that misses them finds out only when some process \
         proposes again. In the paper, the learner asks a proposer to issue a new proposal.",
        "The algorithm makes a single decision. For a sequence of decisions that share one phase 1 \
         (section 3 of the 2001 paper), see Multi-Paxos.",
        "Each proposal is treated as a client operation that sets a write-once register and returns \
         its value. This lets Orrery check the client history.",
        "In Orrery’s Flexible Paxos, quorums are defined by size, so the paper’s grid quorums are omitted. A proposer \
         contacts every acceptor, not just a quorum. A small phase 2 quorum helps most in a sequence of decisions, \
         where phase 1 is rare.",
        "In Orrery’s Fast Paxos, only the lowest ballot is fast, and that ballot skips phase 1. The paper also lets a \
         coordinator open later fast ballots. The ANY message is sent once and isn’t stored. A proposer that times \
         out starts its own classic ballot.",
        "In Fast Paxos, process A coordinates recovery after a collision. Orrery omits uncoordinated recovery, in \
         which the acceptors pick a value themselves to save a message delay. The fast quorum is as small as safety \
         allows.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "how long a proposer waits for replies before it tries a higher ballot, in ms",
            200,
            1..=100_000,
        ),
        Parameter::new(
            "backoff",
            "the maximum random wait after a proposer is preempted, in ms; the proposer multiplies this by its round \
             number, but by no more than 16",
            40,
            0..=10_000,
        ),
        Parameter::new(
            "promise-quorum",
            "Flexible Paxos: the phase 1 quorum size, at most N; 0 picks the smallest size that overlaps every phase 2 \
             quorum, or a majority if both sizes are 0",
            0,
            0..=12,
        ),
        Parameter::new(
            "vote-quorum",
            "Flexible Paxos: the phase 2 quorum size, at most N; 0 picks the smallest size that overlaps every phase 1 \
             quorum, or a majority if both sizes are 0",
            0,
            0..=12,
        ),
        Parameter::new(
            "fast",
            "which version to run (0: classic Paxos; 1: Fast Paxos, in which proposers first send their values \
             straight to the acceptors)",
            0,
            0..=1,
        ),
        Parameter::new(
            "late-proposals",
            "1: a process may propose after it has learned the chosen value, as if it hadn’t; 0: it may not",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "own-value",
            rule: "A proposer adopts a previously accepted value if any promise reports one.",
            instead: "A proposer always proposes its own value.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "lowest-ballot",
            rule: "If the promises report several values, the proposer adopts the one with the highest ballot.",
            instead: "The proposer adopts the value with the lowest ballot.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "no-check",
            rule: "An acceptor rejects any ballot lower than the one it has promised.",
            instead: "An acceptor never rejects an ACCEPT message.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "volatile-acceptor",
            rule: "An acceptor writes each promise and vote to disk before it replies.",
            instead: "An acceptor keeps its promises and votes only in memory, so a crash erases them.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "half-quorum",
            rule: "A quorum is a majority of the processes, so any two quorums overlap.",
            instead: "A quorum is half of all processes, rounded down.",
            breaks: "agreement",
        },
        Variant {
            id: "no-backoff",
            rule: "A preempted proposer waits for a random time before it retries.",
            instead: "A preempted proposer retries immediately.",
            breaks: "every proposer decides",
        },
        Variant {
            id: "majority-of-promises",
            rule: "In Flexible Paxos, a smaller phase 2 quorum requires a larger phase 1 quorum.",
            instead: "Promises from a majority are always enough to propose a value.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "majority-of-votes",
            rule: "In Flexible Paxos, a smaller phase 1 quorum requires a larger phase 2 quorum.",
            instead: "Votes from a majority are always enough to choose a value.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "fast-majority",
            rule: "In Fast Paxos, any two fast quorums and any phase 1 quorum have an acceptor in common.",
            instead: "A simple majority is enough to choose a value in the fast ballot.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "pick-any",
            rule: "In Fast Paxos, the coordinator adopts the value with the most votes after a collision.",
            instead: "The coordinator adopts the largest value, no matter how few votes that value has.",
            breaks: "one value is chosen",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
