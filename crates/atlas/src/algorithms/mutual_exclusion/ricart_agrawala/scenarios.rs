//! The runs that come with Ricart and Agrawala's algorithm.

use super::card::CARD;
use crate::algorithms::mutual_exclusion::mutex_client::with_enter_requests;
use crate::sim::prelude::*;

const ENTERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request enters"] };
const EXCLUSION_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("mutual exclusion");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "two-at-once",
            title: "Two ask for the critical section",
            headline: "C asked first, with stamp 12; A asks 4 ms later with stamp 8: who gets in first, and how do \
                       both know?",
            look: "A has just received C's request and keeps its answer back, because 8 is before 12, whatever a wall \
                   clock says; C will compare the same two stamps and agree to A. Watch A's deferred set, and the one \
                   message after A leaves that lets C in. Later B asks while C is inside, and A asks again.",
            ..with_enter_requests(clocks(7, 2), &[(0, C), (4, A), (74, B), (88, A)]).shows(5..25, ENTERS)
        },
        BuiltinScenario {
            id: "equal-stamps",
            title: "Four ask with equal stamps",
            headline: "Four processes ask in the same instant with the same clock value: in which order will they \
                       enter?",
            look: "All four stamps say 1, so the process decides: A before B before C before D. Everybody agrees to \
                   those before it and defers those after it. Each entry after the first costs one message delay.",
            ..with_enter_requests(Plan::new(&CARD).processes(4), &[(0, A), (0, B), (0, C), (0, D)]).shows(8..33, ENTERS)
        },
        BuiltinScenario {
            id: "overtaking",
            title: "Mutual exclusion on unordered links",
            headline: "Five processes on links that do not keep order: try to bring two of them inside together.",
            look: "Replies and requests overtake one another here, and it does no harm: a request is answered by what \
                   the receiver wants now, whatever came before. Deliver messages by hand in any order you like and \
                   watch “mutual exclusion”.",
            ..overtaking().shows(20..61, ENTERS)
        },
        BuiltinScenario {
            id: "idle-crash",
            title: "An idle process crashes",
            headline: "B wanted nothing and has crashed, and A asks for the critical section: will A get in?",
            look: "A has C's permission and waits for B's, and cannot tell a crashed process from a slow one. C asks \
                   later and waits as well. Nothing wrong happens, but nothing good either: the algorithm assumes that \
                   nobody crashes.",
            ..with_enter_requests(Plan::new(&CARD).at(ms(5)).crash(B), &[(10, A), (30, C)])
                .shows(3..9, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "no-tiebreak",
            title: "Equal stamps without a tie-break",
            headline: "A and C ask in the same instant with equal clock values, and nothing else is compared: who gets \
                       in first?",
            look: "Both requests carry clock value 1. Neither is smaller, so neither process defers, and both collect \
                   every permission. With the rule on, C waits for A.",
            ..with_enter_requests(Plan::new(&CARD).variant("no-tiebreak"), &[(0, A), (0, C)])
                .shows(4..11, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "no-clock-merge",
            title: "Requests without merged clocks",
            headline: "A agreed to C's request with stamp 5, and then asks with stamp 1: what will C answer?",
            look: "A has forgotten, so to say, that it has seen a 5. C still waits for B's slow answer, sees a smaller \
                   stamp than its own and agrees to A, although A has agreed to C already. With the rule on, A asks \
                   with 7 and C defers it.",
            ..no_clock_merge().shows(7..13, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "reply-while-held",
            title: "Answering from inside",
            headline: "A is in the critical section when C's request arrives, and answers at once: when will C enter?",
            look: "A gives its permission away while it uses it. C needs one round trip and enters beside A. With the \
                   rule on, A defers C until it leaves.",
            ..with_enter_requests(Plan::new(&CARD).variant("reply-while-held").set("section", 40), &[(0, A), (25, C)])
                .shows(7..12, EXCLUSION_FAILS)
        },
    ]
}

fn clocks(first: i64, step: i64) -> Plan {
    Plan::new(&CARD).set("first-clock", first).set("clock-step", step)
}

fn overtaking() -> Plan {
    let reordering = Network::preset("reordering").expect("the preset is listed");
    let plan = Plan::new(&CARD).processes(5).network(reordering).set("section", 20).set("clock-step", 1);
    with_enter_requests(plan, &[(0, E), (5, B), (10, A), (15, D), (20, C), (150, A)])
}

/// C asks with stamp 5; B's answer is late; meanwhile A, whose clock still says 0, asks with stamp 1.
fn no_clock_merge() -> Plan {
    let answer = MessageId { from: B, to: C, nth: 0, copy: 0 };
    let plan = with_enter_requests(clocks(0, 2).variant("no-clock-merge"), &[(0, C)]);
    with_enter_requests(plan.at(ms(12)).delay(answer, ms(20)), &[(14, A)])
}
