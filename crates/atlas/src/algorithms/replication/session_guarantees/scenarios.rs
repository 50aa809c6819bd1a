//! The runs that come with session guarantees.

use super::Request::{self, Move, Read, Write};
use super::card::CARD;
use crate::algorithms::script::with_requests;
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every operation ends"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "stay-at-one-server",
            title: "A client stays with its server",
            headline: "C writes and reads at A, and D at B: does one of them have to wait?",
            look: "No: what C has written is at A, and what D has written is at B. The guarantees cost nothing where nobody changes \
                   the server. C and D see each other's writes only later.",
            ..with_requests(plan(), &[(0, C, Write), (2, D, Write), (30, C, Read), (32, D, Read)]).shows(8..13, ENDS)
        },
        BuiltinScenario {
            id: "change-the-server",
            title: "A client changes the server",
            headline: "C has written at A and goes to B, which has not heard of it. C reads: what does it find?",
            look: "Its own write, but later. B sees from C's write vector that something is missing, and waits for A's next SYNC. \
                   A client without a past would have its answer at once.",
            ..with_requests(plan(), WRITE_AND_READ).shows(5..12, ENDS)
        },
        BuiltinScenario {
            id: "no-read-your-writes",
            title: "Your own write is gone",
            headline: "C has written at A, goes to B, and reads. Here B does not look at what C has written: what does C find?",
            look: "Nothing. So it is when you post a comment, load the page again, and your comment is not there. With the rule on, \
                   B waits until it has C's write.",
            ..with_requests(plan().variant("no-read-your-writes"), WRITE_AND_READ)
                .shows(5..8, ExpectedOutcome::Violates("read your writes"))
        },
        BuiltinScenario {
            id: "no-monotonic-reads",
            title: "What you have read is gone",
            headline: "C has read D's write at B, and goes to A, which does not have it: what does C read there?",
            look: "Less than before, as if time had gone back. With the rule on, A waits until it has what C has read.",
            ..with_requests(
                plan().variant("no-monotonic-reads"),
                &[(0, D, Write), (2, C, Move), (20, C, Read), (42, C, Move), (44, C, Read)],
            )
            .shows(9..12, ExpectedOutcome::Violates("monotonic reads"))
        },
        BuiltinScenario {
            id: "no-writes-follow-reads",
            title: "An answer without its question",
            headline: "C reads D's question at B, goes to A, and writes an answer there: what does a reader at A see?",
            look: "An answer to nothing. Whoever reads at A before the next SYNC finds C's write, and not D's. With the rule on, \
                   C's write waits at A until the question is there.",
            ..with_requests(
                plan().variant("no-writes-follow-reads"),
                &[(0, D, Write), (2, C, Move), (20, C, Read), (42, C, Move), (44, C, Write)],
            )
            .shows(9..12, ExpectedOutcome::Violates("writes follow reads"))
        },
        BuiltinScenario {
            id: "no-monotonic-writes",
            title: "The second write comes first",
            headline: "C writes at A, goes to B, and writes again: which of the two does B have?",
            look: "Only the second one. If the first one was a new file, and the second one a change of it, B has a change of nothing. \
                   With the rule on, the second write waits for the first.",
            ..with_requests(plan().variant("no-monotonic-writes"), &[(0, C, Write), (22, C, Move), (24, C, Write)])
                .shows(5..8, ExpectedOutcome::Violates("monotonic writes"))
        },
    ]
}

/// C writes at A, and reads at B before that hears of it.
const WRITE_AND_READ: &[(u64, ProcessId, Request)] = &[(0, C, Write), (22, C, Move), (24, C, Read)];

fn plan() -> Plan {
    Plan::new(&CARD)
}
