//! The runs that come with consistent hashing.

use super::Request::{Join, Leave, Put};
use super::card::CARD;
use crate::sim::prelude::*;

const SETTLED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["each key at its owner", "one ring"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "a-node-joins",
            title: "A node joins the ring",
            headline: "Eight keys are shared out among A, B and C, and D joins at 86: which of them move?",
            look: "55 and 80, from A. D takes the part of the ring between B's token at 27 and its own, and that was A's. All \
                   other keys stay: for them the next token is the same as before.",
            ..joins(Plan::new(&CARD)).shows(14..20, SETTLED)
        },
        BuiltinScenario {
            id: "virtual-nodes",
            title: "Virtual nodes",
            headline: "Every node has eight tokens, and D joins: from whom does it get its keys now?",
            look: "From several nodes, a little from each, because its eight tokens stand in eight places. With one token, one \
                   node would have given all of them.",
            ..virtual_nodes().shows(14..22, SETTLED)
        },
        BuiltinScenario {
            id: "a-node-leaves",
            title: "A node leaves the ring",
            headline: "A leaves, and tells everybody: who gets its keys?",
            look: "C does: its token is the next one after A's. B notices nothing but that A is gone.",
            ..keys(Plan::new(&CARD)).at(ms(40)).request(A, Leave).shows(14..20, SETTLED)
        },
        BuiltinScenario {
            id: "key-on-the-way",
            title: "A key on its way to an old owner",
            headline: "C sends key 60 to A, and meanwhile D joins and takes over that part of the ring: is the key lost?",
            look: "No. A has heard of D when the key arrives, finds that it belongs to D by now, and sends it on. For a moment two \
                   nodes are taken for its owner, and afterwards it is at one of them.",
            ..on_the_way(Plan::new(&CARD)).shows(3..8, SETTLED)
        },
        BuiltinScenario {
            id: "modulo",
            title: "Hash modulo number of nodes",
            headline: "The same eight keys, but a key belongs to node number “key modulo 3”: what happens when D joins?",
            look: "Now it is “key modulo 4”, and seven of the eight have to move, also between nodes that were there before. On \
                   the ring two of them moved, both to D.",
            ..joins(Plan::new(&CARD).variant("modulo")).shows(16..26, ExpectedOutcome::Violates("only to the newcomer"))
        },
        BuiltinScenario {
            id: "keep-all",
            title: "Storing whatever comes",
            headline: "Key 60 reaches A, and it belongs to D by now: who will find it?",
            look: "Nobody. A stores it, and everybody looks for it at D. With the rule on, A sends it on.",
            ..on_the_way(Plan::new(&CARD).variant("keep-all"))
                .shows(3..8, ExpectedOutcome::Violates("each key at its owner"))
        },
        BuiltinScenario {
            id: "untold",
            title: "Two views of the ring",
            headline: "D joins and tells only A, from which it takes keys: whom will B ask for them?",
            look: "A, for ever. B and C do not know of D, so the nodes have two rings in mind. With the rule on, D tells them all.",
            ..joins(Plan::new(&CARD).variant("untold")).shows(14..18, ExpectedOutcome::Violates("one ring"))
        },
    ]
}

/// Eight keys, put by A. With one token each, B stands at 27, D at 86, A at 151 and C at 281.
fn keys(plan: Plan) -> Plan {
    [10, 55, 80, 123, 205, 250, 299, 343].into_iter().fold(plan, |plan, key| plan.at(ms(2)).request(A, Put(key)))
}

/// D takes over keys of all three.
fn virtual_nodes() -> Plan {
    let put = |plan: Plan, key| plan.at(ms(2)).request(A, Put(key));
    let plan = Plan::new(&CARD).set("tokens", 8);
    [10, 33, 82, 110, 160, 230, 305, 343].into_iter().fold(plan, put).at(ms(40)).request(D, Join)
}

fn joins(plan: Plan) -> Plan {
    keys(plan).at(ms(40)).request(D, Join)
}

/// D's JOIN reaches A before the key does.
fn on_the_way(plan: Plan) -> Plan {
    plan.at(ms(5)).request(D, Join).at(ms(10)).request(C, Put(60))
}
