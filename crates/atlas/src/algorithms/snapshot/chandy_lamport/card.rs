//! What Chandy and Lamport's snapshot assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chandy-lamport",
    name: "Chandy–Lamport snapshot",
    purpose: "Records one consistent state of all processes and channels while the computation goes on undisturbed.",
    sources: &[
        "K. M. Chandy, L. Lamport: Distributed Snapshots: Determining Global States of Distributed Systems, \
         ACM Transactions on Computer Systems 3(1), 1985",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 14.5",
        "N. Lynch: Distributed Algorithms, 1996, section 19.2",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Every channel delivers in the order of sending: a marker parts what was sent before the snapshot from what \
              was sent after it. There is a path of channels from whoever starts to everybody. Nobody crashes, nothing \
              is lost.",
    roles: &[
        ("running", "has recorded nothing yet"),
        ("recording", "has recorded its state, and still records channels whose marker has not come"),
        ("recorded", "has its part of the snapshot"),
    ],
    costs: &[
        ("markers for one snapshot, however many start it", "one for each channel: N(N−1) between all, N on a ring"),
        ("until everybody has its part", "at most diameter + 1 message delays: 2 between all, N on a ring"),
        ("what the computation waits for", "nothing"),
    ],
    pseudocode: &[
        line("", "upon start:  recorded := ⊥"),
        line(label::PAY, "upon PAY(amount, q), balance ≥ amount:"),
        line(label::PAY, "    balance := balance − amount; send PAYMENT(amount) to q"),
        line(label::INITIATE, "upon SNAPSHOT:  record"),
        line(label::RECORD, "record, recorded = ⊥:"),
        line(label::RECORD, "    recorded := balance; open := incoming channels"),
        line(label::RECORD, "    channel[c] := [] for every incoming channel c"),
        line(label::RECORD, "    send MARKER on every outgoing channel, before anything else"),
        line(label::MARKER, "upon MARKER on channel c:  record"),
        line(label::MARKER, "    open := open ∖ {c}"),
        line(label::RECEIVE, "upon PAYMENT(amount) on channel c:"),
        line(label::IN_TRANSIT, "    recorded ≠ ⊥, c ∈ open:  append amount to channel[c]"),
        line(label::RECEIVE, "    balance := balance + amount"),
        line(label::COMPLETE, "when recorded ≠ ⊥, open = ∅:"),
        line(label::COMPLETE, "    indicate SNAPSHOT(recorded, channel)"),
    ],
    simplified: &[
        "The computation underneath is money that is paid to and fro; the algorithm works for any.",
        "A payment carries a number, by which the observer checks the cut. No process reads it.",
        "Each process keeps its part. The paper leaves open how the parts are gathered, and so does this.",
    ],
    parameters: &[
        Parameter::new("money", "what a process has at first", 100, 0..=10_000),
        Parameter::new("holders", "how many have money at first, A and those after it; 0 stands for all", 0, 0..=12),
        Parameter::new("payments", "how many times each process pays by itself", 3, 0..=1_000),
        Parameter::new("pace", "how long it waits before it pays by itself, in ms; up to twice that", 10, 1..=10_000),
        Parameter::new("ring", "1: the only channels are those of a ring; 0: there is one from each to each", 0, 0..=1),
    ],
    variants: &[
        Variant {
            id: "marker-late",
            rule: "Between recording its state and sending the markers a process sends nothing else.",
            instead: "A payment of 1 goes out in between, ahead of the marker.",
            breaks: "consistent cut",
        },
        Variant {
            id: "no-channel-recording",
            rule: "A payment that arrives after the state was recorded and before the channel's marker belongs to the \
                   channel's state.",
            instead: "Channels are not recorded.",
            breaks: "channel states",
        },
        Variant {
            id: "late-recording",
            rule: "A process records its state when the first marker arrives.",
            instead: "It records its state when the last marker has arrived.",
            breaks: "money is conserved",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 12 },
};
