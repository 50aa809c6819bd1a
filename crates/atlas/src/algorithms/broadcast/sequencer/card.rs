//! What total-order broadcast with a sequencer assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "total-order-sequencer",
    name: "Total order with a fixed sequencer",
    purpose: "A single process, the sequencer, numbers the messages, and every process delivers them in that order.",
    sources: &[
        "M. F. Kaashoek, A. S. Tanenbaum: Group Communication in the Amoeba Distributed Operating System, \
         International Conference on Distributed Computing Systems, 1991 (which calls the two methods PB and BB)",
        "X. Défago, A. Schiper, P. Urbán: Total Order Broadcast and Multicast Algorithms: Taxonomy and Survey, ACM \
         Computing Surveys 36(4), 2004, section 4.1",
        "A. Petrov: Database Internals, 2019, chapter 14",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "No process crashes. If the sequencer did, no more messages could be ordered. Messages may arrive out \
              of order. If channels are FIFO, each sender's messages are also delivered in the order they were sent.",
    roles: &[
        ("sequencer", "process A, which assigns a sequence number to every message"),
        ("member", "broadcasts messages and delivers them in sequence number order"),
    ],
    costs: &[
        ("messages, if the sequencer broadcasts the payload", "N"),
        ("messages, if the sender broadcasts the payload", "2(N−1), of which only N−1 carry the payload"),
        ("messages, if the sequencer is the sender", "N−1"),
        ("time until the last process delivers", "2 message delays, or 1 if the sequencer is the sender"),
    ],
    pseudocode: &[
        line("", "upon start:  n := 0; next := 1; received := ∅; order := ∅"),
        line(label::BROADCAST, "upon BROADCAST m:  give it an ID i, such as B2"),
        line("", "    if self is the sequencer:  handle SUBMIT(i, m) locally"),
        line(label::SUBMIT, "    else if the sequencer broadcasts payloads:  send SUBMIT(i, m) to the sequencer"),
        line(label::SEND_TO_ALL, "    else:  received[i] := m; send DATA(i, m) to all others"),
        line(label::NUMBER, "at the sequencer, upon SUBMIT(i, m):"),
        line(label::NUMBER, "    n := n + 1; order[n] := i; received[i] := m; send SEQUENCED(n, i, m) to all others"),
        line(label::SEQUENCED, "upon SEQUENCED(k, i, m):  order[k] := i; received[i] := m"),
        line(label::DATA, "upon DATA(i, m):  received[i] := m"),
        line(label::ORDER, "    at the sequencer:  n := n + 1; order[n] := i; send ORDER(n, i) to all others"),
        line(label::ORDERED, "upon ORDER(k, i):  order[k] := i"),
        line(label::DELIVER, "while order[next] = i and message i has arrived:  DELIVER received[i]; next := next + 1"),
        line(label::HOLD, "a message with a sequence number above next is held back"),
    ],
    simplified: &[
        "Messages are never lost. In Amoeba, a process that notices a gap in the sequence numbers requests a \
         retransmission from the sequencer, which keeps old messages for this purpose.",
        "A crashed sequencer isn't replaced. Choosing a new sequencer and recovering the sequence numbers that the old \
         one assigned requires consensus.",
        "All messages in a run use the same method. Amoeba sends short messages through the sequencer and broadcasts \
         long ones directly.",
    ],
    parameters: &[Parameter::new(
        "method",
        "which process broadcasts the payload (0: the sequencer; 1: the sender)",
        0,
        0..=1,
    )],
    variants: &[
        Variant {
            id: "deliver-on-arrival",
            rule: "A message is held back until all messages with lower sequence numbers have been delivered.",
            instead: "A message is delivered as soon as both the message and its sequence number have arrived.",
            breaks: "uniform total order",
        },
        Variant {
            id: "own-first",
            rule: "A process delivers its own messages in sequence number order, like any others.",
            instead: "A process delivers its own message as soon as it broadcasts it.",
            breaks: "uniform total order",
        },
        Variant {
            id: "two-sequencers",
            rule: "A single process assigns all of the sequence numbers.",
            instead: "A and B both assign sequence numbers to share the load.",
            breaks: "uniform total order",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
