//! The runs that come with the Berkeley algorithm.

use super::MASTER;
use super::card::CARD;
use crate::sim::prelude::*;

const MS: i64 = MILLISECOND as i64;
const MINUTE: i64 = 60 * SECOND as i64;

const ADJUSTED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every clock is adjusted"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "three-clocks",
            title: "Averaging three clocks",
            headline: "A's clock shows 3:00, B's is 25 minutes ahead of it and C's 10 behind: what will A tell them?",
            look: "The mean is 5 minutes ahead of A. So A itself goes forward by 5, B back by 20 and C forward by 15: all \
                   three show 3:05, plus the 30 ms that the round has taken. Nobody knows whether that is the time.",
            ..poll(by_hand().set("tolerance", 2_400_000).clock(B, 25 * MINUTE, 0).clock(C, -10 * MINUTE, 0))
                .shows(4..8, ADJUSTED)
        },
        BuiltinScenario {
            id: "by-hand",
            title: "Try it: the Berkeley algorithm",
            headline: "Four clocks, some milliseconds apart: delay an answer, and see how much worse the round becomes.",
            look: "Select A; “poll the clocks” is among its verbs, and any clock can be stepped. An answer that was slow \
                   in one direction only is read wrongly, by at most half of its round trip; the error that A notes beside \
                   each estimate says how far that can go.",
            ..poll(by_hand().processes(4).clock(B, 12 * MS, 0).clock(C, -30 * MS, 0).clock(D, 6 * MS, 0))
                .shows(3..4, ExpectedOutcome::Holds { reached: &[] })
        },
        BuiltinScenario {
            id: "wild-clock",
            title: "One clock an hour ahead",
            headline: "D is an hour ahead of the other three: where will their mean be?",
            look: "Three clocks agree within γ, and D with none of them, so D does not enter the mean. It is adjusted all \
                   the same, by minus one hour and a little.",
            ..poll(wild(by_hand())).shows(6..11, ADJUSTED)
        },
        BuiltinScenario {
            id: "drift",
            title: "Clocks that drift",
            headline: "B gains a hundredth and C loses as much: how far apart are they between two rounds?",
            look: "Every half second they are 10 ms apart and are brought together again. A's own clock is in between, and \
                   is hardly changed at all.",
            ..Plan::new(&CARD)
                .set("drift-bound", 10_000)
                .clock(B, 0, 10_000)
                .clock(C, 0, -10_000)
                .shows(4..40, ADJUSTED)
        },
        BuiltinScenario {
            id: "slave-crash",
            title: "A clock that does not answer",
            headline: "C crashes before it can answer: how long does A wait, and for what?",
            look: "For its patience, 100 ms, and then it goes on with those that have answered. A's estimates do not grow \
                   old meanwhile, because they are differences.",
            ..crash(poll(by_hand().clock(B, 40 * MS, 0)), 5, C).shows(4..8, ADJUSTED)
        },
        BuiltinScenario {
            id: "master-crash",
            title: "The master crashes",
            headline: "A crashes when the answers are on their way: who brings the clocks together now?",
            look: "Nobody: the answers arrive at a crashed process, and the clocks stay as they were. The original elects \
                   another master.",
            ..crash(poll(by_hand().clock(B, 40 * MS, 0)), 15, MASTER)
                .shows(3..7, ExpectedOutcome::Blocks("every clock is adjusted"))
        },
        BuiltinScenario {
            id: "send-absolute",
            title: "Sending the time itself",
            headline: "A tells B and C what time it is: how old is that news when it arrives?",
            look: "10 ms: B and C are behind A by the time that the message took, and they were read to ± 9 ms. A \
                   difference, as the rule has it, does not grow old.",
            ..poll(apart().variant("send-absolute")).shows(5..8, ExpectedOutcome::Violates("precision"))
        },
        BuiltinScenario {
            id: "no-rtt",
            title: "Ignoring how long an answer took",
            headline: "A reads the other clocks from answers that took 10 ms: will all three agree after the round?",
            look: "10 ms further than it is, and so is C: after the round both are 10 ms ahead of A. With the rule on, A \
                   adds half of the round trip.",
            ..poll(apart().variant("no-rtt")).shows(5..8, ExpectedOutcome::Violates("precision"))
        },
        BuiltinScenario {
            id: "mean-of-all",
            title: "The plain mean of four clocks",
            headline: "D is an hour ahead of the other three: where will the mean of all four be?",
            look: "A quarter of an hour ahead of three clocks that agreed. They agree again after the round, but one wild \
                   clock has moved them all. With the rule on, D does not count.",
            ..poll(wild(by_hand()).variant("mean-of-all"))
                .shows(6..11, ExpectedOutcome::Violates("outliers do not count"))
        },
    ]
}

fn by_hand() -> Plan {
    Plan::new(&CARD).set("period", 0)
}

fn apart() -> Plan {
    by_hand().clock(B, 40 * MS, 0).clock(C, -25 * MS, 0)
}

fn wild(plan: Plan) -> Plan {
    plan.processes(4).clock(B, 30 * MS, 0).clock(C, -30 * MS, 0).clock(D, 60 * MINUTE, 0)
}

fn poll(plan: Plan) -> Plan {
    plan.then(When::At(Time::ZERO), Action::Request { process: MASTER, offer: 0, argument: 0 })
}

fn crash(plan: Plan, ms: u64, process: ProcessId) -> Plan {
    plan.then(When::At(Time(ms * MILLISECOND)), Action::Fault(Fault::Crash { process }))
}
