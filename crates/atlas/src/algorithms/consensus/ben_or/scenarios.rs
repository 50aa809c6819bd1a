//! The runs that come with Ben-Or's consensus.

use super::card::CARD;
use crate::sim::prelude::*;

const DECIDES: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everybody decides"] };
const DISAGREE: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "all-alike",
            title: "Everybody begins with 1",
            headline: "All four have the value 1: do they need a coin?",
            look: "No. Everybody sees 1 in more than half of the reports, everybody proposes it, and after two message delays all \
                   have decided.",
            ..Plan::new(&CARD).set("ones", 4).shows(4..49, DECIDES)
        },
        BuiltinScenario {
            id: "two-and-two",
            title: "Two against two",
            headline: "Two processes have 1 and two have 0: who will give way?",
            look: "Whoever the coins say. Nobody sees a majority, so nobody proposes, and all toss. Once three or four coins fall \
                   alike, there is a value that can be proposed.",
            ..Plan::new(&CARD).shows(4..70, DECIDES)
        },
        BuiltinScenario {
            id: "one-crashes",
            title: "One does not answer",
            headline: "D is down, and nobody can know whether it is only slow: for how many answers can A wait?",
            look: "For three, its own included. More could be too many, and fewer would not be safe. So the three who are left decide \
                   without D.",
            ..Plan::new(&CARD).set("ones", 3).at(ms(1)).crash(D).shows(5..36, DECIDES)
        },
        BuiltinScenario {
            id: "one-is-late",
            title: "One has heard less than the others",
            headline: "C has decided 1, and B has heard of only one proposal for it: what does B do?",
            look: "It takes over the 1. If one process can decide, so many have proposed 1 that everybody hears of at least one of them. So \
                   in the next round all have 1, and the last one decides too.",
            ..reordering(Plan::new(&CARD).set("ones", 3), 21).shows(18..38, DECIDES)
        },
        BuiltinScenario {
            id: "no-coin",
            title: "Nobody may toss a coin",
            headline: "A has 1, B and C have 0, and everybody keeps its value if there is no majority: when do they decide?",
            look: "Never. A's messages always overtake those between B and C, so that each hears of one 0 and one 1. Nobody has crashed \
                   and every message arrives. Whatever algorithm one takes that can bear a crash, some order of messages does this to it, unless it uses \
                   chance.",
            ..slow_pair(Plan::new(&CARD).set("coin", 0)).shows(3..60, ExpectedOutcome::Blocks("everybody decides"))
        },
        BuiltinScenario {
            id: "coin-helps",
            title: "The same delays, with a coin",
            headline: "A's messages overtake all others, as if somebody wanted to prevent a decision: does a coin help?",
            look: "Yes. Whoever arranges the messages cannot know how the coins will fall, and sooner or later all three fall alike.",
            ..slow_pair(Plan::new(&CARD)).shows(3..36, DECIDES)
        },
        BuiltinScenario {
            id: "no-adopt",
            title: "One proposal is not followed",
            headline: "B has decided 0, and the others have heard of only one proposal for it: what may they do?",
            look: "They toss coins, all three get 1, and decide that. With the rule on, they take over the 0, and then everybody has it.",
            ..reordering(Plan::new(&CARD).variant("no-adopt"), 1497).shows(46..65, DISAGREE)
        },
        BuiltinScenario {
            id: "half-of-heard",
            title: "Most of those that were heard",
            headline: "Two have 0 and two have 1, and each waits for three reports: can two values have most of them?",
            look: "Yes: one process hears 0, 0 and 1, and another 0, 1 and 1. So both values are proposed in one round. With the rule on, it \
                   takes three of four, and only one value can have those.",
            ..reordering(Plan::new(&CARD).variant("half-of-heard"), 1)
                .shows(4..20, ExpectedOutcome::Violates("one proposal a round"))
        },
        BuiltinScenario {
            id: "decide-at-one",
            title: "One proposal decides",
            headline: "C has heard of a single proposal, its own for 1, and decides: what do the others know?",
            look: "Nothing of it. They have tossed coins, have 0, and decide that. With the rule on, more must propose a value than can \
                   crash, so that nobody misses all of their proposals.",
            ..reordering(Plan::new(&CARD).variant("decide-at-one"), 1363).shows(45..62, DISAGREE)
        },
    ]
}

fn reordering(plan: Plan, seed: u64) -> Plan {
    plan.network(Network::preset("reordering").expect("the preset is listed")).seed(seed)
}

/// A has 1, B and C have 0, and messages between B and C are slower than all others.
fn slow_pair(plan: Plan) -> Plan {
    let network = Network { delay: DelayDistribution::Constant { micros: ms(15) }, ..plan.network };
    plan.processes(3).set("ones", 1).link(LinkOverride { from: B, to: C, both: true, network: Some(network) })
}
