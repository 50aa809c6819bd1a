//! What the replicated growable array assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "crdt-rga",
    name: "Replicated growable array",
    purpose: "Lets replicas edit the same text concurrently without coordination and still converge to the same result.",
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
    assumes: "Every edit is eventually delivered, but edits can arrive in any order. Any number of replicas can crash \
              permanently, and the rest keep working. If a replica crashes while sending an edit, the edit might reach \
              only some replicas.",
    roles: &[("replica", "applies its own edits immediately, and remote edits when they arrive")],
    costs: &[
        ("messages per edit", "N − 1"),
        ("message delays per edit", "0 at the replica that makes the edit, and 1 to reach the others"),
        ("state size", "one element for every character ever typed"),
    ],
    pseudocode: &[
        line("", "list := ⟨⟩; clock := 0; ids are ordered by clock, then by replica name"),
        line(label::INSERT, "insert(char, position):  clock := clock + 1; id := (clock, self)"),
        line(label::INSERT, "    anchor := id of the visible character before position, or none"),
        line(label::INSERT, "    apply INSERT(char, id, anchor), and send it to all other replicas"),
        line(label::DELETE, "delete(position):  id := id of the visible character at position"),
        line(label::DELETE, "    apply DELETE(id), and send it to all other replicas"),
        line(label::WAIT, "upon a remote edit:  buffer it until the character that it refers to is in list"),
        line(label::RECEIVE, "    then apply it, along with any edits that were waiting for it"),
        line(label::PLACE, "apply INSERT(char, id, anchor):  clock := max(clock, id.clock)"),
        line(label::PLACE, "    i := the index after anchor, or the first index if there is no anchor"),
        line(label::SKIP, "    while list[i] exists and list[i].id > id:  i := i + 1"),
        line(label::PLACE, "    insert (char, id) into list at i"),
        line(label::TOMBSTONE, "apply DELETE(id):  mark the character as a tombstone"),
    ],
    simplified: &[
        "Roh et al. derive timestamps from vector clocks and deliver edits in causal order. Here, edits have Lamport \
         timestamps, and an edit waits only for the character that it refers to. That is enough for the replicas to \
         converge.",
        "Replicas don't relay edits. To converge after a replica crashes partway through sending an edit, the replicas \
         would need reliable broadcast.",
        "Tombstones are kept forever. This version omits the paper's tombstone purging, its Update operation, and \
         its hash table for finding characters.",
        "Unless you choose the letters, replica A types “cat” over and over, one character per request; B types \
         “dog,” C types “hen,” D types “fly,” and E types “bus.”",
        "Any position past the end of the text is treated as the end.",
        "Replicas have no stable storage. A replica that recovers starts with an empty document and might reuse a \
         timestamp.",
    ],
    parameters: &[],
    variants: &[
        Variant {
            id: "no-skip",
            rule: "A new character goes after its anchor, skipping past any characters there that have higher \
                   timestamps.",
            instead: "A new character goes directly after its anchor, so the result depends on the order of arrival.",
            breaks: "same edits, same text",
        },
        Variant {
            id: "no-tombstone",
            rule: "A deleted character stays in the list as a tombstone.",
            instead: "A deleted character is removed from the list.",
            breaks: "replicas agree",
        },
        Variant {
            id: "own-counter",
            rule: "A new timestamp is higher than every timestamp in the list.",
            instead: "Each replica's clock counts only the characters typed at that replica.",
            breaks: "inserted where typed",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 5 },
};
