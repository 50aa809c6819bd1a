//! The runs that come with Percolator's transactions.

use super::Request::{Read, Transfer};
use super::card::CARD;
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every transaction ends"] };
const HALF: ExpectedOutcome = ExpectedOutcome::Violates("all or nothing");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "transfer",
            title: "A transfer between two servers",
            headline: "D moves 7 from B to C. At which moment does the transfer count?",
            look: "When B exchanges its lock for a write. Before that anybody may undo it, and after that anybody can finish it. The \
                   writing at C comes later, and decides nothing.",
            ..transfer(plan(), 0, D, 7).shows(13..18, ENDS)
        },
        BuiltinScenario {
            id: "crash-after-commit",
            title: "A client crashes halfway",
            headline: "D's transfer is visible at B and not yet at C, and D is gone. E reads both: is money missing?",
            look: "No. E finds D's lock at C and asks B, the primary. There the transfer has committed, so E finishes it at C. Nobody \
                   needs D for that.",
            ..halfway(plan(), 115).shows(22..31, ENDS)
        },
        BuiltinScenario {
            id: "crash-before-commit",
            title: "A client crashes with its locks",
            headline: "D has locked both accounts, and crashes before its transfer counts. E reads: who removes the locks?",
            look: "E, when it has waited long enough. The primary undoes the transfer, and from then on D could not commit any more, even if \
                   it were only slow.",
            ..halfway(plan(), 95).shows(18..30, ENDS)
        },
        BuiltinScenario {
            id: "two-transfers",
            title: "Two transfers at once",
            headline: "D moves 7 and E moves 2, and both have read 10 at B: what will be left there?",
            look: "1. E finds B locked or changed, begins again, and reads what D has left. Without that check E would write 8, and D's \
                   transfer would be gone from B.",
            ..transfer(transfer(plan(), 0, D, 7), 4, E, 2).shows(14..60, ENDS)
        },
        BuiltinScenario {
            id: "slow-client",
            title: "A client that was only slow",
            headline: "E took D for crashed and has undone its transfer. Now D's COMMIT reaches B: what does B say?",
            look: "No: D's lock is gone, and without it nothing can commit. D begins again, and its transfer counts then. To undo \
                   a transfer at the primary is safe, whether its client is down or slow.",
            ..slow_client(plan()).shows(29..70, ENDS)
        },
        BuiltinScenario {
            id: "skip-primary",
            title: "Undoing a lock without asking",
            headline: "D's transfer counts already, and only C does not show it yet. E undoes the lock that it finds at C: what is there?",
            look: "3 at B and 2 at C: 7 are gone. A lock in another row does not say whether its transaction has committed. With the rule \
                   on, E asks the primary.",
            ..halfway(plan().variant("skip-primary"), 115).shows(22..28, HALF)
        },
        BuiltinScenario {
            id: "secondary-first",
            title: "The wrong row first",
            headline: "D's transfer is visible at C, and D crashes before B shows it. E asks the primary: what does it learn?",
            look: "That the transfer never committed. So E undoes it at B, and reads 10 and 9: 7 have come from nowhere. With the rule on, \
                   nothing is visible before the primary has it.",
            ..halfway(plan().variant("secondary-first"), 115).shows(22..30, HALF)
        },
        BuiltinScenario {
            id: "no-conflict-check",
            title: "Writing over a newer value",
            headline: "E has read 10 at B, and D has moved 7 since. B lets E lock it all the same: what will B have?",
            look: "8, as if D had not moved anything. With the rule on, B sees that it was written after E's start, and E begins again.",
            ..late_lock(plan().variant("no-conflict-check"))
                .shows(25..36, ExpectedOutcome::Violates("no transfer is lost"))
        },
    ]
}

fn plan() -> Plan {
    Plan::new(&CARD)
}

fn transfer(plan: Plan, time: u64, client: ProcessId, amount: u32) -> Plan {
    plan.at(ms(time)).request(client, Transfer(amount))
}

/// D crashes at its transfer, and E reads both accounts.
fn halfway(plan: Plan, crash: u64) -> Plan {
    transfer(plan, 0, D, 7).at(ms(crash)).crash(D).at(ms(crash + 10)).request(E, Read)
}

/// D's COMMIT is late, and E reads meanwhile.
fn slow_client(plan: Plan) -> Plan {
    let commit = MessageId { from: D, to: B, nth: 2, copy: 0 };
    transfer(plan, 0, D, 7).at(ms(101)).delay(commit, ms(250)).at(ms(105)).request(E, Read)
}

/// Delays E's first PREWRITE until D's transfer is over.
fn late_lock(plan: Plan) -> Plan {
    let prewrite = MessageId { from: E, to: B, nth: 1, copy: 0 };
    transfer(transfer(plan, 0, D, 7), 4, E, 2).at(ms(46)).delay(prewrite, ms(120))
}
