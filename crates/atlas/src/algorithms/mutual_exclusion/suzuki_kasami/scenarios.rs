//! The runs that come with Suzuki and Kasami's algorithm.

use super::Request::Enter;
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::links::PRESETS;
use crate::sim::prelude::*;

const ENTERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request enters"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "ask-for-the-token",
            title: "Ask for the token",
            headline: "C asks three others and one of them has the token: what does its second entry cost?",
            look: "Three REQUESTs and one TOKEN let C in after two delays. The token stays where it was last used, so \
                   when C wants in again, it enters at once and nobody hears of it.",
            ..enter(enter(Plan::new(&CARD), 0, C), 70, C).shows(2..9, ENTERS)
        },
        BuiltinScenario {
            id: "queue",
            title: "The token's queue",
            headline: "B, C and D ask while A is inside: who decides in which order they enter?",
            look: "A does when it leaves: it puts into the token's queue everybody whose number in RN is one more than \
                   in LN, and hands the token to the first. The queue travels with the token, so B and C find it ready \
                   made.",
            ..[(0, A), (5, D), (6, C), (7, B)]
                .into_iter()
                .fold(Plan::new(&CARD), |plan, (time, process)| enter(plan, time, process))
                .shows(14..21, ENTERS)
        },
        BuiltinScenario {
            id: "late-request",
            title: "An old request and the token",
            headline: "C's REQUEST reaches B long after C has been in and out, and B has the token: will C get it again?",
            look: "The request says 1, and the token says that C's request 1 was served. So B keeps the token. The two \
                   numbers are all that tells an old request from a new one.",
            ..late_request(Plan::new(&CARD).processes(3)).shows(10..12, ENTERS)
        },
        BuiltinScenario {
            id: "overtaken-request",
            title: "An old request comes after a new one",
            headline: "B hears of C's second request, and then of its first: which one will it believe?",
            look: "The one with the greater number, whichever came last: RN keeps the maximum. So B, which is inside, \
                   finds C waiting when it leaves.",
            ..overtaken(Plan::new(&CARD).processes(3)).shows(12..17, ENTERS)
        },
        BuiltinScenario {
            id: "any-order",
            title: "One token on unordered links",
            headline: "Five processes on links that do not keep order: try to bring two of them inside together.",
            look: "There is one token, and who is inside has it. Deliver what you like when you like: an order of \
                   messages decides who is next, never how many.",
            ..any_order().shows(20..38, ENTERS)
        },
        BuiltinScenario {
            id: "token-lost",
            title: "The token's holder crashes",
            headline: "A crashes while it is inside: what do the others wait for?",
            look: "For a token that no longer exists. Nothing wrong happens and nothing good either. The algorithm \
                   assumes that nobody crashes; to make a new token, the others would have to agree that the old one is \
                   gone.",
            ..enter(enter(Plan::new(&CARD), 0, A), 5, C)
                .at(ms(12))
                .crash(A)
                .shows(3..7, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "token-doubled",
            title: "The token arrives twice",
            headline: "A link delivers the TOKEN to C a second time, when B has it: what will C do?",
            look: "Enter: to C it is the token. All safety rests on links that deliver nothing twice, so with such a \
                   link in the plan two are inside although every rule is kept.",
            ..token_doubled().shows(12..17, ExpectedOutcome::Unpromised("mutual exclusion"))
        },
        BuiltinScenario {
            id: "keep-token",
            title: "Passing the token and keeping it",
            headline: "A has passed the token to C and wants to enter again: whom does it have to ask?",
            look: "A still finds a token at home and enters without asking. With the rule on, it has none, asks, and waits \
                   until C leaves.",
            ..enter(enter(Plan::new(&CARD).processes(3).variant("keep-token"), 0, C), 30, A)
                .shows(4..8, ExpectedOutcome::Violates("mutual exclusion"))
        },
        BuiltinScenario {
            id: "no-outdated-check",
            title: "Serving an old request",
            headline: "C's old REQUEST reaches B, which has the token: where does the token go?",
            look: "To C, which has not asked since it left, and enters all the same. With the rule on, B compares the \
                   request's number with LN and keeps the token.",
            ..late_request(Plan::new(&CARD).processes(3).variant("no-outdated-check")).shows(11..14, UNASKED)
        },
        BuiltinScenario {
            id: "not-noted",
            title: "A token without a record",
            headline: "C has been inside, and the token does not say so: what will B think when it leaves?",
            look: "That C still waits, because its number in RN is 1 and in LN 0. B hands the token to C, which enters \
                   unasked. With the rule on, C has noted its 1 in the token.",
            ..enter(enter(Plan::new(&CARD).processes(3).variant("not-noted"), 0, C), 60, B).shows(9..13, UNASKED)
        },
        BuiltinScenario {
            id: "latest-arrived",
            title: "Which request number counts?",
            headline: "An old request of C's arrives at B after its new one, and B forgets the new one: who else will \
                       tell it?",
            look: "Nobody. B leaves, finds that C's request 1 was served and keeps the token; C waits for ever. With the \
                   rule on, B keeps the greater number.",
            ..overtaken(Plan::new(&CARD).processes(3).variant("latest-arrived"))
                .shows(13..15, ExpectedOutcome::Violates("every request enters"))
        },
    ]
}

const UNASKED: ExpectedOutcome = ExpectedOutcome::Violates("nobody enters unasked");

fn enter(plan: Plan, time: u64, process: ProcessId) -> Plan {
    plan.at(ms(time)).request(process, Enter)
}

/// C asks, enters and leaves; its request to B is `late` ms late. Then B asks and gets the token from C.
fn slow_link(plan: Plan, late: u64) -> Plan {
    let plan = plan.network(Network { fifo: false, ..PRESETS[0].network });
    let plan = enter(plan, 0, C).at(ms(1)).delay(nth_message(C, B, 0), ms(late));
    enter(plan, 60, B)
}

/// The request arrives when B has left and has the token.
fn late_request(plan: Plan) -> Plan {
    slow_link(plan, 120)
}

/// C asks again while B is inside, and B hears of that before it hears of the first time.
fn overtaken(plan: Plan) -> Plan {
    enter(slow_link(plan, 92), 85, C)
}

fn token_doubled() -> Plan {
    let plan = enter(enter(Plan::new(&CARD), 0, C), 12, B);
    let plan = plan.at(ms(15)).fault(Fault::Duplicate { message: nth_message(A, C, 0) });
    let copy = MessageId { copy: 1, ..nth_message(A, C, 0) };
    plan.at(ms(16)).delay(copy, ms(45))
}

fn any_order() -> Plan {
    let reordering = Network::preset("reordering").expect("the preset is listed");
    let plan = Plan::new(&CARD).processes(5).network(reordering).set("section", 20);
    let order = [(0, E), (5, B), (10, A), (15, D), (20, C), (150, A)];
    order.into_iter().fold(plan, |plan, (time, process)| enter(plan, time, process))
}
