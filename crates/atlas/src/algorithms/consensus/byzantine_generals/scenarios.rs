//! The runs that come with OM(m), the figures of the paper among them.

use super::card::CARD;
use crate::sim::prelude::*;

/// Places in the list of forgeries.
const RETREAT: ByzantineStrategy = ByzantineStrategy::Forge(1);
const OPPOSITE: ByzantineStrategy = ByzantineStrategy::Forge(2);

const AGREE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every loyal general decides"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "traitor-lieutenant",
            title: "A traitor among the lieutenants",
            headline: "The commander says “attack”, and D tells everybody that he said “retreat”: whom does B believe?",
            look: "B and C each hear “attack” from A, “attack” from each other and “retreat” from D. Two of three votes \
                   are right, so both attack. Compare the votes shown beside B and C; D's lies are zigzags once they have arrived.",
            ..lies(generals(4, 1), &[D], &[], OPPOSITE).shows(13..23, AGREE)
        },
        BuiltinScenario {
            id: "traitor-commander",
            title: "The commander is the traitor",
            headline: "A orders B and D to attack and C to retreat. Can the three still do the same thing?",
            look: "After the first round C holds another order than B and D. After the second all three hold the same \
                   three votes, attack, retreat, attack, in another order, and the same majority. There is no right \
                   answer here, only a common one.",
            ..lies(generals(4, 1), &[A], &[C], OPPOSITE).shows(8..23, AGREE)
        },
        BuiltinScenario {
            id: "three-generals-lieutenant",
            title: "Three generals, one traitor",
            headline: "One traitor among three generals: B hears “attack” from A, and from C that A said “retreat”.",
            look: "One vote against one: B cannot tell who lies, and retreats, although the commander is loyal and said \
                   “attack”. Keep B's two messages in mind and open “Three generals, another traitor”.",
            ..lies(generals(3, 1), &[C], &[], OPPOSITE).shows(9..15, ExpectedOutcome::Unpromised("validity"))
        },
        BuiltinScenario {
            id: "three-generals-commander",
            title: "Three generals, another traitor",
            headline: "B hears exactly what it heard when C was the traitor. So what should it do?",
            look: "A says “attack” to B and “retreat” to C, and both relay what they heard. To B this run and the one in \
                   which C lies are the same; whichever rule B has, it is wrong in one of them. Here B and C at least do \
                   the same.",
            ..lies(generals(3, 1), &[A], &[C], OPPOSITE).shows(9..15, AGREE)
        },
        BuiltinScenario {
            id: "seven-generals",
            title: "Two traitors collude among seven",
            headline: "The commander and G both say “retreat” to B, D and F, and the truth to the others. Is that enough?",
            look: "OM(2) relays twice, so a traitor's lie about what another traitor said is outvoted as well: 156 \
                   messages until five loyal lieutenants hold the same six votes. Step through the last round and watch \
                   the votes settle.",
            ..lies(generals(7, 2), &[A, G], &[B, D, F], RETREAT).shows(40..186, AGREE)
        },
        BuiltinScenario {
            id: "m-too-small",
            title: "Two traitors, prepared for one",
            headline: "Seven generals run OM(1), and there are two traitors: who can be split off?",
            look: "A orders B, C and D to attack and E and F to retreat: three votes to two, and G has the last one. It \
                   tells B “attack” and all others “retreat”. With OM(2) the others would have asked each other what G \
                   said.",
            ..lies(lies(generals(7, 1), &[A], &[E, F], RETREAT), &[G], &[C, D, E, F], RETREAT)
                .shows(18..60, ExpectedOutcome::Unpromised("agreement"))
        },
        BuiltinScenario {
            id: "late-orders",
            title: "The messengers are late",
            headline: "Nobody lies and nothing is lost, but a messenger takes longer than a round. What is silence worth?",
            look: "A lieutenant who hears nothing by the end of the round takes it for “retreat”, and the order that comes \
                   later is ignored. Everybody but the loyal commander retreats: the algorithm lives from knowing how \
                   long a message can take.",
            ..Plan { network: slow(), ..generals(4, 1) }.shows(12..22, ExpectedOutcome::Unpromised("validity"))
        },
        BuiltinScenario {
            id: "round-less",
            title: "Obeying the first order",
            headline: "The commander orders attack, retreat, attack, and the lieutenants obey at once.",
            look: "Without the round in which they tell each other what they heard, each lieutenant holds one vote, and \
                   the traitor chooses it. With the rule on, all three hold the same three votes.",
            ..lies(generals(4, 1).variant("round-less"), &[A], &[C], OPPOSITE)
                .shows(8..13, ExpectedOutcome::Violates("agreement"))
        },
        BuiltinScenario {
            id: "no-default",
            title: "A commander silent to two",
            headline: "The commander orders B and C to attack and says nothing to D and E. How many votes has each?",
            look: "B and C count four votes and find a tie: they retreat. D and E do not count the order that they never \
                   got, so of three votes two say “attack”. With the rule on, all count their silence as “retreat”.",
            ..lies(generals(5, 1).variant("no-default"), &[A], &[D, E], ByzantineStrategy::Silent)
                .shows(10..31, ExpectedOutcome::Violates("agreement"))
        },
        BuiltinScenario {
            id: "four-generals-lieutenant",
            title: "A fourth general joins",
            headline: "C tells the same lie as among three generals, but now a loyal D relays the order too. What does B do?",
            look: "B hears “attack” from A and D, and “retreat” from C. It still can't tell whether A or C is the traitor, \
                   but it doesn't need to, because it follows the majority. Compare this with “Three generals, one traitor”.",
            ..lies(generals(4, 1), &[C], &[], OPPOSITE).shows(13..23, AGREE)
        },
    ]
}

fn generals(count: u16, m: i64) -> Plan {
    Plan::new(&CARD).processes(count).set("m", m)
}

/// From the start on, these traitors treat what they send to those (all, if none is named) like this.
fn lies(plan: Plan, traitors: &[ProcessId], to: &[ProcessId], strategy: ByzantineStrategy) -> Plan {
    let (processes, to) = (traitors.to_vec(), to.to_vec());
    plan.then(When::At(Time::ZERO), Action::Fault(Fault::Byzantine { processes, to, kind: None, strategy }))
}

/// A round and a half.
fn slow() -> Network {
    Network { delay: DelayDistribution::Constant { micros: 30 * MILLISECOND }, ..Plan::new(&CARD).network }
}
