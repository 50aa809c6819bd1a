//! The runs that come with the remote procedure call.

use super::Request::Charge;
use super::card::CARD;
use crate::links::PRESETS;
use crate::sim::prelude::*;

const ANSWERED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every call is answered"] };
const TWICE: ExpectedOutcome = ExpectedOutcome::Violates("executed at most once");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "answer-lost",
            title: "A call without an answer",
            headline: "B has asked A to charge it 20, and hears nothing: what has happened, and what may B do?",
            look: "The answer was lost, and the account was charged. B cannot know that, and sends the call again under the same \
                   number. A remembers the number, and sends the same answer once more.",
            ..charge(0).at(ms(11)).drop(answer(0)).shows(3..8, ANSWERED)
        },
        BuiltinScenario {
            id: "call-lost",
            title: "A call that never arrives",
            headline: "B's call is lost on its way: can B tell that from a lost answer?",
            look: "No. After 50 ms it sends the call again, and only now does A hear of it.",
            ..charge(0).at(ms(1)).drop(call(0)).shows(2..7, ANSWERED)
        },
        BuiltinScenario {
            id: "late-call",
            title: "An old copy of a call",
            headline: "B's first CALL was only slow, and arrives after B has its answer: is B charged once more?",
            look: "No: the number is that of B's last call, so A sends the answer that it remembers, and B ignores it.",
            ..charge(0).at(ms(1)).delay(call(0), ms(90)).shows(5..8, ANSWERED)
        },
        BuiltinScenario {
            id: "server-crash",
            title: "A crash between doing and answering",
            headline: "A charges the account and crashes before it answers: what does it know when it comes back?",
            look: "The new total and the result were written to the disk together. A finds both, and answers B's second CALL \
                   without charging again.",
            ..crash_before_answer(charge(0)).shows(4..9, ANSWERED)
        },
        BuiltinScenario {
            id: "no-memory",
            title: "A server that remembers no call",
            headline: "The answer is lost, B asks again, and A remembers nothing: how much is B charged?",
            look: "Twice 20. Without the number and the result of the last call, a repeated call looks like a new one.",
            ..charge(0).variant("no-memory").at(ms(11)).drop(answer(0)).shows(3..8, TWICE)
        },
        BuiltinScenario {
            id: "volatile-memory",
            title: "A memory that a crash takes",
            headline: "A remembers results in memory only, and crashes before it answers: what happens to B's second CALL?",
            look: "It is executed again. The total was on the disk, and the number of the call was not: what must be true \
                   together must be stored together.",
            ..crash_before_answer(charge(0).variant("volatile-memory")).shows(4..9, TWICE)
        },
        BuiltinScenario {
            id: "forgotten-number",
            title: "A client that counts from 1 again",
            headline: "B was charged 20, crashed, and calls again for 50: what does A make of a second call 1?",
            look: "A takes it for the old one and answers 20, and the 50 are never charged.",
            ..charge(0)
                .variant("forgotten-number")
                .at(ms(30))
                .crash(B)
                .at(ms(40))
                .recover(B)
                .at(ms(50))
                .request(B, Charge(50))
                .shows(6..9, ExpectedOutcome::Violates("the answer is to this call"))
        },
        BuiltinScenario {
            id: "several-calls",
            title: "Two calls at once",
            headline: "B makes a second call before the first is answered, and the second arrives first: what becomes of the first?",
            look: "A remembers only B's last call. The first is older than that, so A ignores it, however often B sends it.",
            ..charge(0)
                .variant("several-calls")
                .at(ms(1))
                .delay(call(0), ms(30))
                .at(ms(5))
                .request(B, Charge(50))
                .shows(5..24, ExpectedOutcome::Violates("every call is answered"))
        },
    ]
}

/// B wants to be charged 20.
fn charge(time: u64) -> Plan {
    // A message that was sent again may overtake the first.
    let plan = Plan::new(&CARD).network(Network { fifo: false, ..PRESETS[0].network });
    plan.at(ms(time)).request(B, Charge(20))
}

/// The server stores and does what the call asks for, and crashes before it can send the answer.
fn crash_before_answer(plan: Plan) -> Plan {
    let crash = Fault::CrashAfterEffects { process: A, count: 2, of: EffectFilter::All };
    plan.at(ms(5)).fault(crash).at(ms(30)).recover(A)
}

fn call(nth: u32) -> MessageId {
    MessageId { from: B, to: A, nth, copy: 0 }
}

fn answer(nth: u32) -> MessageId {
    MessageId { from: A, to: B, nth, copy: 0 }
}
