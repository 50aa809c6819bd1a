//! The runs that come with SWIM.

use super::card::CARD;
use crate::sim::prelude::*;

const COMPLETE: &str = "strong completeness";
const TRUST: &str = "suspicions end";
const BOTH: ExpectedOutcome = ExpectedOutcome::Holds { reached: &[COMPLETE, TRUST] };
const ACCURACY: &str = "accuracy";

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "crash",
            title: "A member crashes",
            headline: "B crashes, and only one member pings it next: how do the others learn of it?",
            look: "Whoever pings B gets no answer and asks two helpers, who get none either. Then B is suspected. That news \
                   travels on the pings and answers of the next periods, and when nobody has refuted it, B is removed.",
            ..Plan::new(&CARD).at(ms(90)).crash(B).shows(23..125, BOTH)
        },
        BuiltinScenario {
            id: "broken-link",
            title: "One broken link",
            headline: "The link between A and C is cut, and both are up: will they suspect each other?",
            look: "No. When one of them gets no answer from the other, it asks helpers, whose links are whole. The answer \
                   comes by way of them within the same period.",
            ..Plan::new(&CARD).at(0).cut(A, C).shows(10..60, BOTH)
        },
        BuiltinScenario {
            id: "short-pause",
            title: "A member pauses",
            headline: "D stands still for 250 ms, and is suspected meanwhile: will it be removed?",
            look: "No. When D goes on, it hears of the suspicion, because each ping to a suspected member says so. It answers \
                   with a greater incarnation number, and that news overrides the older one everywhere.",
            ..pause(Plan::new(&CARD), 350).shows(47..110, BOTH)
        },
        BuiltinScenario {
            id: "long-pause",
            title: "A long pause",
            headline: "D stands still for longer than a suspicion lasts: what does it find when it goes on?",
            look: "That it has been removed. Nobody could tell it from a crashed member. The paper lets it come back only \
                   under a new name; a longer suspicion would have saved it, but members that have crashed would \
                   be removed later too.",
            ..pause(Plan::new(&CARD), 900).shows(88..175, ExpectedOutcome::Unpromised(ACCURACY))
        },
        BuiltinScenario {
            id: "no-suspicion",
            title: "Removing without suspicion",
            headline: "D stands still for 250 ms: how long does the group wait for it?",
            look: "One period. D is removed as soon as one ping and its helpers have got no answer. With the rule on, it \
                   would have had four more periods to refute that.",
            ..pause(Plan::new(&CARD).variant("no-suspicion"), 350).shows(35..80, ExpectedOutcome::Violates(ACCURACY))
        },
        BuiltinScenario {
            id: "same-incarnation",
            title: "Refuting with the old number",
            headline: "D says that it is alive, with the incarnation number under which it is suspected: who believes it?",
            look: "Nobody. Of two statements with one number the suspicion counts, because it could be the newer one. So D \
                   is removed while it answers every ping.",
            ..pause(Plan::new(&CARD).variant("same-incarnation"), 350)
                .shows(92..130, ExpectedOutcome::Violates(ACCURACY))
        },
    ]
}

/// D does nothing from 100 ms on, until this time in milliseconds.
fn pause(plan: Plan, until: u64) -> Plan {
    plan.at(ms(100)).pause(D).at(ms(until)).resume(D)
}
