//! The runs that come with merged counters and registers.

use super::Request::{Assign, Decrement, Increment};
use super::card::CARD;
use crate::sim::prelude::*;

const AGREE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["replicas agree"] };
const MISCOUNT: ExpectedOutcome = ExpectedOutcome::Violates("every update counts once");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "two-halves",
            title: "Counting in two halves",
            headline: "A is cut off, and both sides go on counting: what is left when the network is whole again?",
            look: "Every increment. Each replica counts in an entry of its own, so the two sides never change the same \
                   number, and the greater of two entries is always the newer one.",
            ..two_halves().shows(8..32, AGREE)
        },
        BuiltinScenario {
            id: "late-and-twice",
            title: "A state that comes late and twice",
            headline: "A's first state reaches B after a newer one, and then a second time: will B count anything again?",
            look: "No. The old state has no entry that is greater than B's, so merging it changes nothing, however often it \
                   arrives. That is why no replica has to ask for an answer.",
            ..late_and_twice().shows(8..34, AGREE)
        },
        BuiltinScenario {
            id: "up-and-down",
            title: "A counter that goes down",
            headline: "A counts one up and, when B has heard of that, one down: how does B learn that the number fell?",
            look: "By another number that grew. The decrement stands in M, and the value is ΣP − ΣM, so every entry only \
                   goes up although the value goes both ways.",
            ..up_and_down(Plan::new(&CARD)).shows(9..30, AGREE)
        },
        BuiltinScenario {
            id: "two-writers",
            title: "Two concurrent assignments",
            headline: "A assigns 3 and C assigns 1, one millisecond later: what does B make of the two?",
            look: "The register with the greater timestamp stays: (3, C) is greater than (2, A). B decides alone and decides \
                   like all others, because everybody compares the same two timestamps.",
            ..register(Plan::new(&CARD))
                .at(ms(2))
                .request(A, Assign(3))
                .at(ms(3))
                .request(C, Assign(1))
                .shows(6..18, AGREE)
        },
        BuiltinScenario {
            id: "fast-clock",
            title: "Last writer and fast clock",
            headline: "A's clock is 300 ms ahead. A assigns 1; then C, which has not heard of it, assigns 2: which value \
                       remains?",
            look: "1, although 2 was assigned later. The last writer is the one with the greatest timestamp, and timestamps \
                   are made by clocks. C's assignment is lost without a word to anybody.",
            ..fast_clock(Plan::new(&CARD)).at(ms(30)).request(C, Assign(2)).shows(4..18, AGREE)
        },
        BuiltinScenario {
            id: "known-value",
            title: "Replacing a value from the future",
            headline: "A's clock is 300 ms ahead. B reads A's 1 and assigns 2: will the 2 stay?",
            look: "Yes. B knows the timestamp that it replaces, and makes a greater one whatever its own clock shows. So an \
                   assignment never loses against one that its writer knew.",
            ..known_value(Plan::new(&CARD)).shows(7..22, AGREE)
        },
        BuiltinScenario {
            id: "back-from-disk",
            title: "A counter after a crash",
            headline: "A has counted to 2 and crashes: from where does it go on when it is back?",
            look: "From 2. Its entry is on its disk, written before anybody hears of it. If A began again at 0, its next two \
                   increments would vanish in every merge.",
            ..back_from_disk().shows(5..30, AGREE)
        },
        BuiltinScenario {
            id: "sum-merge",
            title: "Merging by adding up",
            headline: "A has counted to 1, and B sends it A's own entry back: what will A read?",
            look: "2, and more with every state that arrives, because each of them brings the same increment again. With the \
                   rule on, the greater entry is taken, and 1 stays 1.",
            ..Plan::new(&CARD).variant("sum-merge").at(ms(5)).request(A, Increment).shows(10..20, MISCOUNT)
        },
        BuiltinScenario {
            id: "one-entry",
            title: "One entry for all replicas",
            headline: "A and B each count to 1, in the same entry: what is the greater of 1 and 1?",
            look: "1, so one increment is lost. With the rule on, they stand in two entries and make 2.",
            ..Plan::new(&CARD)
                .variant("one-entry")
                .at(ms(5))
                .request(A, Increment)
                .at(ms(10))
                .request(B, Increment)
                .shows(4..14, MISCOUNT)
        },
        BuiltinScenario {
            id: "one-vector",
            title: "Taking one off an entry",
            headline: "A's entry is 1, and B knows that. Then A takes one off it: what does merge make of 1 and 0?",
            look: "1, the greater of the two, and the decrement is lost. With the rule on, it is counted up in M.",
            ..up_and_down(Plan::new(&CARD).variant("one-vector")).shows(9..30, MISCOUNT)
        },
        BuiltinScenario {
            id: "no-tie-break",
            title: "Equal timestamps",
            headline: "A assigns 1 and B assigns 2 in the same millisecond: which of the two is the last writer?",
            look: "For each replica the one that it heard of first, and so they differ for ever. With the rule on, the name \
                   decides between equal times, and everywhere in the same way.",
            ..register(Plan::new(&CARD).variant("no-tie-break"))
                .at(ms(5))
                .request(A, Assign(1))
                .at(ms(5))
                .request(B, Assign(2))
                .shows(4..14, ExpectedOutcome::Violates("same updates, same state"))
        },
        BuiltinScenario {
            id: "clock-only",
            title: "Timestamps by the clock alone",
            headline: "B reads A's 1 and assigns 2, and B's clock is 300 ms behind A's: what will A read?",
            look: "1. B's timestamp is smaller than the one that it replaces, so A takes the 2 for old, and the 1 comes back \
                   to B. With the rule on, B's timestamp is greater whatever its clock shows.",
            ..known_value(Plan::new(&CARD).variant("clock-only"))
                .shows(7..22, ExpectedOutcome::Violates("what was replaced stays replaced"))
        },
    ]
}

fn two_halves() -> Plan {
    let plan = Plan::new(&CARD).at(ms(2)).partition(&[&[A], &[B, C]]);
    let plan = plan.at(ms(5)).request(A, Increment).at(ms(10)).request(B, Increment);
    let plan = plan.at(ms(15)).request(A, Increment).at(ms(60)).request(C, Increment);
    plan.at(ms(100)).heal_all()
}

/// A's first state is delayed on its way to B, and doubled.
fn late_and_twice() -> Plan {
    let first = MessageId { from: A, to: B, nth: 0, copy: 0 };
    let plan = Plan::new(&CARD);
    let unordered = Network { fifo: false, ..plan.network };
    let plan = plan.network(unordered).at(ms(5)).request(A, Increment);
    let plan = plan.at(ms(42)).delay(first, ms(90)).at(ms(60)).request(A, Increment);
    plan.at(ms(135)).fault(Fault::Duplicate { message: first })
}

fn up_and_down(plan: Plan) -> Plan {
    let plan = plan.set("object", 1).at(ms(5)).request(A, Increment).at(ms(10)).request(C, Increment);
    plan.at(ms(60)).request(A, Decrement)
}

fn register(plan: Plan) -> Plan {
    plan.set("object", 2)
}

fn fast_clock(plan: Plan) -> Plan {
    register(plan).clock(A, ms(300) as i64, 0).at(ms(10)).request(A, Assign(1))
}

/// B assigns when A's value has reached it.
fn known_value(plan: Plan) -> Plan {
    fast_clock(plan).at(ms(60)).request(B, Assign(2))
}

fn back_from_disk() -> Plan {
    let plan = Plan::new(&CARD).at(ms(5)).request(A, Increment).at(ms(10)).request(A, Increment);
    let plan = plan.at(ms(60)).crash(A).at(ms(90)).recover(A);
    plan.at(ms(100)).request(A, Increment)
}
