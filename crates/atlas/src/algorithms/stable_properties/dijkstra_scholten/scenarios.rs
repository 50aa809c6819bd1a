//! The runs that come with Dijkstra and Scholten's detection of termination.

use super::Request::Begin;
use super::card::CARD;
use crate::sim::prelude::*;

const ANNOUNCED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["the end is announced"] };
const TOO_EARLY: ExpectedOutcome = ExpectedOutcome::Violates("the end is the end");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "tree-of-work",
            title: "Work that spreads",
            headline: "A has nothing to do any more, and others work on what it gave them: how will A know when all is over?",
            look: "B and C have not answered A's messages. Each does so only when it has no work and all of its own messages are \
                   answered. So when A has both answers, nobody works and nothing is on its way.",
            ..begin(Plan::new(&CARD), 7).shows(4..21, ANNOUNCED)
        },
        BuiltinScenario {
            id: "engaged-again",
            title: "Once around the ring",
            headline: "A task goes round in a circle and comes back to A, which takes part already: what does A do?",
            look: "It answers at once, and does the task. So B and C can leave the tree, and join it again when the task comes \
                   round a second time.",
            ..begin(Plan::new(&CARD).processes(3).set("spread", 1), 6).shows(6..18, ANNOUNCED)
        },
        BuiltinScenario {
            id: "long-chain",
            title: "A long chain of parents",
            headline: "The last task is done at F: how long until A knows?",
            look: "Five message delays: F answers E, E answers D, and so on up to A. The deeper the tree, the later the news.",
            ..begin(Plan::new(&CARD).processes(6).set("spread", 1), 6).shows(11..18, ANNOUNCED)
        },
        BuiltinScenario {
            id: "one-crashes",
            title: "A crash in the tree",
            headline: "C crashes at its task: what does A announce?",
            look: "Nothing. A waits for C's signal, and so does B, which sends C a task later. The algorithm assumes that nobody crashes.",
            ..begin(Plan::new(&CARD), 7)
                .at(ms(45))
                .crash(C)
                .shows(5..11, ExpectedOutcome::Blocks("the end is announced"))
        },
        BuiltinScenario {
            id: "signal-at-once",
            title: "Every message is answered at once",
            headline: "B and C answer A, and go on working: what does A think?",
            look: "That all is over. An answer then only says that a message has arrived, not that it has led to nothing more. With \
                   the rule on, B and C answer when they are done.",
            ..begin(Plan::new(&CARD).variant("signal-at-once"), 7).shows(4..8, TOO_EARLY)
        },
        BuiltinScenario {
            id: "ignore-deficit",
            title: "Idle, so it is over?",
            headline: "A has done its part and sent two tasks away: may it announce the end?",
            look: "It does, and its tasks have not even arrived. With the rule on, A counts its messages and waits for a signal \
                   for each.",
            ..begin(Plan::new(&CARD).variant("ignore-deficit"), 7).shows(1..6, TOO_EARLY)
        },
    ]
}

fn begin(plan: Plan, tasks: u32) -> Plan {
    plan.at(0).request(A, Begin(tasks))
}
