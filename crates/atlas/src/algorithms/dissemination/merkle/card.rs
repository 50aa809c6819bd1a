//! What anti-entropy with Merkle trees assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "merkle-anti-entropy",
    name: "Anti-entropy with Merkle trees",
    purpose: "Finds and repairs the entries that differ between two replicas without transferring all of the data.",
    sources: &[
        "R. C. Merkle: A Digital Signature Based on a Conventional Encryption Function, CRYPTO 1987",
        "G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007, section 4.7",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "There are no hash collisions, and all replicas divide the keys into the same ranges.",
    roles: &[("replica", "stores all of the entries and a Merkle tree of their hashes")],
    costs: &[
        ("messages, if the replicas are identical", "2: the root hash and SAME"),
        ("messages, if one range differs", "d + 3, where d is the number of levels below the root"),
        ("cost if many ranges differ", "more than a full transfer, because the hashes are sent as well as the entries"),
    ],
    pseudocode: &[
        line(label::WRITE, "upon WRITE k:  store k with a higher version; rehash its leaf and the path to the root"),
        line(label::COMPARE, "periodically:  send NODES(root hash) to the next replica in turn"),
        line(label::EQUAL, "upon NODES(hashes) from q:"),
        line(label::EQUAL, "    if they all match the local hashes:  send SAME to q"),
        line(label::DESCEND, "    if an inner node differs:  send NODES(hashes of its two children) to q"),
        line(label::DIFFER, "    if a leaf differs:  send LEAF(range, its entries) to q"),
        line(label::LEAF, "upon LEAF(range, entries) from q:  send NEWER(entries missing or outdated at q) to q"),
        line(label::MERGE, "    store every received entry that is missing or outdated locally"),
        line(label::NEWER, "upon NEWER(entries):  store those that are newer than the local ones"),
        line(label::SAME, "upon SAME:  do nothing"),
    ],
    simplified: &[
        "Orrery shows only the version of each entry, not its value.",
        "Versions are totally ordered, and the newer one wins. Dynamo keeps concurrent versions and sends all of them \
         when it transfers an entry.",
        "Each replica has a single tree. In Dynamo, a node keeps one tree for each key range that it stores.",
    ],
    parameters: &[
        Parameter::new("depth", "number of tree levels below the root", 3, 1..=5),
        Parameter::new("period", "time between a replica's comparisons, in ms (0: only on request)", 0, 0..=100_000),
        Parameter::new("keys", "number of keys that all replicas share at the start", 0, 0..=32),
    ],
    variants: &[
        Variant {
            id: "stale-tree",
            rule: "Every write recomputes the hashes from its leaf up to the root.",
            instead: "Writes don't update the tree's hashes.",
            breaks: "same root, same entries",
        },
        Variant {
            id: "no-versions",
            rule: "A replica keeps the newer of two versions of an entry.",
            instead: "A received entry always overwrites the local one, even if it is older.",
            breaks: "nothing newer is lost",
        },
    ],
    processes: ProcessRange { min: 2, default: 2, max: 8 },
};
