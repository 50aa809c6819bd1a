//! The runs that come with Plumtree.

use super::Request;
use super::card::CARD;
use crate::sim::prelude::*;

const DELIVERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everybody delivers"] };

/// Two rows of three, A, B, C over D, E, F, and two more links across.
const MESH: [(ProcessId, ProcessId); 9] = [(A, B), (B, C), (D, E), (E, F), (A, D), (B, E), (C, F), (A, E), (B, F)];

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "a-tree-is-found",
            title: "The first message finds a tree",
            headline: "A's first message goes over every link: how will the second one go?",
            look: "Over five links only, one to each process. Each copy that came too much has made its link lazy, and over those goes \
                   only word that there is a message.",
            ..broadcast(broadcast(mesh(), 0, A), 200, A).shows(5..37, DELIVERS)
        },
        BuiltinScenario {
            id: "a-branch-breaks",
            title: "A process of the tree crashes",
            headline: "B, over which C and F get their messages, is down: how will they hear of the next one?",
            look: "From others, who only tell them that there is one. When it does not come in time, they ask for it, and the link \
                   belongs to the tree from then on.",
            ..broadcast(broadcast(mesh(), 0, A).at(ms(150)).crash(B), 200, A).shows(27..41, DELIVERS)
        },
        BuiltinScenario {
            id: "a-shorter-way",
            title: "A long way through the tree",
            headline: "D gets A's messages over B and C, and has a link to A itself: will the tree change?",
            look: "Yes. The direct link was slow at first, and so it was left out. Now D hears from A of the message before it comes the \
                   long way, takes A's link into the tree, and leaves C's out.",
            ..detour().shows(12..24, DELIVERS)
        },
        BuiltinScenario {
            id: "no-announcements",
            title: "Only the tree",
            headline: "B is down, and nobody tells C and F that there is a message: when do they get it?",
            look: "Never. A tree alone is cheap, and one crash cuts off everybody behind it. With the rule on, they hear of the message \
                   over the lazy links.",
            ..broadcast(broadcast(mesh().variant("no-announcements"), 0, A).at(ms(150)).crash(B), 200, A)
                .shows(24..28, ExpectedOutcome::Violates("everybody delivers"))
        },
        BuiltinScenario {
            id: "ask-once",
            title: "Only the first one is asked",
            headline: "B and D have told E of a message, and E asks B, which has crashed: whom does it ask next?",
            look: "Nobody, although D has the message too. With the rule on, E asks one after the other.",
            ..two_crashes(mesh().variant("ask-once")).shows(34..37, ExpectedOutcome::Violates("everybody delivers"))
        },
    ]
}

fn mesh() -> Plan {
    Plan::new(&CARD).processes(6).graph(&MESH)
}

fn broadcast(plan: Plan, time: u64, process: ProcessId) -> Plan {
    plan.at(ms(time)).request(process, Request(1))
}

/// Four in a ring. The first message from A to D is late.
fn detour() -> Plan {
    let ring = Plan::new(&CARD).processes(4).graph(&[(A, B), (B, C), (C, D), (A, D)]).set("threshold", 2);
    let plan = broadcast(ring, 0, A).at(ms(1)).delay(MessageId { from: A, to: D, nth: 0, copy: 0 }, ms(70));
    broadcast(broadcast(plan, 200, A), 400, A)
}

/// A crashes in the middle of its second broadcast, before it sends to E, and B soon after.
fn two_crashes(plan: Plan) -> Plan {
    let plan = broadcast(plan, 0, A).at(ms(190)).fault(Fault::CrashAfterSends { process: A, sends: 2, kind: None });
    broadcast(plan, 200, A).at(ms(225)).crash(B)
}
