//! The runs that come with Lamport's clock.

use super::card::CARD;
use crate::algorithms::script::with_fault;
use crate::algorithms::time::clock_client::{A, B, C, local_event, send, six_events};
use crate::sim::prelude::*;

const ORDERED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &[] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "six-eight-ten",
            title: "Three logical clocks at different speeds",
            headline: "C sent its message at 60, and B's own count says 56: which time will B write on the receipt?",
            look: "Three clocks run at different rates, and every 10 ms each has an event. The messages from A to B \
                   and from B to C come late enough to change nothing. The one from C arrives before it was sent, so to \
                   say: B goes to 61, and its answer, sent at 69, moves A from 54 to 70.",
            ..six_eight_ten().shows(18..31, ORDERED)
        },
        BuiltinScenario {
            id: "by-hand",
            title: "Try it: Lamport clocks",
            headline: "Choose a process and tell it to send: can you make a stamp go down along an arrow?",
            look: "Select a process; “send to …” and “local event” are among its verbs, and the messages can be held, \
                   delayed and delivered in any order. Every lane carries its clock. Whatever you try, the number at \
                   the head of an arrow is greater than the one at its tail.",
            ..send(local_event(Plan::new(&CARD), 0, A), 0, A, B).shows(2..4, ORDERED)
        },
        BuiltinScenario {
            id: "six-events",
            title: "Comparing two Lamport timestamps",
            headline: "C's first event has stamp 1, and A's second has 2: did the one influence the other?",
            look: "No chain of messages leads from C's first event to anything at A or B, nor back: they are concurrent, \
                   and still their stamps are ordered. From e → f follows C(e) < C(f), but not the other way round. The \
                   vector clock, on the same six events, tells the two cases apart.",
            ..six_events(Plan::new(&CARD)).shows(3..7, ORDERED)
        },
        BuiltinScenario {
            id: "phone-call",
            title: "A phone call between two events",
            headline: "A does its sixth thing, and tells C by telephone to do its first: whose stamp is smaller?",
            look: "A's event 6 was the reason for C's event 1, but the telephone is outside the system, and no stamp \
                   went with the call: C writes 1. A logical clock orders what passes through it, nothing else. That is \
                   what physical clocks are for.",
            ..send(local_event((0..6).fold(Plan::new(&CARD), |plan, i| local_event(plan, 10 * i, A)), 70, C), 80, C, B)
                .shows(7..10, ORDERED)
        },
        BuiltinScenario {
            id: "crash",
            title: "A logical clock after a crash",
            headline: "B crashes after stamp 4 and comes back: where does its clock go on?",
            look: "The clock is on disk before anybody learns of a stamp, so B goes on from 4. While it is down a \
                   message to it is lost, and orders nothing. Turn on “volatile-clock” to see the stamps given again.",
            ..with_crash(Plan::new(&CARD)).shows(5..12, ORDERED)
        },
        BuiltinScenario {
            id: "no-max",
            title: "A receipt that ignores the timestamp",
            headline: "A's third event is a sending, and B has done nothing yet: which stamp will the receipt have?",
            look: "The message carries 3, and B writes 1 on its receipt, as if it had come before it was sent. With the \
                   rule on, B writes 4.",
            ..ahead(Plan::new(&CARD).variant("no-max")).shows(3..5, ExpectedOutcome::Violates("clock condition"))
        },
        BuiltinScenario {
            id: "no-plus-one",
            title: "A receipt that copies the timestamp",
            headline: "B takes over the 3 of the message: which of the two events was first?",
            look: "Sending and receipt both have stamp 3, so nothing says that one led to the other. With the rule on, \
                   the receipt has 4.",
            ..ahead(Plan::new(&CARD).variant("no-plus-one")).shows(3..5, ExpectedOutcome::Violates("clock condition"))
        },
        BuiltinScenario {
            id: "volatile-clock",
            title: "A logical clock kept in memory",
            headline: "B crashes and begins at 0 again: what becomes of the stamps that it has given?",
            look: "B's first event after its recovery has stamp 1, as its first event of all. Two events with the same \
                   stamp and the same process cannot be put in order any more. With the rule on, B goes on from 4.",
            ..with_crash(Plan::new(&CARD).variant("volatile-clock"))
                .shows(8..12, ExpectedOutcome::Violates("unique stamps"))
        },
    ]
}

/// Ten ticks of 10 ms; where a process sends or receives, that is its event.
fn six_eight_ten() -> Plan {
    let mut plan = Plan::new(&CARD).set("first-step", 6).set("step-growth", 2);
    for tick in 1..=10 {
        let ms = 10 * tick;
        plan = match tick {
            1 => send(plan, ms, A, B),
            9 => plan,
            _ => local_event(plan, ms, A),
        };
        plan = match tick {
            2 | 7 => plan,
            3 => send(plan, ms, B, C),
            8 => send(plan, ms, B, A),
            _ => local_event(plan, ms, B),
        };
        plan = match tick {
            4 => plan,
            6 => send(plan, ms, C, B),
            _ => local_event(plan, ms, C),
        };
    }
    plan
}

/// A is two events ahead when it sends to B.
fn ahead(plan: Plan) -> Plan {
    send(local_event(local_event(plan, 0, A), 2, A), 4, A, B)
}

/// B has stamps 1 to 4, crashes, misses a message, recovers and has two more events.
fn with_crash(plan: Plan) -> Plan {
    let plan = local_event(local_event(local_event(plan, 0, B), 2, B), 4, B);
    let plan = with_fault(send(send(plan, 6, B, C), 8, A, B), 12, Fault::Crash { process: B });
    local_event(local_event(with_fault(plan, 24, Fault::Recover { process: B }), 26, B), 28, B)
}
