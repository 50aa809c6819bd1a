//! The runs that come with mutual exclusion by a token in a ring.

use super::card::CARD;
use crate::algorithms::mutual_exclusion::mutex_client::with_enter_requests;
use crate::sim::prelude::*;

const ENTERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request enters"] };
const EXCLUSION_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("mutual exclusion");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "ring-order",
            title: "The token's next stop",
            headline: "B wants to enter, and 13 ms later E does too: who will be first?",
            look: "E: the token has just passed B and comes to E first. Processes enter in the order of the ring. Whoever begins \
                   to wait may see each of the others enter before it, but each of them only once.",
            ..with_enter_requests(Plan::new(&CARD), &[(12, B), (25, E)]).shows(4..12, ENTERS)
        },
        BuiltinScenario {
            id: "idle-ring",
            title: "A ring in which nobody waits",
            headline: "Nobody wants to enter: how many messages does that take?",
            look: "One after the other, for as long as nobody asks. Where processes ask for permission, an idle system is silent. \
                   Here nobody has to ask, and the token is always under way.",
            ..Plan::new(&CARD).shows(5..16, ENTERS)
        },
        BuiltinScenario {
            id: "just-missed",
            title: "The token has just left",
            headline: "C wants to enter 1 ms after it has passed the token on: how long does it wait?",
            look: "Almost a whole round, 49 ms, although nobody is inside. Had C asked 2 ms earlier, it would have waited 1 ms.",
            ..with_enter_requests(Plan::new(&CARD), &[(21, C)]).shows(3..11, ENTERS)
        },
        BuiltinScenario {
            id: "idle-crash",
            title: "A crash in the ring",
            headline: "D wanted nothing and has crashed, and A waits for the token: will it come?",
            look: "No: C passes it on to D, and there it is gone. The algorithm assumes that nobody crashes. To go on, C would have \
                   to leave D out of the ring, and exactly one process would have to make a new token.",
            ..with_enter_requests(with_enter_requests(Plan::new(&CARD).at(ms(5)).crash(D), &[(12, C)]), &[(55, A)])
                .shows(6..8, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "lost-token",
            title: "A new token for a lost one",
            headline: "The link from B to C has lost the token, and D waits for it: what can A do?",
            look: "This A does not wait for ever. After 100 ms it takes the token for lost and makes a new one, which lets D in. \
                   A is right this time. In “Lost or late?” it is not.",
            ..with_enter_requests(
                Plan::new(&CARD).variant("second-token").at(ms(15)).drop(MessageId { from: B, to: C, nth: 0, copy: 0 }),
                &[(20, D)],
            )
            .shows(3..11, ENTERS)
        },
        BuiltinScenario {
            id: "second-token",
            title: "Lost or late?",
            headline: "C stays inside for 150 ms, and A takes the token for lost after 100 ms: what does that mean for B, which \
                       waits?",
            look: "B enters beside C, with a second token. To A, a token that is late looks like one that is lost. With the rule on, \
                   B waits until C has left and the token has come round.",
            ..with_enter_requests(Plan::new(&CARD).variant("second-token").set("section", 150), &[(12, C), (30, B)])
                .shows(4..9, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "pass-while-inside",
            title: "Passing the token on from inside",
            headline: "C enters and passes the token on at once, and E waits for it: when will E enter?",
            look: "As soon as the token gets there, while C is still inside. With the rule on, the token stays with C until C \
                   leaves.",
            ..with_enter_requests(Plan::new(&CARD).variant("pass-while-inside"), &[(12, C), (15, E)])
                .shows(4..8, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "keep-while-idle",
            title: "Keeping the token for later",
            headline: "A has left and passed the token on to B, which wants nothing: when does it come to C, which waits?",
            look: "Never: B keeps it for the day when it wants to enter, and nobody can ask B for it. With the rule on, B passes it \
                   on at once.",
            ..with_enter_requests(Plan::new(&CARD).variant("keep-while-idle"), &[(5, A), (10, C)])
                .shows(3..5, ExpectedOutcome::Violates("every request enters"))
        },
    ]
}
