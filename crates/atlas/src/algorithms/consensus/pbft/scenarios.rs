//! The runs that come with PBFT.

use super::Request::{Read, Write};
use super::card::CARD;
use crate::sim::prelude::*;

const EXECUTED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every request is executed"] };
const DISAGREE: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

const ANOTHER_NUMBER: ByzantineStrategy = ByzantineStrategy::Forge(0);
const ANOTHER_VALUE: ByzantineStrategy = ByzantineStrategy::Forge(1);
const NOTHING: ByzantineStrategy = ByzantineStrategy::Forge(2);

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "three-phases",
            title: "A request in three phases",
            headline: "E writes 5. A gives it a number, and all tell one another twice what they have heard: why twice?",
            look: "After the first time each knows that no other request can have that number in this view. After the second it knows that \
                   enough others know it too, and will say so if another primary asks. Only then it executes.",
            ..Plan::new(&CARD).at(0).request(E, Write(5)).shows(5..31, EXECUTED)
        },
        BuiltinScenario {
            id: "a-liar-answers",
            title: "One replica lies to the client",
            headline: "E has written 5 and reads. D answers first, and says 6: does E believe it?",
            look: "No. At most one of the four lies, so E believes what two of them say, and waits for a second answer that is the same.",
            ..wrong_answer(Plan::new(&CARD)).shows(56..62, EXECUTED)
        },
        BuiltinScenario {
            id: "two-orders",
            title: "A primary that tells two stories",
            headline: "A tells B and C that E's request is number 1, and D that F's is: can both be executed as number 1?",
            look: "No. It takes two backups that say the same as the primary, and D finds nobody who does. So B and C go on, and D catches up \
                   later.",
            ..two_orders(Plan::new(&CARD)).shows(8..69, EXECUTED)
        },
        BuiltinScenario {
            id: "primary-crashes",
            title: "The primary crashes",
            headline: "A has told only B of E's request, and crashes: who sees to it that it is executed?",
            look: "E, which asks all replicas when there is no answer. They wait for A as long as they must, and then go on to the next view, in \
                   which B gives the request a number.",
            ..stopped_after(Plan::new(&CARD), 1).at(0).request(E, Write(5)).shows(2..67, EXECUTED)
        },
        BuiltinScenario {
            id: "a-wrong-start",
            title: "The next primary lies as well",
            headline: "A is down. B takes over and leaves out what the others had prepared: will they notice?",
            look: "Yes. B must show the words on which its start rests, signed by the others, and everybody computes again what follows from \
                   them. So they go on to C.",
            ..wrong_start().shows(121..312, EXECUTED)
        },
        BuiltinScenario {
            id: "checkpoint",
            title: "Forgetting what is certain",
            headline: "Two requests are executed everywhere: how long must everybody keep the messages about them?",
            look: "Until enough replicas say that they have the same state at that number. Then enough of them have the result, and can give it to whoever lacks it.",
            ..Plan::new(&CARD)
                .set("checkpoint", 2)
                .at(0)
                .request(E, Write(5))
                .at(ms(80))
                .request(E, Write(6))
                .shows(56..70, EXECUTED)
        },
        BuiltinScenario {
            id: "small-quorum",
            title: "Prepared with one other",
            headline: "A told D that F's request is number 1, and the others that E's is, which only B has executed: what comes next?",
            look: "The next view begins with F's as number 1, because D shows it as prepared. With the rule on, D never gets so far: two \
                   backups would have to say the same as A.",
            ..lies_in(
                two_orders(Plan::new(&CARD).variant("small-quorum")),
                2,
                A,
                &[C],
                COMMIT,
                ByzantineStrategy::Silent,
            )
            .at(ms(100))
            .crash(A)
            .shows(55..111, DISAGREE)
        },
        BuiltinScenario {
            id: "execute-prepared",
            title: "Prepared and executed",
            headline: "D has E's request prepared, and executes it at once: can the next view begin without it?",
            look: "Yes. Nobody else has it prepared, and A hides that it has. So F's request gets number 1 too. With the rule on, D waits until \
                   enough others have it prepared.",
            ..alone(Plan::new(&CARD).variant("execute-prepared")).shows(38..61, DISAGREE)
        },
        BuiltinScenario {
            id: "forget-prepared",
            title: "Nothing is said of what was prepared",
            headline: "D has executed E's request, and C has it prepared: what will the next view begin with?",
            look: "With nothing, because nobody says so, and F's request gets number 1 as well. With the rule on, C and D say what they had \
                   prepared.",
            ..committed_at_one(Plan::new(&CARD).variant("forget-prepared")).shows(43..81, DISAGREE)
        },
        BuiltinScenario {
            id: "first-reply",
            title: "The first answer counts",
            headline: "E reads, and the answer of D, which lies, is the first: what does E believe?",
            look: "The lie. With the rule on, it waits for another answer that is the same.",
            ..wrong_answer(Plan::new(&CARD).variant("first-reply"))
                .shows(40..70, ExpectedOutcome::Violates("true answers"))
        },
    ]
}

fn lies(plan: Plan, liar: ProcessId, to: &[ProcessId], strategy: ByzantineStrategy) -> Plan {
    plan.at(0).fault(Fault::Byzantine { processes: vec![liar], to: to.to_vec(), kind: None, strategy })
}

/// A gives the requests of two clients numbers 1 and 2, and tells D the other way round.
fn two_orders(plan: Plan) -> Plan {
    let plan = lies(plan.processes(6).set("clients", 2), A, &[D], ANOTHER_NUMBER);
    plan.at(0).request(E, Write(5)).at(ms(1)).request(F, Write(6))
}

/// Crashes A once it has sent `sends` messages.
fn stopped_after(plan: Plan, sends: u32) -> Plan {
    plan.at(0).fault(Fault::CrashAfterSends { process: A, sends, kind: None })
}

/// Messages of these kinds are lies, or nothing.
fn lies_in(plan: Plan, time: u64, liar: ProcessId, to: &[ProcessId], kind: u16, strategy: ByzantineStrategy) -> Plan {
    plan.at(ms(time)).fault(Fault::Byzantine { processes: vec![liar], to: to.to_vec(), kind: Some(kind), strategy })
}

/// Places of the kinds of message on the card.
const PRE_PREPARE: u16 = 1;
const COMMIT: u16 = 3;
const REPLY: u16 = 4;
const VIEW_CHANGE: u16 = 6;

/// Of seven replicas A crashes before it tells the last one. B keeps its COMMITs to itself, so that nothing is
/// executed, and begins its view with nothing.
fn wrong_start() -> Plan {
    let plan = lies(stopped_after(Plan::new(&CARD).processes(8), 5), B, &[], NOTHING);
    lies_in(plan, 0, B, &[], COMMIT, ByzantineStrategy::Silent).at(0).request(H, Write(5))
}

/// A link in one direction with this delay.
fn delayed(plan: Plan, from: ProcessId, to: ProcessId, millis: u64) -> Plan {
    let network = Network { delay: DelayDistribution::Constant { micros: ms(millis) }, ..plan.network };
    plan.link(LinkOverride { from, to, both: false, network: Some(network) })
}

/// E writes 5 and reads it. D answers faster than all others, and lies.
fn wrong_answer(plan: Plan) -> Plan {
    let plan = delayed(plan, D, E, 2).at(0).request(E, Write(5));
    lies_in(plan, 70, D, &[], REPLY, ANOTHER_VALUE).at(ms(80)).request(E, Read)
}

/// B does not hear of E's request, and C and B hear of D late. Then A keeps F's request to itself, and hides what it
/// has prepared.
fn alone(plan: Plan) -> Plan {
    let plan = delayed(delayed(plan.processes(6).set("clients", 2), D, B, 2_000), D, C, 2_000);
    let plan = lies_in(plan, 0, A, &[B], PRE_PREPARE, ByzantineStrategy::Silent).at(0).request(E, Write(5));
    let plan = lies_in(plan, 100, A, &[], PRE_PREPARE, ByzantineStrategy::Silent);
    lies_in(plan, 100, A, &[], VIEW_CHANGE, NOTHING).at(ms(110)).request(F, Write(6))
}

/// A says COMMIT only to D, and nothing to B. So D alone executes E's request. Then A crashes, and F has a request.
fn committed_at_one(plan: Plan) -> Plan {
    let plan = lies(plan.processes(6).set("clients", 2), A, &[B], ByzantineStrategy::Silent);
    let plan = lies_in(plan, 0, A, &[C], COMMIT, ByzantineStrategy::Silent).at(0).request(E, Write(5));
    plan.at(ms(100)).crash(A).at(ms(110)).request(F, Write(6))
}
