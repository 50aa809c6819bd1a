//! The runs that come with Chandra and Toueg's consensus.

use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const DECIDED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everybody decides"] };
const SPLIT: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "one-round",
            title: "Agreement in one round",
            headline: "Five processes hold five values, and A is the coordinator: how many must agree with it?",
            look: "Three of five, A included. A proposes 1 as soon as it knows what three hold, and decides when three have taken it. \
                   The others learn it one delay later.",
            ..plan(5).shows(4..33, DECIDED)
        },
        BuiltinScenario {
            id: "decided-unheard",
            title: "Decided, and nobody has heard of it",
            headline: "A has decided 1 and is gone, and nobody has heard of it. B is the next coordinator: what will it propose?",
            look: "1, although B began with 2. C has taken 1 in round 1 and says so. Whatever a majority has taken, any other majority \
                   has somebody who knows it.",
            ..decides_alone(plan(3)).shows(8..23, DECIDED)
        },
        BuiltinScenario {
            id: "slow-coordinator",
            title: "A coordinator that is only slow",
            headline: "A is up, but its proposal is late, and B and C believe that it has crashed: does that do harm?",
            look: "It costs a round. B proposes its own value, because only A has adopted a proposal, and B hasn't heard from A. \
                   All decide B's value, and A's proposal comes too late to count.",
            ..late_proposal(plan(3)).shows(4..40, DECIDED)
        },
        BuiltinScenario {
            id: "impatient",
            title: "Everybody is too impatient",
            headline: "All wait only 8 ms, and a message takes 10: every coordinator is suspected. Will there be a decision?",
            look: "Yes, later. Nothing is decided as long as everybody is suspected, and nothing wrong either. Since they wait 8 ms longer \
                   in each round, one coordinator has enough time at last.",
            ..plan(3).set("patience", 8).shows(6..80, DECIDED)
        },
        BuiltinScenario {
            id: "own-estimate",
            title: "A coordinator that proposes its own value",
            headline: "A has decided 1 with C's help, and is gone. B does not ask who holds what: what comes of it?",
            look: "B proposes 2, and C takes it: A has decided 1, B and C decide 2. With the rule on, B proposes what C has taken in \
                   round 1.",
            ..decides_alone(plan(3).variant("own-estimate")).shows(8..23, SPLIT)
        },
        BuiltinScenario {
            id: "half",
            title: "One of three is enough",
            headline: "A decides alone, and crashes. B asks nobody else either: what does it decide?",
            look: "2. Two halves need not have anybody in common, so B cannot know of A's decision. With the rule on, A would have \
                   needed one of the others.",
            ..alone(plan(3).variant("half")).shows(1..15, SPLIT)
        },
        BuiltinScenario {
            id: "no-suspicion",
            title: "Nobody suspects the coordinator",
            headline: "A has crashed, and B and C wait for its proposal: for how long?",
            look: "For ever. A process that may not suspect anybody cannot go on without A. With the rule on, B is the next \
                   coordinator after 60 ms.",
            ..plan(3)
                .variant("no-suspicion")
                .at(ms(5))
                .crash(A)
                .shows(1..4, ExpectedOutcome::Violates("everybody decides"))
        },
    ]
}

fn plan(processes: u16) -> Plan {
    Plan::new(&CARD).processes(processes)
}

/// A's proposal to B is late. A decides with C and crashes, and word of its decision is late too.
fn decides_alone(plan: Plan) -> Plan {
    late(late(plan, 12, &[(B, 0)]).at(ms(31)).crash(A), 31, &[(B, 1), (C, 1)])
}

/// A needs nobody, and crashes at once. What it has sent is late.
fn alone(plan: Plan) -> Plan {
    late(plan.at(ms(1)).crash(A), 1, &[(B, 0), (B, 1), (C, 0), (C, 1)])
}

/// Both proposals are late.
fn late_proposal(plan: Plan) -> Plan {
    late(plan, 12, &[(B, 0), (C, 0)])
}

/// Delays messages of A for longer than the others wait: to whom, and which of them.
fn late(plan: Plan, time: u64, messages: &[(ProcessId, u32)]) -> Plan {
    messages.iter().fold(plan, |plan, &(to, nth)| plan.at(ms(time)).delay(nth_message(A, to, nth), ms(100)))
}
