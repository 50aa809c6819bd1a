//! The runs that come with Lamport's mutual exclusion.

use super::card::CARD;
use crate::algorithms::mutual_exclusion::mutex_client::with_enter_requests;
use crate::sim::prelude::*;

const ENTERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request enters"] };
const EXCLUSION_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("mutual exclusion");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "two-at-once",
            title: "Two requests, three queues",
            headline: "A and B ask at the same moment, each with clock value 1: how do they agree on who is first?",
            look: "Both requests stand in all three queues, and everywhere (1, A) is before (1, B). A enters when it has heard \
                   later from both others. Its RELEASE takes its request out of the queues, and then B is first.",
            ..with_enter_requests(Plan::new(&CARD), &[(0, A), (0, B)]).shows(6..17, ENTERS)
        },
        BuiltinScenario {
            id: "earlier-request",
            title: "An earlier request is under way",
            headline: "B finds only its own request in its queue: may it enter?",
            look: "Not before it has heard from A. A asked earlier, and its REQUEST is slow. Links keep order, so whatever A sends \
                   later arrives after it. When B has a later message from everybody, no earlier request can be under way.",
            ..earlier_request(Plan::new(&CARD)).shows(7..18, ENTERS)
        },
        BuiltinScenario {
            id: "one-queue",
            title: "Four copies of one queue",
            headline: "Four processes ask within 9 ms: will their queues agree?",
            look: "Once the messages have arrived, they do, in the order A, B, C, D. Each process follows the same rules on the same \
                   messages, and nobody leads. The paper says that any state machine can be replicated in this way.",
            ..with_enter_requests(Plan::new(&CARD).processes(4), &[(0, D), (3, B), (6, A), (9, C)])
                .shows(16..45, ENTERS)
        },
        BuiltinScenario {
            id: "idle-crash",
            title: "The only request, and a crash",
            headline: "B wanted nothing and has crashed, and A's request is the first in every queue: will A get in?",
            look: "A has heard from C and waits to hear from B. B might have asked earlier, so A must not go on without it. Nothing \
                   wrong happens, but nothing good either: the algorithm assumes that nobody crashes.",
            ..with_enter_requests(Plan::new(&CARD).at(ms(5)).crash(B), &[(10, A)])
                .shows(3..6, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "late-release",
            title: "A release on unordered links",
            headline: "B has left and asked again, and its RELEASE reaches A after its new REQUEST: what will A remove?",
            look: "The new request, because a RELEASE says only whose request is over. A finds itself alone in its queue and enters \
                   beside B. The algorithm assumes links that keep order. Every rule is kept here, but these links do not.",
            ..late_release().shows(10..17, ExpectedOutcome::Unpromised("mutual exclusion"))
        },
        BuiltinScenario {
            id: "own-queue-only",
            title: "First in its own queue",
            headline: "A is inside, and B asks while A's REQUEST is still under way: what does B's queue tell it?",
            look: "That B is first, so B enters as well. With the rule on, both wait until they have heard from everybody, and by then \
                   both requests stand in both queues.",
            ..with_enter_requests(Plan::new(&CARD).variant("own-queue-only"), &[(0, A), (5, B)])
                .shows(1..9, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "no-tiebreak",
            title: "Two requests with equal clock values",
            headline: "A and B ask at the same moment, and only clock values are compared: who is first?",
            look: "Both: neither 1 is before the other. They enter together when the last ACK has arrived. With the rule on, (1, A) \
                   is before (1, B) in every queue.",
            ..with_enter_requests(Plan::new(&CARD).variant("no-tiebreak"), &[(0, A), (0, B)])
                .shows(6..11, EXCLUSION_FAILS)
        },
        BuiltinScenario {
            id: "no-ack",
            title: "Requests without an answer",
            headline: "A's request is the first in every queue, and nobody answers it: when may A enter?",
            look: "Never. A cannot know that no earlier request is under way, and waits for messages that nobody has a reason to send. \
                   With the rule on, two ACKs tell it.",
            ..with_enter_requests(Plan::new(&CARD).variant("no-ack"), &[(0, A)])
                .shows(1..4, ExpectedOutcome::Violates("every request enters"))
        },
    ]
}

/// A asks before B, and its REQUEST to B takes 25 ms.
fn earlier_request(plan: Plan) -> Plan {
    let request = MessageId { from: A, to: B, nth: 0, copy: 0 };
    with_enter_requests(with_enter_requests(plan, &[(0, A)]).at(ms(1)).delay(request, ms(15)), &[(5, B)])
}

/// B's first RELEASE arrives 20 ms after its second REQUEST.
fn late_release() -> Plan {
    let delay = DelayDistribution::Uniform { min: ms(10), max: ms(11) };
    let plan = Plan::new(&CARD).processes(2).network(Network { fifo: false, ..Network::reliable(delay) });
    let release = MessageId { from: B, to: A, nth: 1, copy: 0 };
    with_enter_requests(with_enter_requests(plan, &[(0, B)]).at(ms(54)).delay(release, ms(24)), &[(56, B), (72, A)])
}
