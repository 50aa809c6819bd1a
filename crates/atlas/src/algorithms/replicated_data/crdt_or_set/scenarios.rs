//! The runs that come with the observed-remove set.

use super::Request::{Add, Remove};
use super::card::CARD;
use crate::sim::prelude::*;

const AGREE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["replicas agree"] };
const LOSES: ExpectedOutcome = ExpectedOutcome::Violates("add wins");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "add-and-remove",
            title: "A concurrent add and remove",
            headline: "A and B both add 1, and A removes it before it has heard of B: is 1 in the set?",
            look: "Yes, with B's tag. A removes the tags that it has seen, and that is only its own. When the states meet, the \
                   tag of B is in no list of removed ones.",
            ..add_and_remove(Plan::new(&CARD)).shows(6..22, AGREE)
        },
        BuiltinScenario {
            id: "old-state",
            title: "An old cart comes back",
            headline: "B has taken over 1 from A's cart. A removes it, and B, which has not heard, sends its old cart: \
                       will 1 return?",
            look: "No. B's cart has 1 with the tag that A has removed, and merge leaves it out. A removed tag never comes \
                   back, however late the state is that still has it.",
            ..old_state(Plan::new(&CARD)).shows(12..34, AGREE)
        },
        BuiltinScenario {
            id: "add-again",
            title: "Adding what was removed",
            headline: "A adds 1, removes it and adds it once more: how do the others know that the last word is an add?",
            look: "They need not know which came last. The second add has a new tag, which is in no list of removed ones.",
            ..add_again(Plan::new(&CARD)).shows(9..30, AGREE)
        },
        BuiltinScenario {
            id: "tags-after-crash",
            title: "A new tag after a crash",
            headline: "A has removed its first tag and crashes: which tag does its next add get?",
            look: "The second. The number is on A's disk, so the new add cannot be taken for the one that was removed.",
            ..tags_after_crash(Plan::new(&CARD)).shows(5..30, AGREE)
        },
        BuiltinScenario {
            id: "remove-by-name",
            title: "The 2P-Set",
            headline: "An element is removed by its name and not by its tags: can A add it once more?",
            look: "At A it is there until the next state arrives, and then it is gone for good. With the rule on, only the tag \
                   of the first add was removed.",
            ..add_again(Plan::new(&CARD).variant("remove-by-name")).shows(9..30, LOSES)
        },
        BuiltinScenario {
            id: "union-only",
            title: "Merging by union alone",
            headline: "A has removed 1 from the cart, and B's old cart arrives: what is in the union of the two?",
            look: "1 again. A union cannot tell an element that A has removed from one that A has never seen. With the rule \
                   on, the removed tag says it.",
            ..old_state(Plan::new(&CARD).variant("union-only")).shows(12..24, LOSES)
        },
        BuiltinScenario {
            id: "tag-reuse",
            title: "A tag that is used twice",
            headline: "A forgets in a crash how many tags it has made, and adds 1 with its first tag again: who will see it?",
            look: "Nobody for long. The others know this tag as removed, so the new add dies with the old one. With the rule \
                   on, A goes on with its second tag.",
            ..tags_after_crash(Plan::new(&CARD).variant("tag-reuse")).shows(5..30, LOSES)
        },
    ]
}

/// Figure 14 of the source.
fn add_and_remove(plan: Plan) -> Plan {
    let plan = plan.at(ms(5)).request(A, Add(1)).at(ms(10)).request(B, Add(1));
    plan.at(ms(20)).request(A, Remove(1))
}

/// B sends A its state while A's removal is under way to others.
fn old_state(plan: Plan) -> Plan {
    let plan = plan.at(ms(5)).request(A, Add(1)).at(ms(10)).request(C, Add(2));
    plan.at(ms(65)).request(A, Remove(1))
}

fn add_again(plan: Plan) -> Plan {
    let plan = plan.at(ms(5)).request(A, Add(1)).at(ms(60)).request(A, Remove(1));
    plan.at(ms(70)).request(A, Add(1))
}

fn tags_after_crash(plan: Plan) -> Plan {
    let plan = plan.at(ms(5)).request(A, Add(1)).at(ms(20)).request(A, Remove(1));
    let plan = plan.at(ms(60)).crash(A).at(ms(70)).recover(A);
    plan.at(ms(90)).request(A, Add(1))
}
