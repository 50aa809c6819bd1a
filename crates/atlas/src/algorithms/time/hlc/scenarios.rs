//! The runs that come with the hybrid logical clock.

use super::card::CARD;
use crate::algorithms::script::with_fault;
use crate::algorithms::time::clock_client::{A, B, C, local_event, send};
use crate::sim::prelude::*;

const MS: i64 = MILLISECOND as i64;

const CLOSE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &[] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "loop",
            title: "A hybrid clock that hears of a later time",
            headline: "A's clock is 10 ms ahead of the others', and its message goes round among B, C and D: how far will l \
                       run away from their clocks?",
            look: "It does not: l stays at 10 ms, and c counts the events. Lamport's rule would add one to the time at \
                   each hop instead. When the clock of D shows 11 ms, physical time has caught up: l follows it again, \
                   and c is 0.",
            ..round(Plan::new(&CARD)).shows(5..14, CLOSE)
        },
        BuiltinScenario {
            id: "by-hand",
            title: "Try it: hybrid clocks",
            headline: "A's clock is 15 ms ahead, C's drifts: can you bring l further away from a clock than the clocks are \
                       from one another?",
            look: "Select a process; “send to …” and “local event” are among its verbs. A lane is marked while l is ahead \
                   of its clock, and c shows how many events share one l. Step a clock by more than 20 ms to see the \
                   guard at work.",
            ..send(skewed().clock(C, -MS, 20_000), 0, A, B).shows(1..3, CLOSE)
        },
        BuiltinScenario {
            id: "crash",
            title: "A hybrid clock after a crash",
            headline: "B crashes, and its clock is 8 ms behind when it recovers: will its next stamp be smaller than its \
                       last?",
            look: "l and c are on disk, so B goes on from them: l stays where it was, and c counts until the clock has \
                   caught up. Causality needs nothing of the physical clocks.",
            ..set_back().shows(5..11, CLOSE)
        },
        BuiltinScenario {
            id: "wild-clock",
            title: "A clock half a second ahead",
            headline: "C's clock is half a second ahead, and nobody can be more than 20 ms ahead: what does B do with C's \
                       message?",
            look: "B drops it: no correct clock can show that time yet. So l stays close to physical time at A and B, and \
                   C alone is wrong. Turn on “accept-any” to see what one message would do.",
            ..wild(Plan::new(&CARD)).shows(1..6, CLOSE)
        },
        BuiltinScenario {
            id: "pt-only",
            title: "Ordering events by clock time",
            headline: "A sends at 15 ms by its own clock; B's shows 10 ms when the message is there: which was first?",
            look: "By their stamps the receipt came before the sending. Clocks that differ by more than a message takes \
                   cannot order events by themselves. With the rule on, B has l = 15 ms and c = 1.",
            ..send(skewed().variant("pt-only"), 0, A, B).shows(1..3, ExpectedOutcome::Violates("causality"))
        },
        BuiltinScenario {
            id: "no-reset",
            title: "The counter beside the time",
            headline: "A has an event every 5 ms, each at another time: what is there to count?",
            look: "Nothing: physical time tells the events apart by itself, and c should be 0. Here it grows with the \
                   length of the run, and no fixed number of bits is enough for it.",
            ..send(
                (0..4).fold(Plan::new(&CARD).variant("no-reset"), |plan, i| local_event(plan, 5 * i + 1, A)),
                22,
                A,
                B,
            )
            .shows(5..7, ExpectedOutcome::Violates("bounded counter"))
        },
        BuiltinScenario {
            id: "accept-any",
            title: "Believing a wrong clock",
            headline: "C's clock is half a second ahead, and its message reaches B: which time will B and A show then?",
            look: "B takes C's time over and hands it on to A. l is now half a second ahead of every correct clock, and \
                   stays there until they have caught up. With the rule on, B drops the message.",
            ..wild(Plan::new(&CARD).variant("accept-any")).shows(1..6, ExpectedOutcome::Violates("close to the clock"))
        },
    ]
}

fn skewed() -> Plan {
    Plan::new(&CARD).clock(A, 15 * MS, 0)
}

/// After the paper's example: one process is 10 ahead, and a message goes round among the others. It takes 1 ms, and
/// each hands it on 1 ms after it has received it.
fn round(plan: Plan) -> Plan {
    let quick = Network { delay: DelayDistribution::Constant { micros: MILLISECOND }, ..plan.network };
    let plan = plan.processes(4).network(quick).clock(A, 10 * MS, 0);
    let hops = [(A, B), (B, C), (C, D), (D, B), (B, C), (C, D)];
    (0..).zip(hops).fold(plan, |plan, (hop, (from, to))| send(plan, 2 * hop, from, to))
}

fn set_back() -> Plan {
    let plan = send(local_event(local_event(Plan::new(&CARD), 5, B), 10, B), 12, B, C);
    let plan = with_fault(plan, 14, Fault::Crash { process: B });
    let plan = with_fault(plan, 16, Fault::StepClock { process: B, micros: -8 * MS });
    let plan = with_fault(plan, 18, Fault::Recover { process: B });
    local_event(send(plan, 19, B, A), 30, B)
}

fn wild(plan: Plan) -> Plan {
    send(send(plan.clock(C, 500 * MS, 0), 0, C, B), 12, B, A)
}
