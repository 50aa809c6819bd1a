//! What Chandy and Lamport's snapshot assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chandy-lamport",
    name: "Chandy–Lamport snapshot",
    purpose: "Records a consistent global state of all processes and channels without pausing the computation.",
    sources: &[
        "K. M. Chandy, L. Lamport: Distributed Snapshots: Determining Global States of Distributed Systems, \
         ACM Transactions on Computer Systems 3(1), 1985",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 14.5",
        "N. Lynch: Distributed Algorithms, 1996, section 19.2",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Channels are FIFO, so a marker separates the messages sent before the snapshot from those sent after \
              it. Every process can be reached from the initiator. No process crashes, and no message is lost.",
    roles: &[
        ("running", "hasn't recorded its state yet"),
        ("recording", "has recorded its state and is recording each incoming channel until a marker arrives on it"),
        ("recorded", "has completed its part of the snapshot"),
    ],
    costs: &[
        (
            "markers per snapshot, with any number of initiators",
            "one per channel: N(N−1) in a complete graph, N on a ring",
        ),
        (
            "time until every process has finished recording",
            "at most diameter + 1 message delays: 2 in a complete graph, N on a ring",
        ),
        ("delay to the computation", "none"),
    ],
    pseudocode: &[
        line("", "upon start:  recorded := ⊥"),
        line(label::PAY, "upon PAY(amount, q), balance ≥ amount:"),
        line(label::PAY, "    balance := balance − amount; send PAYMENT(amount) to q"),
        line(label::INITIATE, "upon SNAPSHOT:  record()"),
        line(label::RECORD, "record():  if recorded = ⊥:"),
        line(label::RECORD, "    recorded := balance; open := incoming channels"),
        line(label::RECORD, "    channel[c] := [] for every incoming channel c"),
        line(label::RECORD, "    send MARKER on every outgoing channel, before anything else"),
        line(label::MARKER, "upon MARKER on channel c:  record()"),
        line(label::MARKER, "    open := open ∖ {c}"),
        line(label::RECEIVE, "upon PAYMENT(amount) on channel c:"),
        line(label::IN_TRANSIT, "    if recorded ≠ ⊥ and c ∈ open:  append amount to channel[c]"),
        line(label::RECEIVE, "    balance := balance + amount"),
        line(label::COMPLETE, "when recorded ≠ ⊥ and open = ∅:"),
        line(label::COMPLETE, "    indicate SNAPSHOT(recorded, channel)"),
    ],
    simplified: &[
        "The application in this example transfers money between accounts, but the algorithm works for any \
         computation.",
        "Each payment carries a number that Orrery uses to check the cut. The processes don't read this number.",
        "Each process keeps its own part of the snapshot. Like the paper, Orrery doesn't specify how the parts are \
         collected.",
    ],
    parameters: &[
        Parameter::new("money", "initial balance of each process that starts with money", 100, 0..=10_000),
        Parameter::new(
            "holders",
            "number of processes (A, B, and so on) that start with money; 0 means all of them",
            0,
            0..=12,
        ),
        Parameter::new("payments", "number of payments that each process makes automatically", 3, 0..=1_000),
        Parameter::new(
            "pace",
            "minimum time between automatic payments, in ms (the maximum is twice as long)",
            10,
            1..=10_000,
        ),
        Parameter::new(
            "ring",
            "1: the channels form a ring; 0: every process has a channel to every other process",
            0,
            0..=1,
        ),
        Parameter::new(
            "endless",
            "1: the automatic payments never stop; 0: each process makes only the given number",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "marker-late",
            rule: "After recording its state, a process sends its markers before any other message.",
            instead: "After recording its state, a process sends a payment of 1 before it sends its markers.",
            breaks: "consistent cut",
        },
        Variant {
            id: "no-channel-recording",
            rule: "A payment is part of the channel state if it arrives after the receiver has recorded its state but \
                   before that channel's marker.",
            instead: "Processes don't record channel states.",
            breaks: "channel states",
        },
        Variant {
            id: "late-recording",
            rule: "A process records its state when the first marker arrives.",
            instead: "A process waits for the last marker before it records its state.",
            breaks: "money is conserved",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
