//! What consistent hashing assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

const fn token(name: &'static str, meaning: &'static str) -> Parameter {
    Parameter::new(name, meaning, -1, -1..=359)
}

pub const CARD: Card = Card {
    id: "consistent-hashing",
    name: "Consistent hashing",
    purpose: "Distributes keys across nodes so that only a few keys move when a node joins or leaves.",
    sources: &[
        "D. Karger, E. Lehman, T. Leighton, R. Panigrahy, M. Levine, D. Lewin: Consistent Hashing and Random Trees, STOC 1997, \
         section 4",
        "G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007, sections 4.2 and 4.9 (virtual \
         nodes, transfer of keys)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "No node crashes. A node transfers its keys when it leaves, and at least one node always stays on the \
              ring. Every node learns of every join and leave, and all nodes use the same hash function.",
    roles: &[
        ("on the ring", "has one or more tokens and stores the keys in the ranges that end at those tokens"),
        ("not on the ring", "stores no keys but knows which node owns each key"),
    ],
    costs: &[
        ("messages to put a key", "1, or 0 at the key's owner"),
        (
            "keys that move when a node joins N others",
            "1/(N + 1) of them on average, compared with N/(N + 1) for hash mod N",
        ),
        ("messages for a node to join", "one to each other node, and one from each node that has keys to transfer"),
        ("time until a new node has its keys", "2 message delays"),
    ],
    pseudocode: &[
        line("", "ring: the tokens of all nodes;  node n's token i is at hash(n, i)"),
        line("", "owner(k):  the node with the first token at or after k, going clockwise"),
        line(label::PUT, "put(k):  send PUT(k) to owner(k), or store k locally if this node is the owner"),
        line("", "upon PUT(k) or TRANSFER(K), for each key k received:"),
        line(label::STORE, "    if owner(k) = self:  keys := keys ∪ {k}"),
        line(label::FORWARD, "    otherwise:  forward k to its owner in a TRANSFER"),
        line(label::JOIN, "join:   ring := ring ∪ tokens(self);  send JOIN to all other nodes"),
        line(label::LEAVE, "leave:  ring := ring ∖ tokens(self);  send LEAVE to all other nodes;  rebalance"),
        line(label::JOINED, "upon JOIN from n:   ring := ring ∪ tokens(n);  rebalance"),
        line(label::LEFT, "upon LEAVE from n:  ring := ring ∖ tokens(n)"),
        line(
            label::HAND_OVER,
            "rebalance:  for each n ≠ self that owns some keys K ⊆ keys:  send TRANSFER(K) to n;  keys := keys ∖ K",
        ),
    ],
    simplified: &[
        "Keys aren't hashed, so a key's value is its position on the ring in degrees, from 0 to 359.",
        "Dynamo also replicates each key on the nodes that follow its owner, so that a crash loses no data. Here, \
         each key has one copy, and nodes don't crash.",
        "Dynamo spreads membership changes by gossip. Here, a node that joins or leaves notifies all the other nodes \
         directly.",
        "Karger et al. allow each client to know only some of the nodes. Here, every node is expected to know all \
         the others.",
    ],
    parameters: &[
        Parameter::new("on-ring", "number of nodes that start on the ring; the rest can join later", 3, 1..=9),
        Parameter::new("tokens", "number of tokens (virtual nodes) per node", 1, 1..=32),
        token("token-a", "position of A's first token, in degrees; -1 means that the hash function chooses it"),
        token("token-b", "position of B's first token"),
        token("token-c", "position of C's first token"),
        token("token-d", "position of D's first token"),
        token("token-e", "position of E's first token"),
        token("token-f", "position of F's first token"),
        token("token-g", "position of G's first token"),
        token("token-h", "position of H's first token"),
        token("token-i", "position of I's first token"),
        Parameter::new("keys", "number of evenly spaced keys that are stored at the start", 0, 0..=36),
    ],
    variants: &[
        Variant {
            id: "modulo",
            rule: "A key belongs to the next node on the ring.",
            instead: "The N nodes are numbered, and a key belongs to the node whose number is the key's hash mod N.",
            breaks: "only to the newcomer",
        },
        Variant {
            id: "keep-all",
            rule: "A node forwards any key that belongs to another node.",
            instead: "A node stores every key that it receives.",
            breaks: "each key at its owner",
        },
        Variant {
            id: "untold",
            rule: "A joining node notifies all the other nodes.",
            instead: "A joining node notifies only its successor, which holds the keys that the new node will take \
                      over.",
            breaks: "one ring",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 9 },
};
