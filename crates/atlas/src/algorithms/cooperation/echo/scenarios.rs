//! The runs that come with the echo algorithm.

use super::Request::Start;
use super::card::CARD;
use crate::sim::prelude::*;

const RETURNS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["the wave returns"] };

/// Two rows of three: A, B, C over D, E, F.
const GRID: [(ProcessId, ProcessId); 7] = [(A, B), (B, C), (D, E), (E, F), (A, D), (B, E), (C, F)];

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "grid",
            title: "A wave through a grid",
            headline: "A tells its neighbours, and they tell theirs: how will A know that everybody has heard?",
            look: "Each process waits until it has heard from all its neighbours, and then answers the one who told it first. \
                   When A has heard from both of its neighbours, the wave has been everywhere. Over each of the seven links \
                   went two messages.",
            ..grid(Plan::new(&CARD)).at(0).request(A, Start).shows(3..16, RETURNS)
        },
        BuiltinScenario {
            id: "slow-link",
            title: "A slow direct link",
            headline: "A has a link to C, but it takes 80 ms: whom will C answer?",
            look: "B, although C stands next to A. The tree shows over which links the wave came first, which need not be the \
                   shortest way.",
            ..triangle().shows(2..8, RETURNS)
        },
        BuiltinScenario {
            id: "two-waves",
            title: "Two waves at once",
            headline: "A and F each start a wave: will they get in each other's way?",
            look: "No. Each message says whose wave it belongs to, and a process plays its part in each of them. Its parent in \
                   the one need not be its parent in the other.",
            ..grid(Plan::new(&CARD)).at(0).request(A, Start).at(0).request(F, Start).shows(6..31, RETURNS)
        },
        BuiltinScenario {
            id: "one-is-down",
            title: "One process is down",
            headline: "E crashes before the wave gets there: what will A be told?",
            look: "Nothing, for ever. B, D and F wait for E, and whoever told them waits for them. The algorithm assumes that \
                   nobody crashes; a failure detector would have to take E off the lists of its neighbours.",
            ..grid(Plan::new(&CARD))
                .at(0)
                .request(A, Start)
                .at(ms(5))
                .crash(E)
                .shows(4..10, ExpectedOutcome::Blocks("the wave returns"))
        },
        BuiltinScenario {
            id: "first-echo",
            title: "One answer is enough?",
            headline: "D has answered A, and B has not: may A say that everybody knows?",
            look: "It says so, and E has not heard yet. An answer speaks only for the part of the tree below it. With the rule \
                   on, A waits for B too.",
            ..branches(Plan::new(&CARD).variant("first-echo")).shows(4..9, ExpectedOutcome::Violates("all have heard"))
        },
        BuiltinScenario {
            id: "parent-too",
            title: "Who speaks first?",
            headline: "B has heard of the wave from A, and wants another word from A before it answers: what does A do?",
            look: "A waits for B's answer, and B waits for A. With the rule on, the message that brought the wave counts, and B \
                   answers.",
            ..branches(Plan::new(&CARD).variant("parent-too"))
                .shows(3..6, ExpectedOutcome::Violates("the wave returns"))
        },
    ]
}

fn grid(plan: Plan) -> Plan {
    plan.processes(6).graph(&GRID)
}

fn triangle() -> Plan {
    let plan = Plan::new(&CARD).processes(3);
    let slow = Network { delay: DelayDistribution::Constant { micros: ms(80) }, ..plan.network };
    plan.link(LinkOverride { from: A, to: C, both: true, network: Some(slow) }).at(0).request(A, Start)
}

/// From A one way leads to D, and another over B and C to E.
fn branches(plan: Plan) -> Plan {
    plan.processes(5).graph(&[(A, B), (B, C), (C, E), (A, D)]).at(0).request(A, Start)
}
