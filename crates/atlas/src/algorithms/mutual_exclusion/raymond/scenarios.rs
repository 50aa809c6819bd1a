//! The runs that come with Raymond's algorithm. B and C are the children of A; D and E those of B.

use super::card::CARD;
use crate::algorithms::mutual_exclusion::mutex_client::with_enter_requests;
use crate::sim::prelude::*;

const ENTERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request enters"] };

/// The scenarios, the plain case first.
pub fn scenarios() -> Vec<BuiltinScenario> {
    let plan = || Plan::new(&CARD);
    vec![
        BuiltinScenario {
            id: "follow-the-arrows",
            title: "Following the arrows",
            headline: "D fetches the token from A, and nobody tells C: how does C find it?",
            look: "C still points to A, but the token has reversed the pointers of A and B on its way. Three REQUESTs follow \
                   them to D, and the token crosses the same three edges.",
            ..with_enter_requests(plan(), &[(0, D), (80, C)]).shows(6..15, ENTERS)
        },
        BuiltinScenario {
            id: "one-request-for-two",
            title: "Two ask the same neighbour",
            headline: "D and E both ask B for the token: how many requests does A get?",
            look: "One. B queues both and asks once. It sends the token to D with a REQUEST behind it, so that the token \
                   comes back for E.",
            ..with_enter_requests(plan(), &[(0, D), (5, E)]).shows(3..13, ENTERS)
        },
        BuiltinScenario {
            id: "nearer-first",
            title: "Whose turn is it in a tree?",
            headline: "A is inside, and D, C and E ask in this order: in which order do they enter?",
            look: "D, E, C. Each queue is first come, first served, but the tree as a whole is not: E stands in B's queue \
                   before A asks for the token back for C.",
            ..with_enter_requests(plan(), &[(0, A), (2, D), (15, C), (18, E)]).shows(8..23, ENTERS)
        },
        BuiltinScenario {
            id: "request-overtakes",
            title: "A request overtakes the token",
            headline: "A asks B for the token back before B has got it: does the request go round in circles?",
            look: "No. A and B point to each other, but B has asked already and only queues A. So the algorithm needs neither \
                   ordered links nor sequence numbers.",
            ..overtaken(plan().processes(3)).shows(4..10, ENTERS)
        },
        BuiltinScenario {
            id: "broken-branch",
            title: "A crash on the way to the token",
            headline: "B crashes without the token, and then C and D ask: who gets in?",
            look: "Only C. A tree has one path between two processes, and that from D to the token leads through B.",
            ..with_enter_requests(plan().at(ms(2)).crash(B), &[(5, C), (30, D)])
                .shows(2..8, ExpectedOutcome::Blocks("every request enters"))
        },
        BuiltinScenario {
            id: "no-reverse",
            title: "An arrow that is not turned",
            headline: "A has sent the token to B and still points to itself: what if A wants to enter?",
            look: "A enters at once, because pointing to oneself is all that having the token means. With the rule on, A \
                   points to B, asks, and waits.",
            ..with_enter_requests(plan().processes(3).variant("no-reverse"), &[(0, B), (15, A)])
                .shows(2..7, ExpectedOutcome::Violates("mutual exclusion"))
        },
        BuiltinScenario {
            id: "ask-always",
            title: "Passing on every request",
            headline: "B asks A once for D and once more for E: what is in A's queue?",
            look: "B, twice. So A asks for the token back although nobody on its side wants it. Such requests cause \
                   more of them, and the token never comes to rest. With the rule on, B asks once.",
            ..with_enter_requests(plan().variant("ask-always"), &[(0, A), (2, D), (6, E)])
                .shows(4..24, ExpectedOutcome::Violates("queued once"))
        },
        BuiltinScenario {
            id: "no-request-back",
            title: "Not asking for the token back",
            headline: "B sends the token to D and does not say that E waits: will it come back?",
            look: "No. The token carries no queue, so D knows of nobody and keeps it. With the rule on, a REQUEST follows it.",
            ..with_enter_requests(plan().variant("no-request-back"), &[(0, D), (5, E)])
                .shows(6..9, ExpectedOutcome::Violates("every request enters"))
        },
    ]
}

/// The token is slow on its way to B, and A wants to enter meanwhile.
fn overtaken(plan: Plan) -> Plan {
    let unordered = Network { fifo: false, ..plan.network };
    let token = MessageId { from: A, to: B, nth: 0, copy: 0 };
    with_enter_requests(
        with_enter_requests(plan.network(unordered), &[(0, B)]).at(ms(11)).delay(token, ms(25)),
        &[(20, A)],
    )
}
