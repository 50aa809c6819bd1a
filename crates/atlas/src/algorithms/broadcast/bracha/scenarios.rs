//! The runs that come with Byzantine reliable broadcast.

use super::card::CARD;
use crate::sim::prelude::*;

/// Place in the list of forgeries.
const NEXT_NUMBER: ByzantineStrategy = ByzantineStrategy::Forge(0);

const ALL: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["validity", "totality"] };
const SOME: ExpectedOutcome = ExpectedOutcome::Violates("totality");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "three-rounds",
            title: "Everybody is honest",
            headline: "A broadcasts 7 to three others, and B receives it: why does B not deliver it at once?",
            look: "A may have told the others something else. B waits until three of four repeat 7, and then until three are ready \
                   for it. That takes 27 messages for one, and two more delays.",
            ..broadcast(plan(4)).shows(2..29, ALL)
        },
        BuiltinScenario {
            id: "two-stories",
            title: "A sender that tells two stories",
            headline: "A says 7 to B and C, and 8 to D. What will D deliver?",
            look: "7, although A told it 8. D hears from B and C that they are ready for 7, and at most one of them can lie. So \
                   D joins them. D can tell that A lied, but it can't prove that to the others.",
            ..lies(plan(4), A, &[D]).shows(5..30, ALL)
        },
        BuiltinScenario {
            id: "liar-repeats",
            title: "A liar among those who repeat",
            headline: "A is honest and says 7. D tells everybody that it heard 8: whom do B and C believe?",
            look: "The three who repeat 7. D's 8 stays alone, and it cannot keep the others from delivering, because three of four \
                   are enough.",
            ..lies(plan(4), D, &[]).shows(5..30, ALL)
        },
        BuiltinScenario {
            id: "half-and-half",
            title: "Seven, half of whom were told something else",
            headline: "A says 7 to three others, and 8 to the other three: which of the two is delivered?",
            look: "None. Neither number is repeated by five of seven, so nobody gets ready. That is allowed: the promise is all or \
                   none, and not that a liar is heard.",
            ..lies(plan(7), A, &[E, F, G]).shows(8..51, ExpectedOutcome::Holds { reached: &["totality"] })
        },
        BuiltinScenario {
            id: "no-ready",
            title: "Delivering what enough repeat",
            headline: "B and C deliver as soon as three of four repeat 7. What about D, which A told 8?",
            look: "D hears 7 only from B and C, and waits for ever. What B and C deliver is the same, but D delivers nothing. With \
                   the rule on, D learns that the others are ready.",
            ..lies(plan(4).variant("no-ready"), A, &[D]).shows(5..18, SOME)
        },
        BuiltinScenario {
            id: "half-echo",
            title: "Half of them are enough",
            headline: "A says 7 to B, and 8 to C and D. Two of four repeat each number: who gets ready for what?",
            look: "B for 7, C and D for 8. With A's help C and D deliver 8, and B cannot follow, because it has said that it is \
                   ready for 7. With the rule on, only one number can have enough.",
            ..lies(plan(4).variant("half-echo"), A, &[C, D]).shows(5..30, SOME)
        },
        BuiltinScenario {
            id: "no-amplification",
            title: "Nobody joins in",
            headline: "B and C are ready for 7, and D was told 8. Who helps D?",
            look: "Nobody. B and C deliver 7 with A's help, and D knows of two that are ready, where three are needed. With the \
                   rule on, D would be the third itself.",
            ..lies(plan(4).variant("no-amplification"), A, &[D]).shows(5..27, SOME)
        },
    ]
}

fn plan(processes: u16) -> Plan {
    Plan::new(&CARD).processes(processes)
}

fn broadcast(plan: Plan) -> Plan {
    plan.at(ms(1)).act(Action::Request { process: A, offer: 0, argument: 7 })
}

/// A broadcasts 7, and the liar says one more than it should to those (all, if none is named).
fn lies(plan: Plan, liar: ProcessId, to: &[ProcessId]) -> Plan {
    let fault = Fault::Byzantine { processes: vec![liar], to: to.to_vec(), kind: None, strategy: NEXT_NUMBER };
    broadcast(plan.at(0).fault(fault))
}
