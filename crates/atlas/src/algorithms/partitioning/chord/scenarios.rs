//! The runs that come with Chord.

use super::Request::{Join, LookUp};
use super::card::CARD;
use crate::sim::prelude::*;

const IN_ORDER: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every lookup ends", "the ring is in order"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "ten-nodes",
            title: "Looking for key 54",
            headline: "B at place 8 looks for key 54 among ten nodes: how many will it have to ask?",
            look: "Two: G at 42 and I at 51, which knows that J at 56 comes next. Each step goes as far as a finger reaches without going \
                   too far, so it at least halves the way.",
            ..Plan::new(&CARD).processes(10).at(0).request(B, LookUp(54)).shows(1..5, IN_ORDER)
        },
        BuiltinScenario {
            id: "a-node-joins",
            title: "A node joins",
            headline: "F joins between E and A, and nobody else knows: how does E find out?",
            look: "It asks its successor A now and then who stands before it. A has heard of F, so E takes F for its successor.",
            ..Plan::new(&CARD).set("members", 5).set("period", 200).at(ms(10)).request(F, Join).shows(8..32, IN_ORDER)
        },
        BuiltinScenario {
            id: "a-successor-crashes",
            title: "A node crashes on the way",
            headline: "A looks for key 20, and asks C, which has just crashed: who finds the key?",
            look: "At first nobody. In the meantime B notices that C is silent, and takes D for its successor, which it knew as the next \
                   one. A tries again over B, and learns that the key is at D.",
            ..Plan::new(&CARD)
                .set("period", 200)
                .at(ms(10))
                .crash(C)
                .at(ms(20))
                .request(A, LookUp(20))
                .shows(2..60, IN_ORDER)
        },
        BuiltinScenario {
            id: "rules-of-2001",
            title: "The rules of the first paper",
            headline: "C and D have joined A and B, and both crash: do A and B still know each other?",
            look: "No, and they never will. When they had taken C and D for their successors, they had forgotten each other. With the rule \
                   on, they take over the whole lists, in which the other one still stands. A ring of two is smaller than Chord assumes, but \
                   those rules survive this run all the same.",
            ..two_join(Plan::new(&CARD).variant("rules-of-2001")).shows(26..50, ExpectedOutcome::Violates("one ring"))
        },
        BuiltinScenario {
            id: "key-to-next",
            title: "A key at a node's own place",
            headline: "F stands at place 38, and B looks for key 38: who has it?",
            look: "B is told that A has it, the node after F. With the rule on, a node has the keys up to its place, that one included. \
                   Whether an end of an interval belongs to it is where such programs go wrong most easily.",
            ..Plan::new(&CARD)
                .variant("key-to-next")
                .at(0)
                .request(B, LookUp(38))
                .shows(1..5, ExpectedOutcome::Violates("the owner is found"))
        },
    ]
}

/// A and B are the ring, C joins after the one and D after the other, and then both crash.
fn two_join(plan: Plan) -> Plan {
    let plan = plan.processes(4).set("ring", 1).set("members", 2).set("successors", 2).set("period", 200);
    let plan = plan.at(ms(10)).request(C, Join).at(ms(10)).request(D, Join);
    plan.at(ms(300)).crash(C).at(ms(300)).crash(D)
}
