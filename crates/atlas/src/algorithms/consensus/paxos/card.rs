//! What single-decree Paxos assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "paxos",
    name: "Paxos (single decree)",
    purpose: "Makes processes choose one of the values that some of them propose, and never another, across crashes.",
    sources: &[
        "L. Lamport: The Part-Time Parliament, ACM Transactions on Computer Systems 16(2), 1998",
        "L. Lamport: Paxos Made Simple, ACM SIGACT News 32(4), 2001",
        "M. Fischer, N. Lynch, M. Paterson: Impossibility of Distributed Consensus with One Faulty Process, Journal of \
         the ACM 32(2), 1985 (why proposers can overtake one another for ever)",
        "H. Howard, D. Malkhi, A. Spiegelman: Flexible Paxos: Quorum Intersection Revisited, OPODIS 2016",
        "L. Lamport: Fast Paxos, Distributed Computing 19(2), 2006",
        "H. Howard, A. Charapko, R. Mortier: Fast Flexible Paxos: Relaxing Quorum Intersection for Fast Paxos, ICDCN \
         2021 (both at once)",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "What is on stable storage survives every crash. Nothing ever goes wrong by timing, loss or crashes; a value \
              is chosen some day if a majority is up and one proposer is left alone for long enough. Flexible Paxos \
              needs a quorum of each phase instead of a majority.",
    roles: &[
        ("acceptor", "proposes nothing just now: promises and accepts"),
        ("preparing", "a proposer that collects promises for its ballot"),
        ("proposing", "a proposer that asks to accept a value: it has enough promises, or the ballot is fast"),
        ("waiting", "a proposer that was overtaken and tries again later"),
        ("decided", "has learned which value is chosen"),
    ],
    costs: &[
        (
            "messages until all learn, one proposer",
            "3(N−1) + N(N−1): PREPARE, PROMISE and ACCEPT with each of the \
          others, then ACCEPTED from everybody to everybody",
        ),
        ("until the proposer learns", "4 message delays"),
        ("forced writes of a ballot", "2 at each acceptor: the promise and the vote"),
        ("Fast Paxos, messages", "N−1 ANY beforehand, then N−1 PROPOSAL and N(N−1) ACCEPTED"),
        ("Fast Paxos, until the proposer learns", "2 message delays; up to 4 with a collision"),
    ],
    pseudocode: &[
        line("", "Proposer"),
        line(label::PROPOSE, "upon PROPOSE(v):  own := v; prepare as below"),
        line(label::PREPARE, "prepare:  round := round + 1; b := (round, self); promises := ∅; value := ⊥"),
        line(label::PREPARE, "    store round; send PREPARE(b) to all; wait for some time"),
        line(label::COUNT, "upon PROMISE(b, a) from p, b current, value = ⊥:  promises := promises ∪ {(p, a)}"),
        line(label::PICK, "when promises are a majority, value = ⊥:"),
        line(label::PICK, "    value := the value of the highest ballot among them, own if they name none"),
        line(label::PICK, "    send ACCEPT(b, value) to all"),
        line(label::OVERTAKEN, "upon a ballot higher than b:  give b up; wait for a random time"),
        line(label::RETRY, "when it has waited and nothing is chosen:  prepare as above"),
        line("", "Acceptor"),
        line(label::PROMISE, "upon PREPARE(b), b ≥ promised:"),
        line(label::PROMISE, "    store promised := b; send PROMISE(b, accepted) to its proposer"),
        line(label::ACCEPT, "upon ACCEPT(b, v), b ≥ promised:"),
        line(label::ACCEPT, "    store promised := b and accepted := (b, v); send ACCEPTED(b, v) to all"),
        line(label::REFUSE, "upon PREPARE(b) or ACCEPT(b, v), b < promised:  send NACK(b, promised)"),
        line(label::RECOVER, "upon recovery:  round, promised and accepted are as stored"),
        line("", "Learner"),
        line(label::VOTE, "upon ACCEPTED(b, v) from p:  votes[b] := votes[b] ∪ {p}"),
        line(label::CHOSEN, "when votes[b] is a majority:  v is chosen"),
        line("", "Flexible Paxos: in place of majorities, Q1 promises and Q2 votes, Q1 + Q2 > N"),
        line("", "Fast Paxos: the ballot f = (0, A) is fast, and takes Qf votes, Q1 + 2 Qf > 2 N"),
        line("", "at the start, at the coordinator A:  send ANY(f) to all"),
        line(label::FAST_PROPOSE, "upon PROPOSE(v), round = 0:  own := v; send PROPOSAL(v) to all; wait for some time"),
        line(label::ANY, "upon ANY(f), promised = ⊥:  open := true"),
        line(label::PROPOSAL, "upon PROPOSAL(v), promised = ⊥:  if first = ⊥ then first := v"),
        line(label::FAST_ACCEPT, "when open, first ≠ ⊥, promised = ⊥:  as upon ACCEPT(f, first)"),
        line(label::FAST_VOTE, "upon ACCEPTED(f, v) from p:  tally[v] := tally[v] ∪ {p}"),
        line(label::FAST_CHOSEN, "when tally[v] has Qf votes:  v is chosen"),
        line(label::COLLISION, "at A, when tally has Q1 votes or more, not all for one value, round = 0:"),
        line(label::COLLISION, "    store round := 1; b := (1, A); promises := these votes"),
        line(label::FAST_PICK, "where the highest ballot among the promises is f:  value := the one named most often"),
    ],
    simplified: &[
        "Every process is proposer, acceptor and learner. What it would send to itself it does at once.",
        "A refusal is answered (NACK), which the paper leaves as an optimisation; an acceptor that is itself proposing \
         gives up as soon as it promises another a higher ballot.",
        "Nobody elects a proposer. Instead a proposer that was overtaken waits a random time, up to “backoff” times its \
         round, before it tries again.",
        "A process that recovers has forgotten what it proposed, and what it had learned.",
        "Votes are sent once. A learner that misses them learns when somebody proposes again; the paper has it ask a \
         proposer to do so.",
        "One decision, not a sequence of them with one proposer that prepares for all at once (section 3 of the paper of \
         2001).",
        "Whoever proposes is a client's hand: the client sets a register that nobody has set yet, and is told what it \
         holds. So its history can be judged.",
        "Flexible Paxos: quorums go by size, so the paper's grids are left out, and a proposer asks all, not only a \
         quorum. A small quorum of votes pays most in a sequence of decisions, where promises are seldom needed.",
        "Fast Paxos: only the lowest ballot is fast, which needs no promises; the paper lets a coordinator open later \
         ones too. ANY is sent once and not stored. A proposer whose time is up begins a classic ballot of its own.",
        "Fast Paxos: recovery from a collision is coordinated, by A. Uncoordinated recovery, in which the acceptors \
         pick by themselves and save a delay, is left out. The fast quorum is the smallest that is safe.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "how long a proposer waits for answers before it tries a higher ballot, in ms",
            200,
            1..=100_000,
        ),
        Parameter::new(
            "backoff",
            "how long at most an overtaken proposer waits for each round so far, in ms",
            40,
            0..=10_000,
        ),
        Parameter::new(
            "promise-quorum",
            "Flexible Paxos: how many promises phase 1 takes, all at most; 0: a majority, or what “vote-quorum” calls for",
            0,
            0..=12,
        ),
        Parameter::new(
            "vote-quorum",
            "Flexible Paxos: how many votes phase 2 takes, all at most; 0: a majority, or what “promise-quorum” calls for",
            0,
            0..=12,
        ),
        Parameter::new(
            "fast",
            "1: Fast Paxos, in which proposers first send their values straight to the acceptors; 0: classic Paxos",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "own-value",
            rule: "A proposer takes over the value of the highest ballot that its promises name.",
            instead: "A proposer always proposes its own value.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "lowest-ballot",
            rule: "Of the values that its promises name, a proposer takes that of the highest ballot.",
            instead: "A proposer takes that of the lowest ballot.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "no-check",
            rule: "An acceptor accepts nothing in a ballot below the one it has promised.",
            instead: "An acceptor accepts whatever it is asked to.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "volatile-acceptor",
            rule: "An acceptor stores what it promises and accepts before it says so.",
            instead: "An acceptor keeps both in memory only, and a crash takes them.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "half-quorum",
            rule: "A quorum is more than half of all processes, so that any two have one in common.",
            instead: "A quorum is half of all processes, rounded down.",
            breaks: "agreement",
        },
        Variant {
            id: "no-backoff",
            rule: "A proposer that was overtaken waits a random time before it tries again.",
            instead: "It tries again at once.",
            breaks: "every proposer decides",
        },
        Variant {
            id: "majority-of-promises",
            rule: "In Flexible Paxos, the fewer votes choose a value, the more promises a proposer needs.",
            instead: "A majority of promises is always enough.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "majority-of-votes",
            rule: "In Flexible Paxos, the fewer promises a proposer needs, the more votes it takes to choose.",
            instead: "A majority of votes is always enough.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "fast-majority",
            rule: "In Fast Paxos, any two fast quorums and any quorum of promises have an acceptor in common.",
            instead: "A majority of votes chooses in the fast ballot too.",
            breaks: "one value is chosen",
        },
        Variant {
            id: "pick-any",
            rule: "In Fast Paxos, the value with the most votes is taken over after a collision.",
            instead: "The largest value is taken over, however few votes it has.",
            breaks: "one value is chosen",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
