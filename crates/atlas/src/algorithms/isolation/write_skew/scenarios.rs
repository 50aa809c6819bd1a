//! The runs that come with the doctors' rota.

use super::Request::{SignOff, SignOn};
use super::card::CARD;
use crate::algorithms::script::with_requests;
use crate::sim::prelude::*;

const DECIDED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request is decided"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "one-after-the-other",
            title: "Two doctors, one after the other",
            headline: "B has signed off, and now C wants to: what does C find?",
            look: "That nobody else is on call, so C stays. This is what the two must come to also when they run at the same \
                   time: that is what serializable means.",
            ..with_requests(plan(), &[(0, B, SignOff), (70, C, SignOff)]).shows(7..10, DECIDED)
        },
        BuiltinScenario {
            id: "both-sign-off",
            title: "Two doctors sign off at once",
            headline: "B and C are on call, and one of them must be. Both see the other one, and sign off: who goes?",
            look: "B, whose COMMIT comes first. The database knows what C has read and that B has changed it, so it aborts C. C \
                   reads the rota again, and stays.",
            ..with_requests(plan(), &[(0, B, SignOff), (4, C, SignOff)]).shows(8..15, DECIDED)
        },
        BuiltinScenario {
            id: "aborted-in-vain",
            title: "A transaction that could have committed",
            headline: "D signs on while B signs off: B would be free to go, so why is it aborted?",
            look: "The database compares only whether the rota has changed, not whether it matters. B reads again, sees that \
                   still more are on call, and goes. Comparing more precisely costs more, and aborts fewer.",
            ..with_requests(plan().processes(4), &[(0, D, SignOff), (80, D, SignOn), (84, B, SignOff)])
                .shows(14..24, DECIDED)
        },
        BuiltinScenario {
            id: "database-crashes",
            title: "The database crashes before its answer",
            headline: "B has signed off, and the database crashes before B hears of it: is B on call?",
            look: "B cannot know. Nothing is locked, so nobody else waits for B, but nobody can change the rota either.",
            ..with_requests(plan(), &[(0, B, SignOff)])
                .at(ms(45))
                .crash(A)
                .shows(4..7, ExpectedOutcome::Blocks("every request is decided"))
        },
        BuiltinScenario {
            id: "snapshot-isolation",
            title: "Two doctors under snapshot isolation",
            headline: "B and C both see that the other one is on call, and each changes its own row: who is on call then?",
            look: "Nobody. Each transaction was right by what it had read, and the two write different rows, so the database \
                   finds no conflict. This is write skew. With the rule on, the database also compares what was read.",
            ..with_requests(plan().variant("snapshot-isolation"), &[(0, B, SignOff), (4, C, SignOff)])
                .shows(8..13, ExpectedOutcome::Violates("somebody is on call"))
        },
        BuiltinScenario {
            id: "keep-snapshot",
            title: "Trying again with what was read before",
            headline: "C was aborted, and sends the same COMMIT again: will it ever commit?",
            look: "No: what C has read is as old as before. Whoever retries a transaction has to begin with its first read, and \
                   not with its last write.",
            ..with_requests(plan().variant("keep-snapshot"), &[(0, B, SignOff), (4, C, SignOff)])
                .shows(10..30, ExpectedOutcome::Violates("every request is decided"))
        },
    ]
}

fn plan() -> Plan {
    Plan::new(&CARD)
}
