//! The runs that come with the φ-accrual failure detector.

use super::card::CARD;
use crate::sim::prelude::*;

const NOTICED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["strong completeness", "eventual accuracy"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "crash",
            title: "Three levels of suspicion",
            headline: "C's heartbeats stop: when will A be sure that C has crashed?",
            look: "Never quite. φ says how unlikely the silence is: at 1 it is one in ten, at 3 one in a thousand. At 8 A takes C \
                   for crashed. An application could stop sending C new work at 1, and replace it only at 8.",
            ..Plan::new(&CARD).at(ms(520)).crash(C).shows(58..66, NOTICED)
        },
        BuiltinScenario {
            id: "unsteady-link",
            title: "Heartbeats on an unsteady link",
            headline: "Heartbeats come between 60 and 140 ms after one another: does A take B for crashed now and then?",
            look: "No. The intervals vary, and so A waits longer before it worries. With a fixed timeout one would have to know \
                   beforehand how unsteady the link is.",
            ..unsteady(Plan::new(&CARD).processes(2)).shows(13..60, NOTICED)
        },
        BuiltinScenario {
            id: "long-pause",
            title: "A pause that looks like a crash",
            headline: "B stops for 400 ms and goes on: what do the others make of it?",
            look: "They take it for crashed, and trust it again at its next heartbeat. The pause is not kept as an interval, so that it \
                   does not make them too patient.",
            ..pause(Plan::new(&CARD)).shows(46..90, NOTICED)
        },
        BuiltinScenario {
            id: "include-outage",
            title: "A crash after a long pause",
            headline: "B had paused for 2 seconds, and some time later it crashes: how soon is that noticed?",
            look: "Late. The 2 seconds are among the last intervals, so a long silence seems normal. With the rule on, they are left out.",
            ..outage(Plan::new(&CARD).processes(2).variant("include-outage"))
                .shows(84..104, ExpectedOutcome::Violates("strong completeness"))
        },
        BuiltinScenario {
            id: "mean-only",
            title: "Only the mean counts",
            headline: "Half of all heartbeats come later than the mean: what does that lead to?",
            look: "A takes B for crashed at every second heartbeat. With the rule on, A knows how much the intervals vary.",
            ..unsteady(Plan::new(&CARD).processes(2).variant("mean-only"))
                .shows(13..121, ExpectedOutcome::Violates("eventual accuracy"))
        },
    ]
}

/// Messages take between 10 and 50 ms.
fn unsteady(plan: Plan) -> Plan {
    let delay = DelayDistribution::Uniform { min: ms(10), max: ms(50) };
    let network = Network { delay, ..plan.network };
    plan.network(network)
}

fn pause(plan: Plan) -> Plan {
    plan.at(ms(405)).pause(B).at(ms(805)).resume(B)
}

fn outage(plan: Plan) -> Plan {
    plan.at(ms(405)).pause(B).at(ms(2_405)).resume(B).at(ms(2_750)).crash(B)
}
