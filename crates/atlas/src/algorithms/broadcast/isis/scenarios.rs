//! The runs that come with total-order broadcast by agreed numbers.

use super::Request;
use super::card::CARD;
use crate::sim::prelude::*;

const DELIVERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everybody delivers"] };
const ORDER_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("uniform total order");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "crossing",
            title: "Two messages with the same number",
            headline: "A and D broadcast at once, and both messages end up with number 2: which comes first?",
            look: "D's. Its 2 was proposed by C, that of A's message by D, and C comes before D. Everybody compares in the \
                   same way, so all have the same order.",
            ..crossing(Plan::new(&CARD)).shows(4..21, DELIVERS)
        },
        BuiltinScenario {
            id: "behind",
            title: "One final number, one open",
            headline: "B knows the final number of D's message, 2, and not that of A's: may it deliver D's?",
            look: "Not yet. For A's message B itself has proposed 1, and the final number may be just that. When it comes, \
                   B delivers both.",
            ..late_final(Plan::new(&CARD)).shows(18..22, DELIVERS)
        },
        BuiltinScenario {
            id: "no-proposal",
            title: "One process proposes no number",
            headline: "C has crashed, and A needs a number from everybody: how long will it wait?",
            look: "For ever, and everything that is broadcast later waits as well. ISIS first takes C off the list of \
                   members, and for that all who are left must agree that it is down.",
            ..broadcast(broadcast(Plan::new(&CARD), 0, A, 1).at(ms(5)).crash(C), 12, D, 2)
                .shows(3..14, ExpectedOutcome::Blocks("everybody delivers"))
        },
        BuiltinScenario {
            id: "deliver-when-final",
            title: "Not waiting for a smaller number",
            headline: "B delivers D's message, because its number is final: what did the others deliver first?",
            look: "A's message, with number 1. B has heard of that too late. With the rule on, B sees the smaller number in \
                   its queue and waits.",
            ..late_final(Plan::new(&CARD).variant("deliver-when-final")).shows(18..22, ORDER_FAILS)
        },
        BuiltinScenario {
            id: "own-first-on-tie",
            title: "Equal numbers, and no common rule",
            headline: "Both messages have number 2, and A and D each take their own first: does it matter?",
            look: "Yes: from here on A and D have different histories. With the rule on, everybody looks at who has proposed \
                   the number.",
            ..crossing(Plan::new(&CARD).variant("own-first-on-tie")).shows(4..21, ORDER_FAILS)
        },
    ]
}

fn broadcast(plan: Plan, time: u64, process: ProcessId, m: u32) -> Plan {
    plan.at(ms(time)).request(process, Request(m))
}

fn crossing(plan: Plan) -> Plan {
    broadcast(broadcast(plan, 0, A, 1), 0, D, 2)
}

/// The final number of A's message is late at B, and D's message has got a greater one in the meantime.
fn late_final(plan: Plan) -> Plan {
    let plan = broadcast(broadcast(plan, 0, A, 1), 12, D, 2);
    plan.at(ms(21)).delay(MessageId { from: A, to: B, nth: 1, copy: 0 }, ms(40))
}
