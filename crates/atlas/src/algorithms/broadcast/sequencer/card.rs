//! What total-order broadcast with a sequencer assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "total-order-sequencer",
    name: "Total order by a fixed sequencer",
    purpose: "Everybody delivers all messages in the same order: the one in which a single process has numbered them.",
    sources: &[
        "M. F. Kaashoek, A. S. Tanenbaum: Group Communication in the Amoeba Distributed Operating System, International \
         Conference on Distributed Computing Systems, 1991 (there the two ways are called PB and BB)",
        "X. Défago, A. Schiper, P. Urbán: Total Order Broadcast and Multicast Algorithms: Taxonomy and Survey, ACM \
         Computing Surveys 36(4), 2004, section 4.1",
        "A. Petrov: Database Internals, 2019, chapter 14",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "Nobody crashes: without the sequencer no message gets a number any more. Messages may overtake one another; \
              if links keep order, so do the messages of each sender.",
    roles: &[("sequencer", "A: gives every message its number"), ("member", "broadcasts, and delivers by number")],
    costs: &[
        ("messages, the sequencer broadcasts", "N"),
        ("messages, the sender broadcasts", "2(N−1), of which only N−1 carry the message itself"),
        ("messages of the sequencer's own", "N−1"),
        ("until the last process delivers", "2 message delays; 1 for the sequencer's own"),
    ],
    pseudocode: &[
        line("", "upon start:  n := 0; next := 1; received := ∅; order := ∅"),
        line(label::BROADCAST, "upon BROADCAST m:  name it i, for example B2"),
        line(label::SUBMIT, "    the sequencer broadcasts:  send SUBMIT(i, m) to the sequencer"),
        line(label::SEND_TO_ALL, "    the sender broadcasts:  received[i] := m; send DATA(i, m) to all others"),
        line(label::NUMBER, "upon SUBMIT(i, m) at the sequencer, and for its own messages:"),
        line(label::NUMBER, "    n := n + 1; order[n] := i; received[i] := m; send SEQUENCED(n, i, m) to all others"),
        line(label::SEQUENCED, "upon SEQUENCED(k, i, m):  order[k] := i; received[i] := m"),
        line(label::DATA, "upon DATA(i, m):  received[i] := m"),
        line(label::ORDER, "    at the sequencer:  n := n + 1; order[n] := i; send ORDER(n, i) to all others"),
        line(label::ORDERED, "upon ORDER(k, i):  order[k] := i"),
        line(label::DELIVER, "while order[next] and its message are here:  DELIVER it; next := next + 1"),
        line(label::HOLD, "what has a greater number waits"),
    ],
    simplified: &[
        "Links lose nothing. In Amoeba a process notices a missing number and asks the sequencer, which keeps old \
         messages for that.",
        "Nobody replaces a crashed sequencer. To choose a new one, and to find out which numbers the old one has given \
         out, is the work of a consensus algorithm.",
        "A process chooses one way for all messages. Amoeba sends short messages through the sequencer, and long ones to \
         everybody at once.",
    ],
    parameters: &[Parameter::new("method", "who broadcasts the message: 0 the sequencer, 1 its sender", 0, 0..=1)],
    variants: &[
        Variant {
            id: "deliver-on-arrival",
            rule: "A message waits until all smaller numbers have been delivered.",
            instead: "A message is delivered as soon as it is there with its number.",
            breaks: "uniform total order",
        },
        Variant {
            id: "own-first",
            rule: "A process delivers its own messages by number too.",
            instead: "A process delivers its own message when it broadcasts it.",
            breaks: "uniform total order",
        },
        Variant {
            id: "two-sequencers",
            rule: "One process gives out all the numbers.",
            instead: "A and B both number messages, to share the work.",
            breaks: "uniform total order",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
