//! The runs that come with Maekawa's algorithm.

use super::card::CARD;
use crate::algorithms::mutual_exclusion::mutex_client::with_enter_requests;
use crate::sim::prelude::*;

const ENTERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request enters"] };
const DEADLOCK: ExpectedOutcome = ExpectedOutcome::Violates("every request enters");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "two-quorums",
            title: "Two quorums meet",
            headline: "A asks B and C, and E asks B and G: who notices that two want to enter?",
            look: "Only B, which both have asked. It is locked for A, so E gets FAILED and waits. Any two quorums have such a member \
                   in common. Select a process and point at another one to see where their quorums meet.",
            ..with_enter_requests(Plan::new(&CARD), &[(0, A), (5, E)]).shows(4..18, ENTERS)
        },
        BuiltinScenario {
            id: "three-in-a-circle",
            title: "Three wait for each other",
            headline: "A waits for B, B waits for C and C waits for A: how does anybody get in?",
            look: "Each is locked for its own request. C's is the last of the three and gets FAILED from A, so C yields its own \
                   lock to B. B enters, then A, then C.",
            ..with_enter_requests(Plan::new(&CARD).processes(3), &[(0, A), (0, B), (0, C)]).shows(6..17, ENTERS)
        },
        BuiltinScenario {
            id: "grid",
            title: "A row and a column",
            headline: "Nine processes stand in a grid of three rows, and E in the middle asks to enter: who hears of it?",
            look: "Its row and its column: D and F, B and H. That takes 12 messages, where asking everybody takes 16 to 24. The more \
                   processes there are, the greater is the difference.",
            ..with_enter_requests(Plan::new(&CARD).processes(9), &[(0, E)]).shows(3..15, ENTERS)
        },
        BuiltinScenario {
            id: "displaced",
            title: "A request is displaced",
            headline: "At B, E's request is the next in the queue, and then A's comes, which is earlier: what must E be told?",
            look: "FAILED. E holds D's lock, which A needs, and yields it only if it knows that it has failed somewhere. Without that \
                   message A would wait for E, and E for A.",
            ..displaced(Plan::new(&CARD)).shows(11..54, ENTERS)
        },
        BuiltinScenario {
            id: "idle-crash",
            title: "A crash in some quorums",
            headline: "D wanted nothing and has crashed, and A and G ask to enter: whom does that keep out?",
            look: "G, which has D in its quorum. A asks only B and C, and enters. Where everybody is asked, nobody would enter. But \
                   once A has left, C is locked for G for ever, so A cannot enter a second time.",
            ..with_enter_requests(Plan::new(&CARD).at(ms(5)).crash(D), &[(10, A), (12, G)])
                .shows(3..15, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "lock-for-all",
            title: "A member that agrees to all",
            headline: "B is locked for A, and says LOCKED to E as well: who gets in?",
            look: "Both. B was the only process that could keep them apart. With the rule on, E gets FAILED and waits until A has left.",
            ..with_enter_requests(Plan::new(&CARD).variant("lock-for-all"), &[(0, A), (5, E)])
                .shows(6..12, ExpectedOutcome::Violates("mutual exclusion"))
        },
        BuiltinScenario {
            id: "no-inquire",
            title: "Members that do not inquire",
            headline: "A waits for B, B waits for C and C waits for A, and nobody is asked to yield: who gets in?",
            look: "Nobody: it is a deadlock. Mutual exclusion holds, and is worth nothing. With the rule on, C is inquired, and yields \
                   its lock to B.",
            ..with_enter_requests(Plan::new(&CARD).processes(3).variant("no-inquire"), &[(0, A), (0, B), (0, C)])
                .shows(6..8, DEADLOCK)
        },
        BuiltinScenario {
            id: "no-second-failed",
            title: "The FAILED that the paper leaves out",
            headline: "A's request displaces E's in B's queue, and E is not told: what will E do when D inquires?",
            look: "Nothing: as far as E knows, it has not failed anywhere. So A waits for D, which is locked for E, and E waits for B, \
                   which is locked for A. With the rule on, B sends E a FAILED, and E yields.",
            ..displaced(Plan::new(&CARD).variant("no-second-failed")).shows(14..31, DEADLOCK)
        },
    ]
}

/// Three ask with equal clock values, the last in the order of the names first. The quorums of A and E have B and D in
/// common.
fn displaced(plan: Plan) -> Plan {
    with_enter_requests(plan.processes(9), &[(0, H), (1, E), (2, A)])
}
