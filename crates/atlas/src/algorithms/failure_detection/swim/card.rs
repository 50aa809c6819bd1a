//! What SWIM assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "swim",
    name: "SWIM membership",
    purpose: "Tells every member of a group who belongs to it, at a cost for each that does not grow with the group.",
    sources: &[
        "A. Das, I. Gupta, A. Motivala: SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, \
         DSN 2002",
        "I. Gupta, T. D. Chandra, G. S. Goldszmidt: On Scalable and Efficient Distributed Failure Detectors, PODC 2001 \
         (why a random ping each is enough)",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::FairLoss,
    assumes: "Answers usually come within the timeout, and a period is at least three timeouts long. That nobody is removed \
              by mistake is certain only where all answers come within a period. Elsewhere it is likely: a member must hear \
              that it is suspected, and be heard, before the suspicion ends. Whoever was removed comes back under a new name.",
    roles: &[
        ("member", "pings one other member each period, and answers pings"),
        ("asks helpers", "has got no answer, and lets others ping in its place"),
        ("removed", "has heard that the others have removed it"),
    ],
    costs: &[
        ("messages for each member in a period", "2: a PING and an ACK, whatever the size of the group"),
        ("messages for a ping that nobody answers, k helpers", "1 + 2k: the PING, k PING-REQs and k further PINGs"),
        ("periods until somebody pings a crashed member", "1.58 on average in a large group"),
        ("periods until every member has pinged it", "at most 2N − 3"),
    ],
    pseudocode: &[
        line("", "every period"),
        line(label::SUSPECT, "    nobody has answered for the last target:  apply SUSPECT(target, inc[target])"),
        line(label::PING, "    target := the next member of a shuffled list;  send PING to target"),
        line(label::INDIRECT, "no answer within the timeout:  send PING-REQ(target) to k other members"),
        line(label::HELP, "upon PING-REQ(q) from p:  send PING to q, for p"),
        line(label::ANSWER, "upon PING:  send ACK"),
        line(label::FORWARD, "upon ACK of a PING for p:  send ACK to p"),
        line(label::ALIVE, "upon ACK of the own PING, or from a helper:  the target has answered"),
        line(label::LATE, "upon any other ACK:  only the updates on it count"),
        line("", ""),
        line("", "every message carries the latest updates along; upon each:"),
        line(label::ADOPT_ALIVE, "ALIVE(q, i), i > inc[q]:  trust q, inc[q] := i"),
        line(label::ADOPT_SUSPECT, "SUSPECT(q, i), i > inc[q], or i = inc[q] and q is trusted:"),
        line(label::ADOPT_SUSPECT, "    suspect q, inc[q] := i"),
        line(label::CONFIRM, "    q still suspected after some periods:  apply FAILED(q)"),
        line(label::ADOPT_FAILED, "FAILED(q):  remove q for good"),
        line(label::REFUTE, "SUSPECT(self, i), i ≥ inc:  inc := i + 1; spread ALIVE(self, inc)"),
        line(label::LEAVE, "FAILED(self):  this member has been removed, and stops"),
    ],
    simplified: &[
        "All members know one another from the start. Joining and leaving are left out.",
        "The paper calls the third statement CONFIRM. Implementations such as HashiCorp's memberlist let a removed member \
         come back with a greater incarnation number; here, as in the paper, it is final.",
        "A message to a member that is suspected or removed always says so, besides the updates whose turn it is.",
        "The time of a suspicion is a number of periods. Some implementations let it grow with the logarithm of the group.",
        "All members begin their periods together. A period is not adjusted to measured round trips.",
    ],
    parameters: &[
        Parameter::new("period", "T′: the protocol period, in ms", 100, 1..=100_000),
        Parameter::new("timeout", "how long an answer may take before helpers are asked, in ms", 30, 1..=100_000),
        Parameter::new("helpers", "k: how many members are asked to ping in one's place", 2, 0..=15),
        Parameter::new("suspicion", "how long a member is suspected before it is removed, in periods", 4, 1..=1_000),
        Parameter::new("lambda", "λ: an update is sent λ⌈log₂(N + 1)⌉ times by each member", 2, 1..=100),
        Parameter::new(
            "targets",
            "whom a member pings: 0 all in turn, in a random order; 1 a random one each time",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-suspicion",
            rule: "A silent member is suspected first, and removed only if it does not refute that.",
            instead: "A silent member is removed at once.",
            breaks: "accuracy",
        },
        Variant {
            id: "same-incarnation",
            rule: "Whoever refutes a suspicion takes a greater incarnation number.",
            instead: "It says that it is alive with the number under which it is suspected.",
            breaks: "accuracy",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 16 },
};
