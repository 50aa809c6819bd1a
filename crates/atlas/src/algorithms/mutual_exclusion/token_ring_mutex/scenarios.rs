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
            title: "Processes enter in ring order",
            headline: "Only the token holder may enter the critical section. B wants to enter, and 13 ms later E does \
                       too. Which process enters first?",
            look: "E enters first because the token has already passed B. Processes enter in ring order, not in \
                   request order. There is no starvation, because every other process can enter at most once while you \
                   wait.",
            ..with_enter_requests(Plan::new(&CARD), &[(12, B), (25, E)]).shows(4..12, ENTERS)
        },
        BuiltinScenario {
            id: "idle-ring",
            title: "An idle ring still sends messages",
            headline: "Five processes pass a token around a ring, but none of them wants to enter the critical \
                       section. How many messages does an idle ring send?",
            look: "The token circulates for as long as the system runs. Permission-based algorithms are silent when \
                   they are idle, but a token ring uses bandwidth even when no process wants the lock.",
            ..Plan::new(&CARD).shows(5..16, ENTERS)
        },
        BuiltinScenario {
            id: "just-missed",
            title: "Just missing the token",
            headline: "C passes the token on, and 1 ms later it wants to enter the critical section. How long does C \
                       have to wait?",
            look: "C waits 49 ms, almost a full trip around the ring, even though the critical section is empty. If it \
                   had wanted to enter 2 ms earlier, it would have waited only 1 ms.",
            ..with_enter_requests(Plan::new(&CARD), &[(21, C)]).shows(3..11, ENTERS)
        },
        BuiltinScenario {
            id: "idle-crash",
            title: "A crash breaks the ring",
            headline: "D crashes while it is idle. Later, A wants to enter the critical section and waits for the \
                       token. Will the token reach A?",
            look: "C sends the token to D, where it is lost. The algorithm assumes that there are no crashes. To \
                   recover, C would have to skip D, and exactly one process would have to create a new token.",
            ..with_enter_requests(with_enter_requests(Plan::new(&CARD).at(ms(5)).crash(D), &[(12, C)]), &[(55, A)])
                .shows(6..8, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "lost-token",
            title: "Replacing a lost token",
            headline: "The network drops the token between B and C while D is waiting for it. In this scenario, A \
                       creates a new token after a timeout. Can D still enter?",
            look: "After 100 ms, A assumes that the token was lost and creates a new one, which lets D enter. This \
                   time A is right, but “Mistaking a slow token for a lost one” shows the risk.",
            ..with_enter_requests(
                Plan::new(&CARD).variant("second-token").at(ms(15)).drop(MessageId { from: B, to: C, nth: 0, copy: 0 }),
                &[(20, D)],
            )
            .shows(3..11, ENTERS)
        },
        BuiltinScenario {
            id: "second-token",
            title: "Mistaking a slow token for a lost one",
            headline: "In this scenario, A creates a new token if it hasn’t seen one for 100 ms. C stays in the \
                       critical section for 150 ms while B waits. Does mutual exclusion still hold?",
            look: "B enters with a second token while C is still in the critical section, because a timeout can’t \
                   distinguish a slow token from a lost one. Without the timeout, B would wait for the original token.",
            ..with_enter_requests(Plan::new(&CARD).variant("second-token").set("section", 150), &[(12, C), (30, B)])
                .shows(4..9, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "pass-while-inside",
            title: "Passing the token on too early",
            headline: "In this scenario, a process passes the token on as soon as it enters the critical section. C \
                       enters while E is waiting. When does E enter?",
            look: "E enters as soon as the token reaches it, while C is still in the critical section. Normally C \
                   would keep the token until it leaves.",
            ..with_enter_requests(Plan::new(&CARD).variant("pass-while-inside"), &[(12, C), (15, E)])
                .shows(4..8, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "keep-while-idle",
            title: "An idle process keeps the token",
            headline: "In this scenario, a process keeps the token until it has used it. The token reaches B, which is \
                       idle, while C is waiting. When does C enter?",
            look: "C starves because B keeps the token and there is no message for requesting it. Normally B would \
                   pass it on immediately.",
            ..with_enter_requests(Plan::new(&CARD).variant("keep-while-idle"), &[(5, A), (10, C)])
                .shows(3..5, ExpectedOutcome::Violates("every request enters"))
        },
    ]
}
