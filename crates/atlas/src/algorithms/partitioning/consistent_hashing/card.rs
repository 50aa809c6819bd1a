//! What consistent hashing assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

const fn token(name: &'static str, meaning: &'static str) -> Parameter {
    Parameter::new(name, meaning, -1, -1..=359)
}

pub const CARD: Card = Card {
    id: "consistent-hashing",
    name: "Consistent hashing",
    purpose: "Shares keys out among nodes so that few of them move when a node joins or leaves.",
    sources: &[
        "D. Karger, E. Lehman, T. Leighton, R. Panigrahy, M. Levine, D. Lewin: Consistent Hashing and Random Trees, STOC 1997, \
         section 4",
        "G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007, sections 4.2 and 4.9 (virtual \
         nodes, transfer of keys)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Nobody crashes: whoever leaves hands over its keys first, and somebody stays on the ring. Everybody is told who joins and who leaves, and all \
              use the same hash function.",
    roles: &[
        ("on the ring", "has tokens, and stores the keys before them"),
        ("not on the ring", "stores nothing, and knows where keys belong"),
    ],
    costs: &[
        ("messages to put a key", "1, or 0 at its owner"),
        ("keys that move when a node joins N others", "1 in N + 1 on average, with “hash modulo N” N in N + 1"),
        ("messages for a node to join", "one to each other node, and one from each that has keys for it"),
        ("from joining to having the keys", "2 message delays"),
    ],
    pseudocode: &[
        line("", "ring: the tokens of all nodes;  token i of n is at hash(n, i)"),
        line("", "owner(k):  the node of the first token at k or after it, clockwise"),
        line(label::PUT, "put(k):  send PUT(k) to owner(k), or store it if that is this node"),
        line("", "upon PUT(k) or TRANSFER(K), for the keys that have come:"),
        line(label::STORE, "    owner = self:  keys := keys ∪ them"),
        line(label::FORWARD, "    otherwise:     send TRANSFER(them) to their owner"),
        line(label::JOIN, "join:   ring := ring ∪ tokens(self);  send JOIN to all others"),
        line(label::LEAVE, "leave:  ring := ring ∖ tokens(self);  send LEAVE to all others; hand over"),
        line(label::JOINED, "upon JOIN from n:   ring := ring ∪ tokens(n);  hand over"),
        line(label::LEFT, "upon LEAVE from n:  ring := ring ∖ tokens(n)"),
        line(
            label::HAND_OVER,
            "hand over:  send TRANSFER(K) to n for the keys K with owner n ≠ self;  keys := keys ∖ K",
        ),
    ],
    simplified: &[
        "A key is its own hash: the angle at which it stands on the ring, from 0 to 359.",
        "Dynamo also stores a key at the nodes after its owner, so that a crash loses nothing. Here there is one copy, and \
         nobody crashes.",
        "Dynamo spreads by gossip who is on the ring. Here whoever joins or leaves tells all others itself.",
        "Karger and others let each client know only some of the nodes. Here everybody is to know all of them.",
    ],
    parameters: &[
        Parameter::new("on-ring", "how many nodes are on the ring at first; the others can join", 3, 1..=9),
        Parameter::new("tokens", "tokens of a node (virtual nodes)", 1, 1..=32),
        token("token-a", "where the first token of A stands, in degrees; -1: at its hash"),
        token("token-b", "where the first token of B stands"),
        token("token-c", "where the first token of C stands"),
        token("token-d", "where the first token of D stands"),
        token("token-e", "where the first token of E stands"),
        token("token-f", "where the first token of F stands"),
        token("token-g", "where the first token of G stands"),
        token("token-h", "where the first token of H stands"),
        token("token-i", "where the first token of I stands"),
    ],
    variants: &[
        Variant {
            id: "modulo",
            rule: "A key belongs to the next node on the ring.",
            instead: "The nodes are numbered, and a key belongs to number “hash modulo number of nodes”.",
            breaks: "only to the newcomer",
        },
        Variant {
            id: "keep-all",
            rule: "A node sends a key on that belongs to somebody else.",
            instead: "A node stores whatever it is sent.",
            breaks: "each key at its owner",
        },
        Variant {
            id: "untold",
            rule: "Whoever joins tells all other nodes.",
            instead: "It tells only the next node on the ring, from which it takes keys.",
            breaks: "one ring",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 9 },
};
