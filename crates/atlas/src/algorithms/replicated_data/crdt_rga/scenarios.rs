//! The runs that come with the replicated growable array.

use super::Request::{self, Delete, Insert};
use super::card::CARD;
use crate::algorithms::script::with_requests;
use crate::sim::prelude::*;

/// Edits, each with its time in ms and its replica.
type Edits<'a> = &'a [(u64, ProcessId, Request)];

const AGREE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["replicas agree"] };
const SHIFTED: Edits = &[(0, A, Insert(1)), (15, B, Insert(1)), (18, A, Insert(2))];
const SAME_PLACE: Edits = &[(0, A, Insert(1)), (3, B, Insert(1))];
const DELETED_ANCHOR: Edits = &[(0, A, Insert(1)), (15, A, Delete(1)), (18, B, Insert(2))];
const TWO_WORDS: Edits =
    &[(0, A, Insert(1)), (1, B, Insert(1)), (3, A, Insert(2)), (4, B, Insert(2)), (6, A, Insert(3)), (7, B, Insert(3))];

/// The scenarios, the plain case first.
pub fn scenarios() -> Vec<BuiltinScenario> {
    let two = || Plan::new(&CARD).processes(2);
    vec![
        BuiltinScenario {
            id: "two-editors",
            title: "Two users edit one text",
            headline: "Both replicas have “c”. B types “d” before it, while A types “a” after it, at position 2. \
                   Where does B put the “a”?",
            look: "B puts the “a” at position 3. The message says “after character 1A,” and that stays correct \
                   wherever the character has moved.",
            ..with_requests(two(), SHIFTED).shows(4..7, AGREE)
        },
        BuiltinScenario {
            id: "same-place",
            title: "Concurrent inserts at the same place",
            headline: "A types “c” and B concurrently types “d”, both at the start of the text. Which character comes \
                   first?",
            look: "The higher ID comes first. The clocks are equal, so the replica names break the tie, and “c” skips \
                   over “d”.",
            ..with_requests(two(), SAME_PLACE).shows(2..5, AGREE)
        },
        BuiltinScenario {
            id: "two-words",
            title: "Concurrent words don’t interleave",
            headline: "A types “cat” while B concurrently types “dog” at the same place. Do the two words interleave?",
            look: "Only the first characters compete for the same place, and each later one is anchored to the one \
                   before it. Words that are typed backward can interleave, because all their characters share an \
                   anchor.",
            ..with_requests(two(), TWO_WORDS).shows(6..13, AGREE)
        },
        BuiltinScenario {
            id: "deleted-anchor",
            title: "Inserting after a tombstone",
            headline: "A deletes “c” while B concurrently types “d” after it. Where does A put the “d”?",
            look: "The “d” goes after the tombstone of “c”. The tombstone isn’t part of the visible text, but its ID \
                   still works as an anchor.",
            ..with_requests(two(), DELETED_ANCHOR).shows(4..7, AGREE)
        },
        BuiltinScenario {
            id: "late-anchor",
            title: "An insert arrives before its anchor",
            headline: "B types “d” after A’s “c”. The “c” is delayed, so C receives the “d” first. What does C do \
                   with the “d”?",
            look: "An insert can’t be placed without its anchor. C holds it back and then applies both edits in \
                   causal order.",
            ..late_anchor().shows(4..8, AGREE)
        },
        BuiltinScenario {
            id: "no-skip",
            title: "Ordering inserts by arrival",
            headline: "In this run, replicas don’t compare IDs. A types “c” and B concurrently types “d”, both at the \
                   start. Do they end up with the same text?",
            look: "The result depends on the order of arrival, so the replicas diverge. Normally “c” would skip over \
                   “d” at B.",
            ..with_requests(two().variant("no-skip"), SAME_PLACE)
                .shows(2..5, ExpectedOutcome::Violates("same edits, same text"))
        },
        BuiltinScenario {
            id: "no-tombstone",
            title: "Deleting without a tombstone",
            headline: "In this run, a deleted character leaves no tombstone. A deletes “c” while B concurrently types \
                   “d” after it. Where does A put the “d”?",
            look: "The insert waits forever for a character that A has already deleted. Normally a tombstone would \
                   mark the place.",
            ..with_requests(two().variant("no-tombstone"), DELETED_ANCHOR)
                .shows(4..7, ExpectedOutcome::Violates("replicas agree"))
        },
        BuiltinScenario {
            id: "own-counter",
            title: "IDs without a Lamport clock",
            headline: "In this run, each replica counts only its own inserts. A receives B’s “d” and then types “c” \
                   in front of it. Where does the “c” appear?",
            look: "The ID 1A is lower than 1B, so “c” skips over “d”. With a Lamport clock, “c” would get the ID 2A.",
            ..with_requests(two().variant("own-counter"), &[(0, B, Insert(1)), (15, A, Insert(1))])
                .shows(2..5, ExpectedOutcome::Violates("inserted where typed"))
        },
    ]
}

/// A's letter is slow on its way to C, and B types after it meanwhile.
fn late_anchor() -> Plan {
    let slow = MessageId { from: A, to: C, nth: 0, copy: 0 };
    Plan::new(&CARD).at(0).request(A, Insert(1)).at(ms(1)).delay(slow, ms(30)).at(ms(15)).request(B, Insert(2))
}
