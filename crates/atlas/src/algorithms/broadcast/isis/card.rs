//! What total-order broadcast by agreed numbers assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "isis-total-order",
    name: "ISIS: order by agreed numbers",
    purpose: "Everybody delivers all messages in the same order, without a process that decides it: each message gets the \
              greatest number that anybody proposes.",
    sources: &[
        "K. Birman, T. Joseph: Reliable Communication in the Presence of Failures, ACM Transactions on Computer Systems \
         5(1), 1987 (ABCAST, after an unpublished protocol of D. Skeen)",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.4",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "Nobody crashes: every process must propose a number for every message. Messages may overtake one another.",
    roles: &[("member", "broadcasts, proposes numbers, and delivers in their order")],
    costs: &[
        ("messages", "3(N−1): the message, a proposal from everybody, the final number"),
        ("until the sender delivers", "2 message delays"),
        ("until the others deliver", "3 message delays, where a sequencer needs 2"),
    ],
    pseudocode: &[
        line("", "upon start:  clock := 0; queue := ∅"),
        line(label::BROADCAST, "upon BROADCAST m:  name it i; send DATA(i, m) to all others"),
        line(label::BROADCAST, "    propose a number for it too"),
        line(label::PROPOSE, "upon DATA(i, m) from j:  clock := clock + 1"),
        line(label::PROPOSE, "    queue[i] := (m, clock by self); send PROPOSE(i, clock) to j"),
        line(label::COLLECT, "upon PROPOSE(i, n) from j:  note n by j"),
        line(label::AGREE, "    when everybody has proposed:  s := the greatest; send FINAL(i, s) to all others"),
        line(label::FINAL, "upon FINAL(i, s), and at the sender:  queue[i] := (m, s, final); clock := max(clock, s)"),
        line(label::DELIVER, "    while the smallest number in queue is final:  take that message out, DELIVER it"),
        line(label::HOLD, "    what is behind a smaller number waits"),
    ],
    simplified: &[
        "Nobody crashes. In ISIS the group agrees on a new list of members after a crash, and somebody else finishes what \
         the crashed sender has begun.",
        "Every message goes to everybody. The protocol also works where each has its own set of receivers.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "deliver-when-final",
            rule: "A message with a final number waits while a smaller number is in the queue, final or not.",
            instead: "A message is delivered as soon as its number is final.",
            breaks: "uniform total order",
        },
        Variant {
            id: "own-first-on-tie",
            rule: "Of two equal numbers, the one that the lower process has proposed comes first.",
            instead: "Of two equal numbers, a process takes that of its own message first.",
            breaks: "uniform total order",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
