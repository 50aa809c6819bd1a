//! What SWIM assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "swim",
    name: "SWIM membership",
    purpose: "Keeps each member’s view of the group up to date, at a cost per member that doesn’t grow \
              with the size of the group.",
    sources: &[
        "A. Das, I. Gupta, A. Motivala: SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, \
         DSN 2002",
        "I. Gupta, T. D. Chandra, G. S. Goldszmidt: On Scalable and Efficient Distributed Failure \
         Detectors, PODC 2001 (why one random ping per member is enough)",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::FairLoss,
    assumes: "Replies usually arrive within the timeout, and a protocol period is at least three times as long as the \
              timeout. A live member is guaranteed to stay in the group only if every reply arrives within a period. \
              Otherwise, a suspected member must learn of the suspicion and refute it in time. A removed member can \
              rejoin only under a new name.",
    roles: &[
        ("member", "pings one other member each period and replies to pings"),
        ("asks helpers", "got no ACK, so it has asked other members to ping the target"),
        ("removed", "has learned that the group removed it"),
    ],
    costs: &[
        ("messages per member per period", "2: a PING and an ACK, regardless of the size of the group"),
        ("messages for an unanswered probe, with k helpers", "1 + 2k: the PING, k PING-REQs, and k more PINGs"),
        ("periods until some member pings a crashed member", "1.58 on average in a large group"),
        ("periods until every member has pinged it", "at most 2N − 3"),
    ],
    pseudocode: &[
        line("", "every period:"),
        line(label::SUSPECT, "    if no ACK arrived for the last target:  apply SUSPECT(target, inc[target])"),
        line(label::PING, "    target := the next member of a shuffled list;  send PING to target"),
        line(label::INDIRECT, "if no ACK arrives within the timeout:  send PING-REQ(target) to k other members"),
        line(label::HELP, "upon PING-REQ(q) from p:  send PING to q on behalf of p"),
        line(label::ANSWER, "upon PING:  send ACK"),
        line(label::FORWARD, "upon ACK for a PING sent on behalf of p:  send ACK to p"),
        line(label::ALIVE, "upon ACK for its own PING, directly or through a helper:  the target is alive"),
        line(label::LATE, "upon any other ACK:  apply only its piggybacked updates"),
        line("", ""),
        line("", "every message piggybacks the latest updates; for each update:"),
        line(label::ADOPT_ALIVE, "ALIVE(q, i), i > inc[q]:  trust q, inc[q] := i"),
        line(label::ADOPT_SUSPECT, "SUSPECT(q, i), i > inc[q] or (i = inc[q] and q is trusted):"),
        line(label::ADOPT_SUSPECT, "    suspect q, inc[q] := i"),
        line(label::CONFIRM, "    if q is still suspected after the suspicion timeout:  apply FAILED(q)"),
        line(label::ADOPT_FAILED, "FAILED(q):  remove q permanently"),
        line(label::REFUTE, "SUSPECT(self, i), i ≥ inc:  inc := i + 1; spread ALIVE(self, inc)"),
        line(label::LEAVE, "FAILED(self):  stop, because this member has been removed"),
    ],
    simplified: &[
        "All members know each other from the start. Joining and leaving are omitted.",
        "The FAILED update is called CONFIRM in the paper. Implementations such as HashiCorp’s memberlist \
         let a removed member return with a higher incarnation number. In Orrery, as in the paper, \
         removal is final.",
        "A message to a suspected or removed member always tells that member its status, in addition to the usual \
         piggybacked updates.",
        "The suspicion timeout is a fixed number of periods. Some implementations scale the timeout with the logarithm \
         of the group size.",
        "All members start their periods together, and the period doesn’t adapt to measured round-trip times.",
    ],
    parameters: &[
        Parameter::new("period", "T′, the length of a protocol period, in ms", 100, 1..=100_000),
        Parameter::new(
            "timeout",
            "how long a member waits for an ACK before it sends PING-REQ, in ms",
            30,
            1..=100_000,
        ),
        Parameter::new(
            "helpers",
            "k, how many other members are asked to ping a target that hasn’t replied",
            2,
            0..=15,
        ),
        Parameter::new("suspicion", "how long a member is suspected before it is removed, in periods", 4, 1..=1_000),
        Parameter::new("lambda", "λ, where each member piggybacks an update on λ⌈log₂(N + 1)⌉ messages", 2, 1..=100),
        Parameter::new(
            "targets",
            "how a member picks its target (0: round-robin in a shuffled order; 1: at random each time)",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-suspicion",
            rule: "An unresponsive member is suspected first, and it is removed only if it doesn’t refute the \
                   suspicion.",
            instead: "An unresponsive member is removed immediately.",
            breaks: "accuracy",
        },
        Variant {
            id: "same-incarnation",
            rule: "A member increments its incarnation number when it refutes a suspicion.",
            instead: "A suspected member announces that it is alive without changing its incarnation number.",
            breaks: "accuracy",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 16 },
};
