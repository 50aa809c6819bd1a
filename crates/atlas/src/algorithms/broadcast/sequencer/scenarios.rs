//! The runs that come with total-order broadcast by a sequencer.

use super::Request;
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::links::PRESETS;
use crate::sim::prelude::*;

const DELIVERS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everybody delivers"] };
const ORDER_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("uniform total order");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "race",
            title: "Two broadcasts race to the sequencer",
            headline: "B broadcast before D, but its message to A takes longer: in which order will they be delivered?",
            look: "As A numbers them: D's first. B too delivers D's message before its own. Who was first by the clock does \
                   not matter, only that all agree.",
            ..slow_submit().shows(3..12, DELIVERS)
        },
        BuiltinScenario {
            id: "missing-number",
            title: "A number is missing",
            headline: "C has the messages 2 and 3, and 1 is late: what does C do with them?",
            look: "It holds them back. When 1 arrives, all three are delivered in one step, in the order that everybody else \
                   has.",
            ..missing_number(Plan::new(&CARD)).shows(14..17, DELIVERS)
        },
        BuiltinScenario {
            id: "later-first",
            title: "The second message of a sender overtakes the first",
            headline: "B broadcast 1 and then 2, and 2 reached A first: may everybody deliver 2 before 1?",
            look: "Yes: everybody does the same, and that is all that total order asks for. To keep each sender's order as \
                   well, the links to the sequencer must keep it.",
            ..broadcast(broadcast(unordered(), 0, B, 1).at(ms(1)).delay(nth_message(B, A, 0), ms(20)), 5, B, 2)
                .shows(4..12, DELIVERS)
        },
        BuiltinScenario {
            id: "sender-broadcasts",
            title: "The message first, its number later",
            headline: "C has D's message already. What is it waiting for?",
            look: "For its number, which A broadcasts by itself. Long messages travel once on each link, and A sends only \
                   short ones. At C the second message's number comes before the message, and waits as well.",
            ..sender_broadcasts().shows(6..16, DELIVERS)
        },
        BuiltinScenario {
            id: "sequencer-crash",
            title: "The sequencer crashes",
            headline: "B has submitted its message, and A is down: who will deliver it?",
            look: "Nobody, not even B. All wait, and nothing wrong happens. Another process could number the messages from \
                   here on, but first all would have to agree on which numbers A has given out.",
            ..broadcast(broadcast(Plan::new(&CARD), 0, D, 1), 25, B, 2)
                .at(ms(30))
                .crash(A)
                .shows(7..9, ExpectedOutcome::Blocks("everybody delivers"))
        },
        BuiltinScenario {
            id: "submitted-twice",
            title: "A message is submitted twice",
            headline: "The link delivers B's message to A a second time: what will A do with the copy?",
            look: "Number it again, so that everybody delivers it twice, at least in the same order. The algorithm assumes \
                   links that deliver once. Whoever sends again after a timeout must tell a copy by its name.",
            ..broadcast(Plan::new(&CARD), 0, B, 1)
                .at(ms(1))
                .fault(Fault::Duplicate { message: nth_message(B, A, 0) })
                .shows(3..11, ExpectedOutcome::Unpromised("no duplication"))
        },
        BuiltinScenario {
            id: "deliver-on-arrival",
            title: "Delivering what has just arrived",
            headline: "C gets 2 before 1 and does not wait: what do the others have as their first message?",
            look: "Number 1. From here on C's order differs from that of all others. With the rule on, 2 waits at C until 1 \
                   is there.",
            ..missing_number(Plan::new(&CARD).variant("deliver-on-arrival")).shows(8..17, ORDER_FAILS)
        },
        BuiltinScenario {
            id: "own-first",
            title: "Delivering one's own message at once",
            headline: "B and D broadcast at nearly the same time, and each delivers its own message at once. Do all agree?",
            look: "No: B has its own message first, and D its own. With the rule on, both wait until A has given them numbers.",
            ..broadcast(broadcast(Plan::new(&CARD).variant("own-first"), 0, B, 1), 3, D, 2).shows(1..11, ORDER_FAILS)
        },
        BuiltinScenario {
            id: "two-sequencers",
            title: "Sharing the work of the sequencer",
            headline: "A numbers C's message, and B numbers D's: which of them is number 1?",
            look: "Both. A and B have delivered different messages first, and the others take what comes first. With the rule \
                   on, one process decides who is number 1.",
            ..broadcast(broadcast(Plan::new(&CARD).variant("two-sequencers"), 0, C, 1), 0, D, 2)
                .shows(2..11, ORDER_FAILS)
        },
    ]
}

fn broadcast(plan: Plan, time: u64, process: ProcessId, m: u32) -> Plan {
    plan.at(ms(time)).request(process, Request(m))
}

/// On its links messages may overtake one another.
fn unordered() -> Plan {
    Plan::new(&CARD).network(Network { fifo: false, ..PRESETS[0].network })
}

fn slow_submit() -> Plan {
    let plan = broadcast(Plan::new(&CARD), 0, B, 1).at(ms(1)).delay(nth_message(B, A, 0), ms(15));
    broadcast(plan, 2, D, 2)
}

/// Three messages, of which the first is late at C.
fn missing_number(plan: Plan) -> Plan {
    let plan = plan.network(unordered().network);
    let plan = broadcast(broadcast(broadcast(plan, 0, B, 1), 5, D, 2), 8, B, 3);
    plan.at(ms(11)).delay(nth_message(A, C, 0), ms(30))
}

fn sender_broadcasts() -> Plan {
    let plan = broadcast(broadcast(unordered().set("method", 1), 0, D, 1), 5, B, 2);
    plan.at(ms(6)).delay(nth_message(B, C, 0), ms(20))
}
