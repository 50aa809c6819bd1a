//! The runs that come with causal-order broadcast.

use super::card::CARD;
use crate::algorithms::script::{at, with_fault};
use crate::sim::prelude::*;

const ORDERED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["nothing waits for ever"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "question-answer",
            title: "An answer overtakes its question",
            headline: "C has B's answer, and A's question is still on its way to C: what does C do with it?",
            look: "B's message says that B had delivered one message of A; C has delivered none. So C holds the answer \
                   back, and delivers both in order when the question arrives. A is not asked for anything.",
            ..question_answer(1).shows(6..9, ORDERED)
        },
        BuiltinScenario {
            id: "fifo-anomaly",
            title: "FIFO order: question and answer",
            headline: "Each sender's messages are delivered in the order of sending: can C read B's answer before A's \
                       question?",
            look: "B has sent only one message, so FIFO has nothing to complain about. That the answer depends on the \
                   question is known to nobody who counts each sender by itself. FIFO order does not promise causal \
                   order.",
            ..question_answer(0).shows(5..9, ExpectedOutcome::Unpromised("causal order"))
        },
        BuiltinScenario {
            id: "concurrent",
            title: "Two broadcasts at once",
            headline: "A and C broadcast in the same instant: must everybody deliver the two in the same order?",
            look: "A has its own message first, and C has its own. Neither had heard of the other, so neither is a cause, \
                   and both orders are right. Causal order is no total order.",
            ..broadcast(broadcast(over_best_effort(), 0, A, 1), 0, C, 2).shows(3..7, ORDERED)
        },
        BuiltinScenario {
            id: "chat",
            title: "A conversation over reordering links",
            headline: "Four processes talk, and messages overtake one another: is anything ever out of order?",
            look: "Deliver messages by hand in any order you like: what comes too early waits in the dashed cells, and \
                   each process names the message that is missing. Below, eager reliable broadcast relays everything; \
                   fold it away to see only the conversation.",
            ..{
                let reordering = Network::preset("reordering").expect("the preset is listed");
                let plan = Plan::new(&CARD).processes(4).network(reordering);
                let talk = [(0, 0, 1), (12, 1, 2), (20, 2, 3), (30, 0, 4), (34, 3, 5), (50, 1, 6)];
                talk.into_iter().fold(plan, |plan, (ms, process, m)| broadcast(plan, ms, ProcessId(process), m))
            }
            .shows(20..79, ORDERED)
        },
        BuiltinScenario {
            id: "best-effort-crash",
            title: "Causal order over best-effort broadcast",
            headline: "A asked, reached only B, and crashed; C has B's answer: when will C deliver it?",
            look: "Never. The answer waits for a question that nobody will send again. Nothing is out of order, but \
                   something waits for ever: that is why reliable broadcast stands below.",
            ..crash(over_best_effort()).shows(4..7, ExpectedOutcome::Unpromised("nothing waits for ever"))
        },
        BuiltinScenario {
            id: "reliable-crash",
            title: "Causal order over reliable broadcast",
            headline: "The same crash over eager reliable broadcast: who brings C the question?",
            look: "B has relayed it at once, before its own answer left. The layer below repairs what the crash tore, and \
                   the layer above only puts it in order.",
            ..crash(Plan::new(&CARD)).shows(4..11, ORDERED)
        },
        BuiltinScenario {
            id: "no-check",
            title: "Delivering whatever arrives",
            headline: "A asks, B answers, and C delivers messages as they arrive: what will C read first?",
            look: "An answer to a question that it has never seen. With the rule on, the answer waits.",
            ..question_answer(1).variant("no-check").shows(5..9, ExpectedOutcome::Violates("causal order"))
        },
        BuiltinScenario {
            id: "count-received",
            title: "Counting what was received",
            headline: "C has A's second message and holds it back for the first; B's answer to the first arrives: is \
                       one message of A enough?",
            look: "One message of A has been received, but not the one that B has answered, and none was delivered. C \
                   takes the count for the message and delivers B's answer first. With the rule on, V[A] is still 0.",
            ..count_received().shows(7..13, ExpectedOutcome::Violates("causal order"))
        },
        BuiltinScenario {
            id: "gaps",
            title: "The second message before the first",
            headline: "A's second message overtakes its first on the way to C: which one does C deliver?",
            look: "The second, because it is newer than anything that C has seen of A. The first is older than what was \
                   delivered when it comes, and waits for ever. With the rule on, C waits for the first.",
            ..gaps().shows(4..8, ExpectedOutcome::Violates("FIFO order"))
        },
    ]
}

fn broadcast(plan: Plan, ms: u64, process: ProcessId, argument: u32) -> Plan {
    plan.then(at(ms), Action::Request { process, offer: 0, argument })
}

fn over_best_effort() -> Plan {
    let unordered = Network { fifo: false, ..crate::links::PRESETS[0].network };
    Plan::new(&CARD).set("relays", 0).network(unordered)
}

/// The first message from `from` to `to` is late by `ms`.
fn late(plan: Plan, ms: u64, from: ProcessId, to: ProcessId, by: u64) -> Plan {
    let message = MessageId { from, to, nth: 0, copy: 0 };
    with_fault(plan, ms, Fault::Delay { message, micros: by * MILLISECOND })
}

/// A asks, B answers, and the question reaches C after the answer.
fn question_answer(order: i64) -> Plan {
    let plan = late(broadcast(over_best_effort().set("order", order), 0, A, 1), 2, A, C, 25);
    broadcast(plan, 12, B, 2)
}

/// A's question reaches only B, which answers.
fn crash(plan: Plan) -> Plan {
    let plan = with_fault(plan, 0, Fault::CrashAfterSends { process: A, sends: 1, kind: Some(0) });
    broadcast(broadcast(plan, 0, A, 1), 12, B, 2)
}

fn gaps() -> Plan {
    let plan = late(broadcast(over_best_effort().variant("gaps"), 0, A, 1), 2, A, C, 25);
    broadcast(plan, 4, A, 2)
}

/// A's second message overtakes the first on the way to C, and B answers the first.
fn count_received() -> Plan {
    let plan = late(broadcast(over_best_effort().variant("count-received"), 0, A, 1), 2, A, C, 40);
    broadcast(broadcast(plan, 5, A, 2), 12, B, 3)
}
