//! The card of FIFO and causal-order broadcast.

use super::label;
use crate::algorithms::broadcast::reliable;
use crate::algorithms::failure_detection::heartbeat;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "causal-broadcast",
    name: "Causal-order broadcast",
    purpose: "Holds back each message until every message that happened before it has been delivered, so a reply \
              never appears before its question.",
    sources: &[
        "K. Birman, A. Schiper, P. Stephenson: Lightweight Causal and Atomic Group Multicast, ACM Transactions on \
         Computer Systems 9(3), 1991 (the hold-back rule of CBCAST)",
        "C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2nd \
         edition, 2011, section 3.9 (FIFO broadcast with sequence numbers, waiting causal broadcast)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "The algorithm runs on top of reliable broadcast, which gets every message to all correct \
              processes in some order. \
              Causal order also holds over best-effort broadcast, but a crash can then leave a message waiting \
              forever. Channels don't need to be FIFO.",
    roles: &[("peer", "broadcasts messages and holds back those that arrive too early")],
    costs: &[
        ("messages per broadcast", "the same as the underlying broadcast: N−1 with best-effort"),
        ("overhead per message", "N numbers"),
        ("time from broadcast to delivery, when nothing is held back", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  V := (0, …, 0);  buffer := ∅"),
        line(label::BROADCAST, "upon BROADCAST m at i:  V[i] := V[i] + 1;  DELIVER (i, V[i], m)"),
        line(label::BROADCAST, "    reliably broadcast DATA(V, m)"),
        line(label::RECEIVE, "upon reliable delivery of DATA(T, m) from j ≠ i:"),
        line(label::RECEIVE, "    buffer := buffer ∪ {(j, T, m)}"),
        line(label::DELIVER, "while there is (j, T, m) in buffer with"),
        line(label::DELIVER, "      T[j] = V[j] + 1  and (for causal order only)  T[k] ≤ V[k] for all k ≠ j:"),
        line(label::DELIVER, "    remove it;  V[j] := V[j] + 1;  DELIVER (j, T[j], m)"),
        line(label::HOLD, "any other message stays in buffer until its dependencies are delivered"),
    ],
    simplified: &[
        "The group of processes is fixed. In the paper, membership can change, and the processes agree on each new \
         view before they continue.",
        "As in the paper, the vector V counts the messages delivered from each process. Unlike a general vector clock, \
         V doesn't count any events other than deliveries.",
        "Orrery omits the textbook's no-waiting algorithm, in which every message carries its entire causal past.",
        "The model doesn't include recovery, so a process that recovers starts from scratch.",
    ],
    parameters: &[
        Parameter::new("order", "the delivery order (0: FIFO for each sender; 1: causal)", 1, 0..=1),
        reliable::RELAYS,
        heartbeat::STYLE,
        heartbeat::CLASS,
        heartbeat::TIMEOUT,
        heartbeat::PERIOD,
    ],
    variants: &[
        Variant {
            id: "no-check",
            rule: "A message that arrives before its dependencies is held back.",
            instead: "Every message is delivered as soon as it arrives.",
            breaks: "causal order",
        },
        Variant {
            id: "count-received",
            rule: "The vector V counts only the messages that have been delivered.",
            instead: "The vector V counts a message as soon as it is received, even while it is held back.",
            breaks: "causal order",
        },
        Variant {
            id: "gaps",
            rule: "A process delivers only the next message from each sender, where T[j] = V[j] + 1.",
            instead: "A process delivers any message with T[j] > V[j], so the messages that it skips are delivered \
                      late or never.",
            breaks: "FIFO order",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
