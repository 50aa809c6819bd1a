//! What total-order broadcast by agreed numbers assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "isis-total-order",
    name: "ISIS total-order broadcast",
    purpose: "Delivers messages in the same order at every process without a sequencer. Each message gets the highest \
              sequence number that any process proposes.",
    sources: &[
        "K. Birman, T. Joseph: Reliable Communication in the Presence of Failures, ACM Transactions on Computer \
         Systems 5(1), 1987 (ABCAST, based on an unpublished protocol by D. Skeen)",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.4",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "Every process must stay up, because each one proposes a sequence number for every message. Messages may \
              be reordered.",
    roles: &[("member", "broadcasts messages, proposes sequence numbers, and delivers in the agreed order")],
    costs: &[
        ("messages", "3(N−1): a DATA, a PROPOSE, and a FINAL for each of the other processes"),
        ("time until the sender delivers", "2 message delays"),
        ("time until the other processes deliver", "3 message delays, compared with 2 for a sequencer"),
    ],
    pseudocode: &[
        line("", "upon start:  clock := 0; queue := ∅ (kept sorted by sequence number)"),
        line(label::BROADCAST, "upon BROADCAST m:  give it an ID i; send DATA(i, m) to all others"),
        line(label::BROADCAST, "    propose a sequence number for it locally, as below"),
        line(label::PROPOSE, "upon DATA(i, m) from j:  clock := clock + 1"),
        line(label::PROPOSE, "    queue[i] := (m, (clock, self)); send PROPOSE(i, clock) to j"),
        line(label::COLLECT, "upon PROPOSE(i, n) from j:  record the proposal (n, j)"),
        line(
            label::AGREE,
            "    when every process has proposed:  s := highest proposal; send FINAL(i, s) to all others",
        ),
        line(label::FINAL, "upon sending or receiving FINAL(i, s):  queue[i] := (m, s, final); clock := max(clock, s)"),
        line(label::DELIVER, "    while the first message in queue has a final number:  remove it and DELIVER it"),
        line(label::HOLD, "    a message stays in queue until all lower-numbered messages are delivered"),
    ],
    simplified: &[
        "Crashes aren't handled. In ISIS, the group agrees on a new membership after a crash, and another process \
         completes the crashed sender's broadcasts.",
        "Every message goes to all processes. The protocol also works when each message has its own set of \
         destinations.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "deliver-when-final",
            rule: "A message with a final sequence number waits until no message in the queue has a lower proposed \
                   or final number.",
            instead: "A message is delivered as soon as its sequence number is final.",
            breaks: "uniform total order",
        },
        Variant {
            id: "own-first-on-tie",
            rule: "When two sequence numbers are equal, the one proposed by the process with the lower ID comes first.",
            instead: "When two sequence numbers are equal, each process puts its own message first.",
            breaks: "uniform total order",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
