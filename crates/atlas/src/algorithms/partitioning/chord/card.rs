//! What Chord assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

const fn place(name: &'static str, meaning: &'static str) -> Parameter {
    Parameter::new(name, meaning, -1, -1..=255)
}

pub const CARD: Card = Card {
    id: "chord",
    name: "Chord",
    purpose: "Finds out which of many nodes has a key, with a few messages and without anybody who knows all nodes.",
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
    assumes: "A node that does not answer in time has crashed. The ring begins with more nodes than each knows successors, \
              and never has fewer. Of the successors that a node knows one is always up.",
    roles: &[
        ("on the ring", "owns the keys up to its place"),
        ("not on the ring", "has not joined, or has crashed and come back"),
    ],
    costs: &[
        (
            "messages to find a key among N nodes",
            "about ½ log₂ N on average, and the answer; at most one for each bit of a place",
        ),
        ("what a node knows", "a finger for each bit, and its successors"),
    ],
    pseudocode: &[
        line(
            label::ANSWER,
            "FIND(k) at n, k after n and not after its successor:  send FOUND(k, successor) to who asks",
        ),
        line(label::FORWARD, "    otherwise:  send FIND(k) to the last node before k that n knows"),
        line(label::FOUND, "upon FOUND(k, o):  k is at o"),
        line(label::JOIN, "upon JOIN:  send FIND(own place) to some node"),
        line(label::ENTER, "upon FOUND from p:  predecessor := p; take over all successors of p"),
        line(label::STABILISE, "every so often:  ask the successor for its neighbours"),
        line(label::TELL, "upon NEIGHBOURS?:  send predecessor and successors"),
        line(label::ADOPT, "upon NEIGHBOURS(p, list) from s:  successors := s, then list"),
        line(label::NEARER, "    p is nearer than s:  ask p for its neighbours too"),
        line(label::NOTIFY, "    otherwise:  send NOTIFY to the successor"),
        line(label::DROP, "when the successor does not answer:  take it off the list, and ask the next one"),
        line(label::NOTIFIED, "upon NOTIFY from q, nearer than the predecessor:  predecessor := q"),
        line(label::FORGET, "when the predecessor has not sent NOTIFY for long:  there is none"),
        line(label::REFRESH, "every so often:  FIND(own place + 2^i) for the next finger i"),
        line(label::FINGER, "upon FOUND(k, o) for finger i:  finger i := o"),
    ],
    simplified: &[
        "In the paper a node asks whether its predecessor is up. Here it waits for its NOTIFY.",
        "Places are given, and can be set. In the paper a node's place is the hash of its address, and a ring has 2^160 of them.",
        "Keys are only found. To move them when a node joins is left to what is built on Chord.",
        "A lookup that gets lost at a crashed node is begun again after some time, over another node.",
    ],
    parameters: &[
        Parameter::new("ring", "0: the textbook's ring of 64 places; 1: that of the first paper, with 8", 0, 0..=1),
        Parameter::new("members", "how many of the first processes are on the ring from the start", 12, 1..=12),
        Parameter::new("successors", "how many successors a node knows", 3, 1..=5),
        Parameter::new("period", "how often a node asks its successor for its neighbours, in ms", 500, 10..=100_000),
        Parameter::new(
            "timeout",
            "after how long without an answer a node is taken for crashed, in ms",
            50,
            1..=10_000,
        ),
        Parameter::new("bits", "m: how many bits a place has; 0: as many as on the ring above", 0, 0..=8),
        place("place-a", "place of A on the ring; -1: as on the ring above"),
        place("place-b", "place of B"),
        place("place-c", "place of C"),
        place("place-d", "place of D"),
        place("place-e", "place of E"),
        place("place-f", "place of F"),
        place("place-g", "place of G"),
        place("place-h", "place of H"),
        place("place-i", "place of I"),
        place("place-j", "place of J"),
        place("place-k", "place of K"),
        place("place-l", "place of L"),
    ],
    variants: &[
        Variant {
            id: "rules-of-2001",
            rule: "Whoever joins takes over the whole list of successors, and so does whoever finds a nearer successor.",
            instead: "Only the one successor is taken over, and the list is completed later.",
            breaks: "one ring",
        },
        Variant {
            id: "key-to-next",
            rule: "A key at a node's own place belongs to that node.",
            instead: "It belongs to the next one.",
            breaks: "the owner is found",
        },
    ],
    processes: ProcessRange { min: 2, default: 6, max: 12 },
};
