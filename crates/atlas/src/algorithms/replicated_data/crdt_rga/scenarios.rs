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
            title: "Two edit one text",
            headline: "A types “a” at position 2 while B types “d” in front of everything: where does B put the “a”?",
            look: "At position 3. The message names no position: it says “after the letter 1A”, wherever that stands by now.",
            ..with_requests(two(), SHIFTED).shows(4..7, AGREE)
        },
        BuiltinScenario {
            id: "same-place",
            title: "Two letters for one place",
            headline: "A and B both type at the start, and each hears of the other later: whose letter comes first?",
            look: "B's, at both. The clocks are equal, so the names decide: 1B is greater than 1A, and “c” skips “d”.",
            ..with_requests(two(), SAME_PLACE).shows(2..5, AGREE)
        },
        BuiltinScenario {
            id: "two-words",
            title: "Two words for one place",
            headline: "A types “cat” and B types “dog” before either hears of the other: do the letters mix?",
            look: "No. Only the first letters compete, and each of the others hangs on the one before it. Words that are typed \
                   backwards can mix, because all their letters have the same anchor.",
            ..with_requests(two(), TWO_WORDS).shows(6..13, AGREE)
        },
        BuiltinScenario {
            id: "deleted-anchor",
            title: "Typing after a deleted letter",
            headline: "A deletes “c” while B types “d” after it: where does A put the “d”?",
            look: "After the tombstone of “c”, which is no part of the text and still marks the place.",
            ..with_requests(two(), DELETED_ANCHOR).shows(4..7, AGREE)
        },
        BuiltinScenario {
            id: "late-anchor",
            title: "A letter arrives before its anchor",
            headline: "B types “d” after A's “c”, and C gets the “d” first: what does C do with it?",
            look: "C holds it back until “c” arrives, and then applies both.",
            ..late_anchor().shows(4..8, AGREE)
        },
        BuiltinScenario {
            id: "no-skip",
            title: "Letters in the order of arrival",
            headline: "A and B both type at the start, and nobody compares timestamps: do they get the same text?",
            look: "No: each puts first what it got last. With the rule on, “c” skips “d” at B.",
            ..with_requests(two().variant("no-skip"), SAME_PLACE)
                .shows(2..5, ExpectedOutcome::Violates("same edits, same text"))
        },
        BuiltinScenario {
            id: "no-tombstone",
            title: "Deleting a letter without a trace",
            headline: "A has taken “c” out of its list, and B's “d” belongs after it: where does it go?",
            look: "Nowhere: it waits for a letter that never comes. With the rule on, a tombstone marks the place.",
            ..with_requests(two().variant("no-tombstone"), DELETED_ANCHOR)
                .shows(4..7, ExpectedOutcome::Violates("replicas agree"))
        },
        BuiltinScenario {
            id: "own-counter",
            title: "Counting only one's own letters",
            headline: "A types “c” in front of B's “d”, with a clock that has not moved: where does it appear?",
            look: "Behind “d”, because 1A is less than 1B. With the rule on, A's clock follows what it receives, and “c” gets 2A.",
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
