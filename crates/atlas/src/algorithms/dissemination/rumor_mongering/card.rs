//! The card of rumour mongering: what it promises, what it costs, its text line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "rumor-mongering",
    name: "Rumor mongering",
    purpose: "News spreads to nearly all processes as an epidemic does, without anybody knowing who has heard it.",
    sources: &[
        "Alan Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, PODC 1987, §1.3–1.4 (rumour \
         mongering, loss of interest) and §2 (death certificates).",
        "Richard Karp, Christian Schindelhauer, Scott Shenker, Berthold Vöcking, “Randomized Rumor Spreading”, FOCS \
         2000 (push, pull and why push–pull is quick at both ends).",
        "Boris Pittel, “On Spreading a Rumor”, SIAM Journal on Applied Mathematics 47(1), 1987 (log₂ N + ln N rounds).",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Every process knows all the others and draws its partners at random. Any number may crash and any share \
              of messages may be lost: news travels more slowly and leaves a larger residue, but it travels.",
    roles: &[
        ("susceptible", "has heard nothing yet"),
        ("infective", "spreads what it has heard"),
        ("removed", "knows, and has lost interest in telling"),
    ],
    costs: &[
        ("rounds, push without stopping, F = 1", "≈ log₂ N + ln N when all beat in step; ≈ 2 ln N with random phases"),
        ("pull, once half know", "the susceptible share is squared every round: ≈ log₂ log₂ N more rounds"),
        ("messages, push, blind, counter k", "k · F pushes a process that heard it"),
        (
            "messages, push, feedback, counter k, F = 1",
            "at least (k + 1) m − 1 pushes for m processes that heard it, as many answers",
        ),
        ("residue of 1,000 processes, push, feedback, counter", "≈ 18 %, 3.7 %, 1.1 % for k = 1, 2, 3 (table 1)"),
        ("the same, pull", "≈ 3.1 % for k = 1, 0.06 % for k = 2 (table 3)"),
        ("estimate of the residue s, push, feedback, coin 1/k", "s = e^−(k+1)(1−s): 20 % for k = 1, 6 % for k = 2"),
    ],
    pseudocode: &[
        line(label::LEARN, "upon LOCAL-UPDATE r:  known := known ∪ {r};  st[r] := I"),
        line(label::DELETE, "upon DELETE r:  known := known ∖ {r} ∪ {†r};  st[†r] := I"),
        line("", "every τ, while a rumour is infective (push) or news came lately (pull):"),
        line(label::JUDGE, "    pull:   ∀ r asked for since the last round:  nobody needed r: loseInterest(r)"),
        line(label::JUDGE, "                                                somebody did:    cnt[r] := 0"),
        line(label::PUSH, "    push:   choose F random peers;  send PUSH(r) to them, ∀ r with st[r] = I"),
        line(label::BLIND, "            blind: loseInterest(r)"),
        line(label::PULL, "    pull:   send PULL-REQ(known) to F random peers (push–pull: to the same)"),
        line("", "upon PUSH(r):"),
        line(label::FRESH, "    r new:  known := known ∪ {r};  st[r] := I;  DELIVER r;  feedback: send FRESH(r)"),
        line(label::BURY, "    †r new: known := known ∖ {r} ∪ {†r};  st[†r] := I;  feedback: send FRESH(†r)"),
        line(label::AGAIN, "    heard since the own last round:  feedback: send FRESH(r)"),
        line(label::STALE, "    old:    feedback: send STALE(r)"),
        line(label::GO_ON, "upon FRESH(r):  cnt[r] := 0: it was worth telling"),
        line(label::TIRE, "upon STALE(r), st[r] = I:  loseInterest(r)"),
        line(label::ANSWER, "upon PULL-REQ(d):  send PULL-RESP({r ∈ known ∖ d: st[r] = I})"),
        line(label::WAKE, "    d ∖ known ≠ ∅:  there is news about: ask again in the rounds to come"),
        line("", "upon PULL-RESP(r), ∀ r new:  as upon PUSH(r), without an answer"),
        line("", "loseInterest(r):"),
        line(
            label::REMOVE,
            "    counter: cnt[r]++;  cnt[r] ≥ k → st[r] := R      coin: with probability 1/k: st[r] := R",
        ),
    ],
    simplified: &[
        "The paper's cycles are common to all. Here each process has rounds of its own; with “phase” 0 they are the paper's. \
         Its limits on how many may call on one process in a cycle are left out.",
        "The paper lets anti-entropy bring the news to the residue some day. Here nobody does: whoever is missed never hears.",
        "Whoever asks says what it knows, so whoever is asked need not be told what was news.",
        "The push and the pull of a round go to the same F partners, and one message carries all infective rumours; \
         the paper chooses a partner for each rumour.",
        "Whoever pulls gives up after “rounds” rounds in a row without news, so that a run ends; anti-entropy in a real \
         system never ends. A request that names something unknown starts the asking again.",
        "A rumour is a number: no two versions of one item. A death certificate outranks its rumour for ever; the paper \
         compares timestamps, drops old certificates, and keeps dormant ones at a few sites.",
        "What was heard is written to stable storage; after a crash a process knows it, but has lost interest in it.",
        "Everyone knows everyone. Real systems gossip over partial views.",
    ],
    parameters: &[
        Parameter::new("mode", "0 push, 1 pull, 2 push–pull", 0, 0..=2),
        Parameter::new("fan-out", "F: partners in a round", 1, 1..=10),
        Parameter::new(
            "feedback",
            "loss of interest: 1 when the partner knew already, 0 blindly after every round",
            1,
            0..=1,
        ),
        Parameter::new(
            "coin",
            "loss of interest: 0 at the k-th occasion, 1 at each occasion with probability 1/k",
            0,
            0..=1,
        ),
        Parameter::new(
            "k",
            "how hard it is to lose interest; the counter begins anew after each useful contact",
            2,
            1..=100,
        ),
        Parameter::new("period", "τ: from round to round, in ms", 50, 1..=10_000),
        Parameter::new(
            "phase",
            "0 all processes begin their rounds together, 1 each at a random moment of the period",
            1,
            0..=1,
        ),
        Parameter::new(
            "rounds",
            "pull: rounds in a row without news after which a process asks no more",
            12,
            1..=1_000,
        ),
    ],
    variants: &[
        Variant {
            id: "fixed-peer",
            rule: "A process draws new partners for every round.",
            instead: "It keeps the partners of its first round for ever.",
            breaks: "everyone knows",
        },
        Variant {
            id: "too-early",
            rule: "A process loses interest when its partners have shown that they know.",
            instead: "It loses interest after telling it in one round, whatever comes of it.",
            breaks: "everyone knows",
        },
        Variant {
            id: "resurrect",
            rule: "A process that deletes a rumour keeps its death certificate and spreads that.",
            instead: "It only forgets the rumour.",
            breaks: "no resurrection",
        },
    ],
    processes: ProcessRange { min: 2, default: 8, max: 1_000 },
};
