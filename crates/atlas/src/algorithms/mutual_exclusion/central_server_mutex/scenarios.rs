//! The runs that come with mutual exclusion by a central server.

use super::SERVER;
use super::card::CARD;
use crate::algorithms::mutual_exclusion::mutex_client::with_enter_requests;
use crate::links::PRESETS;
use crate::sim::prelude::*;

const ENTERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request enters"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "ask-the-server",
            title: "Ask the server",
            headline: "B is inside, and C and D ask the server: what does it answer them?",
            look: "Nothing until B leaves: it puts them into its queue. B's RELEASE brings C the GRANT, and C's RELEASE \
                   brings it to D. Each entry takes three messages, and B, C and D never talk to each other.",
            ..with_enter_requests(Plan::new(&CARD), &[(0, B), (15, C), (18, D)]).shows(4..16, ENTERS)
        },
        BuiltinScenario {
            id: "slow-request",
            title: "A request on a slow link",
            headline: "B asks 5 ms before C, and its REQUEST takes 12 ms longer: who enters first?",
            look: "C does: the server knows only when requests arrive. It is fair in that order and in no other. Algorithms \
                   that order requests by logical clocks do better.",
            ..with_enter_requests(
                with_enter_requests(Plan::new(&CARD), &[(0, B)]).at(ms(1)).delay(to_server(B, 0), ms(12)),
                &[(5, C)],
            )
            .shows(3..12, ENTERS)
        },
        BuiltinScenario {
            id: "one-server-for-all",
            title: "Five ask one server",
            headline: "Five clients ask at once, and each stays inside for 10 ms: when will the last one enter?",
            look: "After 140 ms. Between two of them the critical section stands empty for two message delays, one for the \
                   RELEASE and one for the GRANT. Every message passes A, so A decides how many clients are too many.",
            ..with_enter_requests(
                Plan::new(&CARD).processes(6).set("section", 10),
                &[(0, B), (0, C), (0, D), (0, E), (0, F)],
            )
            .shows(11..26, ENTERS)
        },
        BuiltinScenario {
            id: "request-before-release",
            title: "A request overtakes a release",
            headline: "B leaves and asks again, and the REQUEST arrives before the RELEASE: what does the server make of it?",
            look: "To the server B is still inside, so B waits in the queue for itself. The RELEASE arrives and brings B the \
                   GRANT. No message has to keep its place for that.",
            ..request_before_release().shows(6..12, ENTERS)
        },
        BuiltinScenario {
            id: "server-crash",
            title: "The server crashes",
            headline: "The server has crashed while B is inside, and C asks to enter: who can let it in?",
            look: "Nobody. B leaves, but its RELEASE reaches nobody, and C waits. Nothing wrong happens and nothing good \
                   either. To go on, the processes would have to elect a new server, and that one would have to ask who is \
                   inside.",
            ..with_enter_requests(with_enter_requests(Plan::new(&CARD), &[(0, B)]).at(ms(30)).crash(SERVER), &[(35, C)])
                .shows(5..9, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "server-restart",
            title: "The server restarts",
            headline: "The server crashes while B is inside, and is back after 2 ms: what will it answer C?",
            look: "GRANT. Who is inside and who waits was only in its memory, and it begins anew. The algorithm assumes that \
                   nobody crashes. Every rule is kept here, and two are inside.",
            ..with_enter_requests(
                with_enter_requests(Plan::new(&CARD).set("section", 60), &[(0, B)])
                    .at(ms(30))
                    .crash(SERVER)
                    .at(ms(32))
                    .recover(SERVER),
                &[(35, C)],
            )
            .shows(6..13, ExpectedOutcome::Unpromised("mutual exclusion"))
        },
        BuiltinScenario {
            id: "grant-at-once",
            title: "A server that grants at once",
            headline: "B is about to enter when C's REQUEST arrives, and the server grants that too: who is inside?",
            look: "B and C. With the rule on, the server knows from its holder that B has the section, and C waits in the \
                   queue.",
            ..with_enter_requests(Plan::new(&CARD).variant("grant-at-once"), &[(0, B), (15, C)])
                .shows(4..11, ExpectedOutcome::Violates("mutual exclusion"))
        },
        BuiltinScenario {
            id: "no-queue",
            title: "A server without a queue",
            headline: "C's REQUEST arrives while B is inside, and the server keeps no queue: when will C enter?",
            look: "Never. The server forgot the request, and C has no reason to ask again. With the rule on, C is in the queue \
                   when B's RELEASE arrives.",
            ..with_enter_requests(Plan::new(&CARD).variant("no-queue"), &[(0, B), (15, C)])
                .shows(5..8, ExpectedOutcome::Violates("every request enters"))
        },
        BuiltinScenario {
            id: "last-first",
            title: "The order of the queue",
            headline: "C's request arrived before D's, and the server begins at the other end of its queue: what can become \
                       of C?",
            look: "D enters first. If others keep asking, there is always one that arrived after C, and C waits for ever. With \
                   the rule on, C's turn comes after those that arrived before it.",
            ..with_enter_requests(Plan::new(&CARD).variant("last-first"), &[(0, B), (15, C), (18, D)])
                .shows(7..16, ExpectedOutcome::Violates("first come, first served"))
        },
    ]
}

fn to_server(from: ProcessId, nth: u32) -> MessageId {
    MessageId { from, to: SERVER, nth, copy: 0 }
}

/// B's RELEASE arrives 10 ms after the REQUEST that it sent later.
fn request_before_release() -> Plan {
    let plan = Plan::new(&CARD).processes(3).network(Network { fifo: false, ..PRESETS[0].network });
    let plan = with_enter_requests(plan, &[(0, B)]).at(ms(51)).delay(to_server(B, 1), ms(15));
    with_enter_requests(plan, &[(55, B)])
}
