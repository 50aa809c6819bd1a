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
            headline: "A broadcasts a question, and B broadcasts an answer. The answer reaches C before the question \
                       does. What does C do with the answer?",
            look: "The answer’s vector shows that B had delivered one message from A, and C hasn’t delivered any. C \
                   puts the answer in its hold-back queue and delivers both messages in order when the question \
                   arrives.",
            ..question_answer(1).shows(6..9, ORDERED)
        },
        BuiltinScenario {
            id: "fifo-anomaly",
            title: "FIFO order isn’t causal order",
            headline: "This run guarantees only FIFO order. A broadcasts a question and B answers it, but the question \
                       is slow to reach C. Which message does C deliver first?",
            look: "The answer is B’s first message, so FIFO order lets C deliver it immediately. FIFO order treats \
                   each sender separately and ignores dependencies between different senders.",
            ..question_answer(0).shows(5..9, ExpectedOutcome::Unpromised("causal order"))
        },
        BuiltinScenario {
            id: "concurrent",
            title: "Concurrent broadcasts",
            headline: "A and C broadcast at the same moment, so neither has seen the other’s message. Must every \
                       process deliver them in the same order?",
            look: "A and C each deliver their own message first. Neither broadcast happened before the other, so they \
                   are concurrent, and both orders are allowed. Causal order is not a total order.",
            ..broadcast(broadcast(over_best_effort(), 0, A, 1), 0, C, 2).shows(3..7, ORDERED)
        },
        BuiltinScenario {
            id: "chat",
            title: "A group chat on a reordering network",
            headline: "Four processes broadcast six messages over channels that can reorder them. Is any message \
                       delivered out of causal order?",
            look: "Try delivering the messages in any order you like. Any message that arrives too early waits in the \
                   hold-back queue, which shows what it is waiting for. The RELAY messages come from the eager \
                   reliable broadcast layer below.",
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
            headline: "A’s question reaches only B before A crashes, and no process relays it. C receives B’s answer. \
                       When does C deliver the answer?",
            look: "The answer waits forever for a question that no process will resend. Causal order still holds, but \
                   C is stuck. This is why causal broadcast is built on top of reliable broadcast.",
            ..crash(over_best_effort()).shows(4..7, ExpectedOutcome::Unpromised("nothing waits for ever"))
        },
        BuiltinScenario {
            id: "reliable-crash",
            title: "Causal order over reliable broadcast",
            headline: "A’s question reaches only B before A crashes, but eager reliable broadcast relays every \
                       message. Does C get the question?",
            look: "B relays the question as soon as it receives it, before it answers. The reliable broadcast layer \
                   makes sure that messages arrive, and the causal layer only puts them in order.",
            ..crash(Plan::new(&CARD)).shows(4..11, ORDERED)
        },
        BuiltinScenario {
            id: "no-check",
            title: "Delivering messages as they arrive",
            headline: "In this scenario, processes don’t check vector clocks. A broadcasts a question and B answers \
                       it, but the question is slow to reach C. Which message does C deliver first?",
            look: "C delivers an answer to a question that it hasn’t seen. Normally the answer would wait in the \
                   hold-back queue.",
            ..question_answer(1).variant("no-check").shows(5..9, ExpectedOutcome::Violates("causal order"))
        },
        BuiltinScenario {
            id: "count-received",
            title: "Counting received messages",
            headline: "In this scenario, the check counts received messages instead of delivered ones. A broadcasts A1 \
                       and A2, and B answers A1. But A1 is slow to reach C. Which message does C deliver first?",
            look: "B1 depends on one message from A. C has received one, but it is A2, which is still held back, so C \
                   wrongly delivers B1. Normally C would check V[A], which counts delivered messages and is still 0.",
            ..count_received().shows(7..13, ExpectedOutcome::Violates("causal order"))
        },
        BuiltinScenario {
            id: "gaps",
            title: "Skipping a gap in the sequence",
            headline: "In this scenario, processes don’t check for gaps in a sender’s sequence. A’s second message \
                       reaches C before its first. Which message does C deliver?",
            look: "C delivers A2 because it is newer than anything else from A. When A1 arrives, it looks old and is \
                   never delivered. Normally C would hold A2 back until A1 arrives.",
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
