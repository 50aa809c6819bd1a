//! The card of best-effort, lazy and eager reliable broadcast.

use super::label;
use crate::algorithms::failure_detection::heartbeat;
use crate::sim::prelude::*;

pub const RELAYS: Parameter = Parameter::new(
    "relays",
    "when to relay a message; 0: never (best-effort); 1: after the sender crashes (lazy); 2: immediately (eager)",
    2,
    0..=2,
);

pub const CARD: Card = Card {
    id: "reliable-broadcast",
    name: "Reliable broadcast",
    purpose: "If one correct process delivers a message, every correct process does, even if the sender crashes \
              partway through its broadcast.",
    sources: &[
        "V. Hadzilacos, S. Toueg: A Modular Approach to Fault-Tolerant Broadcasts and Related Problems, Cornell \
         University TR 94-1425, 1994",
        "C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2nd \
         edition, 2011, sections 3.2 “best-effort broadcast”, 3.3.2 “lazy” and 3.3.3 “eager reliable broadcast”",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "Any number of processes may crash. The lazy algorithm needs a failure detector that eventually suspects \
              every crashed process. False suspicions only cost extra messages. Channels don't need to be FIFO.",
    roles: &[("peer", "broadcasts, delivers, and relays messages")],
    costs: &[
        ("messages per best-effort broadcast", "N−1"),
        ("messages per eager broadcast", "N(N−1), because every process sends the message to every other process once"),
        ("messages per lazy broadcast", "N−1 without crashes and N(N−1) in the worst case, plus heartbeats"),
        ("time from broadcast to the last delivery, without a crash", "1 message delay"),
    ],
    pseudocode: &[
        line(label::BROADCAST, "upon BROADCAST m:  n := n + 1;  handle DATA(self, n, m) locally"),
        line(label::BROADCAST, "    send DATA(self, n, m) to all others"),
        line(label::DELIVER, "upon DATA or RELAY(o, n, m), (o, n) ∉ delivered:"),
        line(label::DELIVER, "    delivered := delivered ∪ {(o, n)};  DELIVER (o, n, m)"),
        line(label::EAGER, "    if eager and o ≠ self:  send RELAY(o, n, m) to all others"),
        line(label::KEEP, "    if lazy:  from[o] := from[o] ∪ {(n, m)}"),
        line(label::ORPHAN, "        if o ∉ correct:  send RELAY(o, n, m) to all others"),
        line(label::CRASH, "upon SUSPECT p (lazy):  correct := correct ∖ {p}"),
        line(label::REPAIR, "    ∀ (n, m) ∈ from[p]:  send RELAY(p, n, m) to all others"),
    ],
    simplified: &[
        "In the textbook's eager algorithm, the sender also relays its own message. Orrery skips this relay, because \
         the sender has just broadcast the message.",
        "A RELAY is just a DATA message that another process forwards. It has its own name so that you can tell the \
         two apart in the diagram.",
        "Best-effort broadcast also remembers which messages it has delivered. This makes no difference on perfect \
         links, which never duplicate a message.",
        "If the failure detector withdraws a suspicion, the process is added back to the set of correct processes.",
        "The model doesn't include recovery, so a process that recovers starts from scratch.",
    ],
    parameters: &[RELAYS, heartbeat::STYLE, heartbeat::CLASS, heartbeat::TIMEOUT, heartbeat::PERIOD],
    variants: &[
        Variant {
            id: "no-relay",
            rule: "A process relays every message that it delivers, either immediately or after the sender crashes.",
            instead: "No process relays messages, so the broadcast is only best-effort.",
            breaks: "agreement",
        },
        Variant {
            id: "lazy-forget",
            rule: "When a sender crashes, the lazy algorithm also relays the messages that it received from that \
                   sender earlier.",
            instead: "A process relays only the messages that arrive after it detects the crash.",
            breaks: "agreement",
        },
        Variant {
            id: "no-dedup",
            rule: "A process drops any message that it has already delivered.",
            instead: "A process delivers and relays every duplicate, which causes a broadcast storm.",
            breaks: "no duplication",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 16 },
};
