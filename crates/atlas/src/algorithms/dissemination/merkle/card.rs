//! What anti-entropy with Merkle trees assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "merkle-anti-entropy",
    name: "Anti-entropy with Merkle trees",
    purpose: "Finds the few entries in which two copies differ, without sending all of them.",
    sources: &[
        "R. C. Merkle: A Digital Signature Based on a Conventional Encryption Function, CRYPTO 1987",
        "G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007, section 4.7",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "Different contents have different hashes. All replicas divide the keys into the same ranges.",
    roles: &[("replica", "has a copy of all entries, and the tree of their hashes")],
    costs: &[
        ("messages, if the copies are the same", "2: the root's hash, and SAME"),
        ("messages, if one range differs", "d + 3, with d levels below the root"),
        ("if many ranges differ", "more than to send everything: all hashes, and then the entries too"),
    ],
    pseudocode: &[
        line(label::WRITE, "upon WRITE k:  store k with a greater version; hash its range and all nodes above it anew"),
        line(label::COMPARE, "every so often:  send NODES(hash of the root) to another replica, in turn"),
        line(label::EQUAL, "upon NODES(hashes) from q, none differs from its own:  send SAME to q"),
        line(label::DESCEND, "    a node differs that has others below it:  send NODES(hashes of the two below) to q"),
        line(label::DIFFER, "    a range differs:  send LEAF(range, its entries) to q"),
        line(
            label::LEAF,
            "upon LEAF(range, entries) from q:  send NEWER(what q lacks, or has in an older version) to q",
        ),
        line(label::MERGE, "    take over every entry that is missing or older here"),
        line(label::NEWER, "upon NEWER(entries):  take them over"),
        line(label::SAME, "upon SAME:  nothing to do"),
    ],
    simplified: &[
        "Only versions are shown, not values.",
        "Of two versions one counts as the newer. Dynamo keeps both if they are concurrent, and then sends an entry with all of \
         its versions.",
        "In Dynamo a process has one tree for each range of the ring for which it is a replica.",
    ],
    parameters: &[
        Parameter::new("depth", "levels of the tree below its root", 3, 1..=5),
        Parameter::new(
            "period",
            "how often a replica compares itself, in ms; 0: only when its user says so",
            0,
            0..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "stale-tree",
            rule: "Whoever writes an entry computes the hashes above it anew.",
            instead: "The hashes stay as they were.",
            breaks: "same root, same entries",
        },
        Variant {
            id: "no-versions",
            rule: "Of two versions of an entry the newer one stays.",
            instead: "What is received replaces what is there.",
            breaks: "nothing newer is lost",
        },
    ],
    processes: ProcessRange { min: 2, default: 2, max: 8 },
};
