//! The card of rumour mongering: what it promises, what it costs, its text line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "rumor-mongering",
    name: "Rumor mongering",
    purpose: "Spreads an update to nearly every process by random gossip, without tracking which processes have it.",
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
    assumes: "Every process knows all the others and picks its peers at random. Any number of processes may crash, \
              and any fraction of the messages may be lost. Failures slow the rumor down and leave a larger residue \
              of processes that never receive it.",
    roles: &[
        ("susceptible", "hasn't received a rumor yet"),
        ("infective", "has a rumor and is spreading it"),
        ("removed", "has the rumor but has stopped spreading it"),
    ],
    costs: &[
        (
            "rounds of push gossip, if F = 1 and no process stops",
            "≈ log₂ N + ln N with synchronized rounds, and ≈ 2 ln N with staggered rounds",
        ),
        (
            "rounds of pull gossip after half of the processes are infected",
            "≈ log₂ log₂ N more rounds, because the susceptible fraction is squared in every round",
        ),
        ("messages if each process pushes for k rounds without feedback", "k · F pushes per infected process"),
        (
            "messages if F = 1 and each process stops after k wasted pushes in a row",
            "at least (k + 1) m − 1 pushes for m infected processes, and the same number of replies",
        ),
        (
            "share of 1,000 processes missed by push gossip, using feedback and a counter",
            "≈ 18%, 3.7%, and 1.1% for k = 1, 2, and 3 (table 1)",
        ),
        (
            "share of 1,000 processes missed by pull gossip, using feedback and a counter",
            "≈ 3.1% for k = 1, and 0.06% for k = 2 (table 3)",
        ),
        (
            "estimated share s of processes missed, if a wasted push stops its sender with probability 1/k",
            "s = e^−(k+1)(1−s): 20% for k = 1, and 6% for k = 2",
        ),
    ],
    pseudocode: &[
        line(label::LEARN, "upon LOCAL-UPDATE r:  known := known ∪ {r};  st[r] := I (infective)"),
        line(label::DELETE, "upon DELETE r:  known := known ∖ {r} ∪ {†r};  st[†r] := I  (†r is r's death certificate)"),
        line("", "every τ, while a rumor is infective (push) or one arrived recently (pull):"),
        line(label::JUDGE, "    pull:   for each infective r that was checked against a PULL-REQ in the last round:"),
        line(
            label::JUDGE,
            "                if feedback is on and a requester needed r:  cnt[r] := 0;  else:  loseInterest(r)",
        ),
        line(label::PUSH, "    push:   choose F random peers;  send PUSH(r) to them, ∀ r with st[r] = I"),
        line(label::BLIND, "            if feedback is off (blind):  loseInterest(r) for each r sent"),
        line(label::PULL, "    pull:   send PULL-REQ(known) to F random peers (push–pull: the same peers)"),
        line("", "upon PUSH(r):  (FRESH and STALE are sent only if feedback is on)"),
        line(label::FRESH, "    if r is a new rumor:  known := known ∪ {r};  st[r] := I;  DELIVER r;  send FRESH(r)"),
        line(
            label::BURY,
            "    else if the PUSH carries a new †r:  known := known ∖ {r} ∪ {†r};  st[†r] := I;  send FRESH(†r)",
        ),
        line(label::AGAIN, "    else if r first arrived earlier in this round:  send FRESH(r)"),
        line(label::STALE, "    else:  send STALE(r)"),
        line(label::GO_ON, "upon FRESH(r):  cnt[r] := 0, because the push was useful"),
        line(label::TIRE, "upon STALE(r), st[r] = I:  loseInterest(r)"),
        line(label::ANSWER, "upon PULL-REQ(d):  send PULL-RESP({r ∈ known ∖ d: st[r] = I})"),
        line(label::WAKE, "    if d ∖ known ≠ ∅:  resume pulling, because the peer has a new rumor"),
        line("", "upon PULL-RESP(d):  handle each new r ∈ d like PUSH(r), but don't reply"),
        line("", "loseInterest(r):"),
        line(label::REMOVE, "    in counter mode:  cnt[r] := cnt[r] + 1;  if cnt[r] ≥ k, then st[r] := R (removed)"),
        line(label::REMOVE, "    in coin mode:  with probability 1/k, st[r] := R"),
    ],
    simplified: &[
        "In the paper, all processes share the same rounds. In Orrery, each process starts its rounds at a different \
         time unless you turn off “Staggered rounds.” The paper's limit on connections per round isn't included.",
        "The paper uses anti-entropy to reach the remaining processes eventually. Orrery omits anti-entropy, so a \
         process that the rumor misses never receives it.",
        "A PULL-REQ lists the rumors that its sender has, so the receiver can tell which rumors the sender needs \
         without waiting for feedback.",
        "In each round, the push and the pull go to the same F peers, and one message carries all infective rumors. \
         The paper picks a separate peer for each rumor.",
        "To let runs terminate, a process stops pulling after several rounds without a new rumor (the “Pull limit” \
         setting says how many). The process resumes pulling when it receives a request that lists an unknown rumor. \
         Real anti-entropy never stops.",
        "A rumor is just a number, so there are never two versions of an item. A death certificate cancels its rumor \
         permanently. The paper compares timestamps, discards old death certificates, and keeps dormant ones at a few \
         sites.",
        "Rumors are written to stable storage. After a crash, a process still has its rumors but no longer spreads \
         them.",
        "Every process knows every other process. Large systems often gossip over partial views of the membership.",
    ],
    parameters: &[
        Parameter::new("mode", "how rumors spread (0: push; 1: pull; 2: push–pull)", 0, 0..=2),
        Parameter::new("fan-out", "F, the number of peers contacted per round", 1, 1..=10),
        Parameter::new(
            "feedback",
            "what counts toward losing interest in a rumor (1: contacting a peer that already has it; 0: every round)",
            1,
            0..=1,
        ),
        Parameter::new(
            "coin",
            "when a process stops spreading a rumor (0: after k wasted contacts in a row; 1: with probability 1/k \
             after each one; without feedback, rounds are counted instead)",
            0,
            0..=1,
        ),
        Parameter::new(
            "k",
            "how many wasted contacts in a row make a process stop spreading a rumor (in coin mode, it stops with \
             probability 1/k after each one; without feedback, rounds are counted instead)",
            2,
            1..=100,
        ),
        Parameter::new("period", "τ, the time between rounds, in ms", 50, 1..=10_000),
        Parameter::new(
            "phase",
            "0: all processes start their rounds together; 1: each starts at a random point in the period",
            1,
            0..=1,
        ),
        Parameter::new(
            "rounds",
            "number of consecutive rounds without a new rumor before a process stops pulling",
            12,
            1..=1_000,
        ),
    ],
    variants: &[
        Variant {
            id: "fixed-peer",
            rule: "A process picks new random peers in every round.",
            instead: "A process keeps the peers from its first round forever.",
            breaks: "everyone knows",
        },
        Variant {
            id: "too-early",
            rule: "A process stops spreading a rumor only after its peers report that they already have it.",
            instead: "A process stops spreading a rumor after one round, whether or not its peers already had it.",
            breaks: "everyone knows",
        },
        Variant {
            id: "resurrect",
            rule: "A process that deletes a rumor keeps a death certificate and spreads it.",
            instead: "A process deletes a rumor without keeping a death certificate.",
            breaks: "no resurrection",
        },
    ],
    processes: ProcessRange { min: 2, default: 8, max: 1_000 },
};
