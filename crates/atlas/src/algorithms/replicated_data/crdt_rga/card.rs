//! What the replicated growable array assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "crdt-rga",
    name: "Replicated growable array",
    purpose: "Replicas edit one text at the same time without asking one another, and all end with the same text.",
    sources: &[
        "H.-G. Roh, M. Jeon, J.-S. Kim, J. Lee: Replicated abstract data types: Building blocks for collaborative \
         applications, Journal of Parallel and Distributed Computing 71(3), 2011",
        "M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: A comprehensive study of Convergent and Commutative Replicated \
         Data Types, INRIA RR-7506, 2011, figure 18",
        "V. Gomes, M. Kleppmann, D. Mulligan, A. Beresford: Verifying Strong Eventual Consistency in Distributed Systems, \
         OOPSLA 2017",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "Every edit arrives some day, in any order. Any number of replicas may crash for good, and the others go on; \
              but an edit whose author crashes while sending it may reach only some.",
    roles: &[("replica", "edits its text at once, and applies the edits that arrive")],
    costs: &[
        ("messages for one edit", "N − 1"),
        ("message delays for one edit", "0 at its replica, 1 until all have it"),
        ("size of a state", "an element for every letter that was ever typed"),
    ],
    pseudocode: &[
        line("", "list := ⟨⟩; clock := 0; timestamps compare by clock, then by name"),
        line(label::INSERT, "insert(letter, position):  clock := clock + 1; id := (clock, self)"),
        line(label::INSERT, "    anchor := id of the visible letter before position, or none"),
        line(label::INSERT, "    apply INSERT(letter, id, anchor), and send it to all others"),
        line(label::DELETE, "delete(position):  id := that of the visible letter at position"),
        line(label::DELETE, "    apply DELETE(id), and send it to all others"),
        line(label::WAIT, "upon a new edit:  it waits until the letter that it refers to is in list"),
        line(label::RECEIVE, "    then apply it, and all that waited for it"),
        line(label::PLACE, "apply INSERT(letter, id, anchor):  clock := max(clock, id.clock)"),
        line(label::PLACE, "    i := the index after anchor, or the first"),
        line(label::SKIP, "    while list[i] exists and list[i].id > id:  i := i + 1"),
        line(label::PLACE, "    put (letter, id) into list at i"),
        line(label::TOMBSTONE, "apply DELETE(id):  mark the letter as a tombstone"),
    ],
    simplified: &[
        "Roh and others derive timestamps from vector clocks, and deliver edits in causal order. Here timestamps are \
         Lamport's, and an edit waits only for the letter that it refers to, which is enough for the texts to converge.",
        "Nobody relays edits. To agree after a crash in the middle of sending, the others would need reliable broadcast.",
        "Tombstones are kept for ever. Their purging, the Update operation and the hash table that finds a letter are left out.",
        "A request gives only the position. A types the letters of “cat” over and over, B “dog”, C “hen”, D “fly”, E “bus”.",
        "A position beyond the text means its end.",
        "Nothing is stored: a replica that recovers has no text, and may use a timestamp twice.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "no-skip",
            rule: "A new letter skips the letters with greater timestamps that follow its anchor.",
            instead: "It goes right after its anchor, so the order of arrival decides.",
            breaks: "same edits, same text",
        },
        Variant {
            id: "no-tombstone",
            rule: "A deleted letter stays in the list as a tombstone.",
            instead: "It is taken out of the list.",
            breaks: "replicas agree",
        },
        Variant {
            id: "own-counter",
            rule: "A new timestamp is greater than all in the list.",
            instead: "Each replica counts only its own letters.",
            breaks: "inserted where typed",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 5 },
};
