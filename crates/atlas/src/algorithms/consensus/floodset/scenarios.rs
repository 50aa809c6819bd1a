//! The runs that come with FloodSet.

use super::card::CARD;
use crate::sim::prelude::*;

const DECIDES: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everybody decides"] };
const DISAGREE: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "nobody-crashes",
            title: "Two rounds without a crash",
            headline: "Everybody has told everybody its value: what is the second round for?",
            look: "Here for nothing: all have the same values already. But nobody can know that. Had somebody crashed in the first \
                   round, some would have heard from it and others not, and the second round makes up for that.",
            ..Plan::new(&CARD).shows(8..37, DECIDES)
        },
        BuiltinScenario {
            id: "half-heard",
            title: "A crash in the middle of a round",
            headline: "A tells only B its value, and crashes: who will decide it?",
            look: "All. B passes A's value on in the second round, in which nobody crashes. One round without a crash is enough, and \
                   with one crash at most, one of two rounds is like that.",
            ..half_heard(Plan::new(&CARD)).shows(5..31, DECIDES)
        },
        BuiltinScenario {
            id: "hidden-value",
            title: "A value that hides for two rounds",
            headline: "A tells only B, and crashes; then B tells only C, and crashes: when does D hear of A's value?",
            look: "In the third round, from C. A value can stay hidden for as many rounds as there are crashes. So for two crashes it \
                   takes three rounds, and no algorithm can do with fewer.",
            ..hidden_value(Plan::new(&CARD)).shows(6..38, DECIDES)
        },
        BuiltinScenario {
            id: "too-many-crashes",
            title: "One crash more than allowed",
            headline: "The algorithm is set to bear one crash, and there are two: will C and D agree?",
            look: "No. After two rounds C knows A's value and D does not. f is a promise about the world, and nobody can check it from \
                   inside.",
            ..hidden_value(Plan::new(&CARD)).set("failures", 1).shows(6..30, ExpectedOutcome::Unpromised("agreement"))
        },
        BuiltinScenario {
            id: "one-round-less",
            title: "Two rounds for two crashes",
            headline: "Two processes crash, and the others decide after two rounds: what do C and D decide?",
            look: "C decides 1, which it has just heard of, and D decides 2. With the rule on, there is a third round, in which C tells D.",
            ..hidden_value(Plan::new(&CARD).variant("one-round-less")).shows(6..30, DISAGREE)
        },
        BuiltinScenario {
            id: "stop-when-unchanged",
            title: "Nothing new, so it is done?",
            headline: "C and D have heard nothing new in the first round: may they decide?",
            look: "They decide 2. But B has heard of 1, and decides that. With the rule on, C and D stay, and hear of it in the next round.",
            ..half_heard(Plan::new(&CARD).set("inputs", 1).variant("stop-when-unchanged")).shows(5..23, DISAGREE)
        },
    ]
}

/// A's first message leaves, and no other.
fn half_heard(plan: Plan) -> Plan {
    plan.at(ms(1)).fault(Fault::CrashAfterSends { process: A, sends: 1, kind: None })
}

/// B's second round reaches C and nobody after it: its first three messages are those of the first round, the fourth
/// goes to A.
fn hidden_value(plan: Plan) -> Plan {
    let plan = half_heard(plan.set("failures", 2));
    plan.at(ms(2)).fault(Fault::CrashAfterSends { process: B, sends: 5, kind: None })
}
