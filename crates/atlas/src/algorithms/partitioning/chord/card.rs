//! What Chord assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

const fn place(name: &'static str, meaning: &'static str) -> Parameter {
    Parameter::new(name, meaning, -1, -1..=255)
}

pub const CARD: Card = Card {
    id: "chord",
    name: "Chord",
    purpose: "Finds the node that owns a key in O(log N) messages, even though no node knows the whole ring.",
    sources: &[
        "I. Stoica, R. Morris, D. Karger, M. F. Kaashoek, H. Balakrishnan: Chord: A Scalable Peer-to-peer Lookup Service for \
         Internet Applications, SIGCOMM 2001; journal version with D. Liben-Nowell and F. Dabek, IEEE/ACM Transactions on \
         Networking 11(1), 2003",
        "P. Zave: Reasoning about Identifier Spaces: How to Make Chord Correct, IEEE Transactions on Software Engineering 43(12), \
         2017",
    ],
    timing: Synchrony::Synchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "Every node replies in time unless it has crashed. Every successor list contains a live node. If \
              successor lists have length r, there are always at least r + 1 live nodes that no successor list skips.",
    roles: &[
        ("on the ring", "owns the keys from just after its predecessor up to its own identifier"),
        ("not on the ring", "hasn't joined yet, or has restarted after a crash"),
    ],
    costs: &[
        (
            "messages per lookup, with N nodes",
            "about ½ log₂ N on average, plus the reply; at most one per bit of an identifier",
        ),
        ("routing state per node", "one finger per bit of an identifier, plus a successor list"),
    ],
    pseudocode: &[
        line(label::ANSWER, "upon FIND(k) at n, k in (n, successor]:  send FOUND(k, successor) to the requester"),
        line(label::FORWARD, "    otherwise:  forward FIND(k) to the closest known node that precedes k"),
        line(label::FOUND, "upon FOUND(k, o):  o is the owner of k"),
        line(label::JOIN, "upon JOIN:  send FIND(own identifier) to any node on the ring"),
        line(label::ENTER, "upon FOUND from p, while joining:  predecessor := p; copy p's successor list"),
        line(label::STABILISE, "periodically (stabilize):  ask the successor for its neighbors"),
        line(label::TELL, "upon GET-NEIGHBORS:  reply with the predecessor and the successor list"),
        line(label::ADOPT, "upon NEIGHBORS(p, list) from s at n:  successors := s, followed by list"),
        line(label::NEARER, "    if p in (n, s):  ask p for its neighbors too"),
        line(label::NOTIFY, "    otherwise:  send NOTIFY to the successor"),
        line(label::DROP, "when the successor times out:  remove it from the list, and ask the next one"),
        line(
            label::NOTIFIED,
            "upon NOTIFY from q at n:  if predecessor = none or q in (predecessor, n):  predecessor := q",
        ),
        line(label::FORGET, "when the predecessor stops sending NOTIFY:  predecessor := none"),
        line(label::REFRESH, "periodically (fix fingers):  i := next finger index; start FIND(own identifier + 2^i)"),
        line(label::FINGER, "upon FOUND(k, o) for finger i:  finger i := o"),
    ],
    simplified: &[
        "In the paper, a node checks its predecessor by contacting it. Here, a node waits for the predecessor's \
         NOTIFY.",
        "Identifiers are fixed in advance, and you can set them. In the paper, a node's identifier is the hash of its \
         address, and the ring has 2^160 identifiers.",
        "Chord only looks up keys. Moving data when a node joins is left to the application.",
        "If a lookup reaches a crashed node, the lookup times out and is retried through a different node.",
    ],
    parameters: &[
        Parameter::new(
            "ring",
            "0: the textbook ring with 64 identifiers; 1: the ring from the original paper, with 8 identifiers",
            0,
            0..=1,
        ),
        Parameter::new("members", "number of nodes that are initially on the ring (A, B, and so on)", 12, 1..=12),
        Parameter::new("successors", "length of each node's successor list", 3, 1..=5),
        Parameter::new("period", "interval between a node's stabilization rounds, in ms", 500, 10..=100_000),
        Parameter::new(
            "timeout",
            "how long a node waits for a reply before assuming that the other node has crashed, in ms",
            50,
            1..=10_000,
        ),
        Parameter::new("bits", "m: number of bits in an identifier; 0 means the selected ring's default", 0, 0..=8),
        place("place-a", "A's position on the ring; -1 means the selected ring's default"),
        place("place-b", "B's position on the ring"),
        place("place-c", "C's position on the ring"),
        place("place-d", "D's position on the ring"),
        place("place-e", "E's position on the ring"),
        place("place-f", "F's position on the ring"),
        place("place-g", "G's position on the ring"),
        place("place-h", "H's position on the ring"),
        place("place-i", "I's position on the ring"),
        place("place-j", "J's position on the ring"),
        place("place-k", "K's position on the ring"),
        place("place-l", "L's position on the ring"),
    ],
    variants: &[
        Variant {
            id: "rules-of-2001",
            rule: "A node that joins or finds a closer successor copies a complete successor list.",
            instead: "A node adopts only its immediate successor and fills in the rest of its list later.",
            breaks: "one ring",
        },
        Variant {
            id: "key-to-next",
            rule: "A key that equals a node's identifier belongs to that node.",
            instead: "A key that equals a node's identifier belongs to the next node.",
            breaks: "the owner is found",
        },
    ],
    processes: ProcessRange { min: 2, default: 6, max: 12 },
};
