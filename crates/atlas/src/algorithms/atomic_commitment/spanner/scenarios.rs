//! The runs that come with Spanner's commit wait.

use super::Request::{ReadBoth, WriteBoth, WriteX, WriteY};
use super::card::CARD;
use super::{X, Y};
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every transaction ends"] };
const INVERTED: ExpectedOutcome = ExpectedOutcome::Violates("external consistency");
const MS: i64 = MILLISECOND as i64;

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "one-after-other",
            title: "Two shards whose clocks differ",
            headline: "C has written x, and then D writes y at a shard whose clock is 70 ms behind: whose timestamp is smaller?",
            look: "C's. The shard of x answered only when its timestamp was certainly past. D's shard then takes the latest time that it \
                   can be, which is never before the true one, although its clock is behind.",
            ..in_turn(Plan::new(&CARD)).shows(5..9, ENDS)
        },
        BuiltinScenario {
            id: "write-both",
            title: "A write at two shards",
            headline: "C writes x and y together: how long does it wait for the clocks?",
            look: "Hardly. To ask the other shard took 20 ms, longer than the clocks can be apart, so the timestamp is past when the answer \
                   comes. Where shards are far from each other, the wait costs nothing.",
            ..Plan::new(&CARD).at(ms(50)).request(C, WriteBoth(5)).shows(2..7, ENDS)
        },
        BuiltinScenario {
            id: "read-beside-a-write",
            title: "A read beside a write",
            headline: "C writes 5 to x and y, and D reads both in the middle of it: can D see 5 in one and 0 in the other?",
            look: "No. D takes a time and reads both as of then. The shards answer only when it is certain that nothing more will be \
                   written at that time.",
            ..both(Plan::new(&CARD)).shows(5..12, ENDS)
        },
        BuiltinScenario {
            id: "wrong-clock",
            title: "A clock that is wrong by more than ε",
            headline: "The clock of x's shard is 200 ms ahead, and all believe that it is right within 7: what comes of it?",
            look: "D's transaction gets a smaller timestamp than C's, which had ended before. All rules were kept. The promise is only as \
                   good as the bound on the clocks.",
            ..Plan::new(&CARD)
                .clock(X, 200 * MS, 0)
                .at(ms(100))
                .request(C, WriteX(5))
                .at(ms(160))
                .request(D, WriteY(6))
                .shows(5..9, ExpectedOutcome::Unpromised("external consistency"))
        },
        BuiltinScenario {
            id: "no-wait",
            title: "A commit without a wait",
            headline: "C hears at once that x is written, and D writes y after that: whose timestamp is smaller?",
            look: "D's. Its shard's clock is behind, and C's timestamp still lies in the future. With the rule on, C is told only when \
                   that time is past.",
            ..in_turn(Plan::new(&CARD).variant("no-wait")).shows(4..7, INVERTED)
        },
        BuiltinScenario {
            id: "earliest",
            title: "The earliest time as timestamp",
            headline: "Each transaction takes the earliest time that it can be: does the order hold?",
            look: "No. D's shard is behind and takes an earlier time still. With the rule on, each takes the latest time that it can be, \
                   which is never before the true one.",
            ..in_turn(Plan::new(&CARD).variant("earliest")).shows(5..9, INVERTED)
        },
        BuiltinScenario {
            id: "answer-at-once",
            title: "An answer beside a write",
            headline: "C writes x and y, and D reads both before y's shard knows when: what does D see?",
            look: "x = 5 and y = 0, although both were written at one time. With the rule on, y's shard waits with its answer until it knows \
                   that time.",
            ..Plan::new(&CARD)
                .variant("answer-at-once")
                .at(ms(50))
                .request(C, WriteBoth(5))
                .at(ms(72))
                .request(D, ReadBoth)
                .shows(4..12, ExpectedOutcome::Violates("the past stays as it is"))
        },
        BuiltinScenario {
            id: "no-promise",
            title: "A read where nobody writes",
            headline: "D reads x and y, and nobody writes: when does it get an answer?",
            look: "Never. The shards wait for a later write, to be sure that there is no earlier one. With the rule on, they promise not \
                   to give out such a time any more, and answer.",
            ..Plan::new(&CARD)
                .variant("no-promise")
                .at(ms(50))
                .request(D, ReadBoth)
                .shows(1..4, ExpectedOutcome::Violates("every transaction ends"))
        },
    ]
}

/// The clock of x's shard is 35 ms ahead, and that of y's shard as much behind. D begins when C's transaction has
/// ended.
fn in_turn(plan: Plan) -> Plan {
    let plan = plan.set("epsilon", 40).clock(X, 35 * MS, 0).clock(Y, -35 * MS, 0);
    let committed = EventPattern::first(EventPatternKind::Indicated(IndicationKind::Decide));
    plan.at(ms(100)).request(C, WriteX(5)).once(EventPattern { then: ms(1), ..committed }).request(D, WriteY(6))
}

fn both(plan: Plan) -> Plan {
    plan.at(ms(50)).request(C, WriteBoth(5)).at(ms(65)).request(D, ReadBoth)
}
