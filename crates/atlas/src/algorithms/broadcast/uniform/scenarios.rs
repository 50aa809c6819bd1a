//! The runs that come with uniform reliable broadcast.

use super::card::CARD;
use crate::algorithms::script::{at, with_fault};
use crate::sim::prelude::*;

const AGREED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["uniform agreement", "validity"] };
const SPLIT: ExpectedOutcome = ExpectedOutcome::Violates("uniform agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "majority",
            title: "When may B deliver?",
            headline: "A broadcasts to four others, and its message reaches B: when may B deliver it?",
            look: "B knows that two of five have the message, A and itself, and both might crash now. Only when a third \
                   has passed it on is it certain that a correct process has it. Count those who have it: two message \
                   delays instead of one is the price of uniformity.",
            ..broadcast(Plan::new(&CARD), 0, A, 7).shows(3..22, AGREED)
        },
        BuiltinScenario {
            id: "three",
            title: "Uniform broadcast among three",
            headline: "A broadcasts to two others, and its message reaches B: from how many more must B hear?",
            look: "A's copy shows that A has it, and B has it too; two of three are a majority. The sender itself has to \
                   wait for one of the others, so it delivers last.",
            ..broadcast(Plan::new(&CARD).processes(3), 0, A, 7).shows(2..8, AGREED)
        },
        BuiltinScenario {
            id: "minority-crashes",
            title: "Two of five crash",
            headline: "A reached only B and is gone, and C is gone as well: who delivers?",
            look: "B passes the message on, and with that the three that are left are the majority they need. Nobody \
                   waits for a particular process, so it does not matter which two have crashed.",
            ..{
                let plan = with_fault(Plan::new(&CARD), 0, Fault::Crash { process: C });
                broadcast(with_fault(plan, 5, crash_after(1)), 5, A, 7)
            }
            .shows(4..18, AGREED)
        },
        BuiltinScenario {
            id: "majority-crashes",
            title: "Three of five crash",
            headline: "A broadcasts with only B left to hear it: what can the two be sure of?",
            look: "Each knows that two have the message, and for all they know the other three are only slow. Nothing \
                   wrong is delivered, because nothing is: with no majority up, waiting is all that is left.",
            ..{
                let crash = |plan, process| with_fault(plan, 0, Fault::Crash { process: ProcessId(process) });
                broadcast(crash(crash(crash(Plan::new(&CARD), 2), 3), 4), 5, A, 7)
            }
            .shows(5..13, ExpectedOutcome::Blocks("validity"))
        },
        BuiltinScenario {
            id: "all-ack",
            title: "Waiting for all, and one has crashed",
            headline: "C has crashed, and everybody waits for C: until when?",
            look: "In this mode all processes have to have the message, except those that the failure detector reports. \
                   The copies of the others are there after two delays; the delivery waits for the detector. More than \
                   half may crash here, but the timeouts have to be right.",
            ..{
                let plan = Plan::new(&CARD).processes(4).set("mode", 1);
                broadcast(with_fault(plan, 12, Fault::Crash { process: C }), 15, A, 7)
            }
            .shows(32..110, AGREED)
        },
        BuiltinScenario {
            id: "wrong-suspicion",
            title: "All-ack with a detector that is wrong",
            headline: "A is cut off and takes all the others for dead: for whom does it wait before it delivers?",
            look: "For nobody. A delivers its own message alone and crashes, and no one else will ever hear of it. With a \
                   perfect detector that cannot happen; across a cut no detector is perfect.",
            ..{
                let plan = Plan::new(&CARD).processes(3).set("mode", 1);
                let plan = with_fault(plan, 5, Fault::Isolate { group: vec![A] });
                let plan = with_fault(broadcast(plan, 110, A, 7), 115, Fault::Crash { process: A });
                with_fault(plan, 120, Fault::HealAll)
            }
            .shows(30..150, ExpectedOutcome::Unpromised("uniform agreement"))
        },
        BuiltinScenario {
            id: "deliver-first",
            title: "Delivering at the first receipt",
            headline: "B delivers A's message the moment it arrives; then both are gone: who else has it?",
            look: "Nobody. What B passed on was lost with it, as anything may be that a crashed process has sent. B may \
                   have printed a receipt by then. Eager reliable broadcast does exactly this, and promises nothing \
                   better. With the rule on, B has not delivered when it crashes.",
            ..both_crash().variant("deliver-first").shows(3..9, SPLIT)
        },
        BuiltinScenario {
            id: "quorum-minus-one",
            title: "Delivering with two of five",
            headline: "Two of five processes have the message, and B delivers it: is that safe?",
            look: "Two may crash, and it may be just those two. Of any three at least one stays up and passes the message \
                   on. With the rule on, B waits for a third.",
            ..both_crash().variant("quorum-minus-one").shows(3..9, SPLIT)
        },
    ]
}

fn broadcast(plan: Plan, ms: u64, process: ProcessId, argument: u32) -> Plan {
    plan.then(at(ms), Action::Request { process, offer: 0, argument })
}

/// Crash of A after it has sent DATA `sends` times.
fn crash_after(sends: u32) -> Fault {
    Fault::CrashAfterSends { process: A, sends, kind: Some(0) }
}

/// A reaches only B, and B crashes before anything that it passes on arrives.
fn both_crash() -> Plan {
    let plan = broadcast(with_fault(Plan::new(&CARD), 0, crash_after(1)), 0, A, 7);
    let plan = with_fault(plan, 12, Fault::Crash { process: B });
    let lost = |plan, to| {
        with_fault(plan, 13, Fault::Drop { message: MessageId { from: B, to: ProcessId(to), nth: 0, copy: 0 } })
    };
    (2..5).fold(plan, lost)
}
