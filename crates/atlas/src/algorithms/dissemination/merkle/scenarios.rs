//! The runs that come with anti-entropy with Merkle trees.

use super::Request::{Compare, Write};
use super::card::CARD;
use crate::sim::prelude::*;

const AGREE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["the copies agree"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "one-key-differs",
            title: "One key of many differs",
            headline: "A and B have the same entries but for one: how do they find it?",
            look: "They compare the hash of everything, then of each half, and go on in the half that differs. Three levels down only \
                   one range of four keys is left, and only that one is sent.",
            ..one_differs(Plan::new(&CARD)).shows(19..26, AGREE)
        },
        BuiltinScenario {
            id: "no-difference",
            title: "Two copies that are the same",
            headline: "A and B have the same entries: how many messages until they know?",
            look: "Two: the hash of the root, and the answer that it is the same. It would be two for a million keys as well.",
            ..equal(Plan::new(&CARD)).at(ms(200)).request(B, Compare).shows(18..21, AGREE)
        },
        BuiltinScenario {
            id: "many-differ",
            title: "Nearly everything differs",
            headline: "A has written a key in each of eight ranges, and B none: does the tree help?",
            look: "No. The hashes differ everywhere, so all of them are sent, and then all entries too. A tree helps where copies are \
                   nearly the same.",
            ..write(Plan::new(&CARD), A, &[0, 4, 8, 12, 16, 20, 24, 28])
                .at(ms(20))
                .request(B, Compare)
                .shows(10..30, AGREE)
        },
        BuiltinScenario {
            id: "three-copies",
            title: "Three copies by themselves",
            headline: "Each of three replicas has written something, and compares itself now and then: when are they the same?",
            look: "After each has met the others, directly or not. Nobody has to know who has written what.",
            ..three(Plan::new(&CARD)).shows(5..56, AGREE)
        },
        BuiltinScenario {
            id: "lost-answer",
            title: "A lost message in between",
            headline: "The entries are lost on their way: what will repair that?",
            look: "The next comparison, which begins anew at the root. Nobody keeps in mind how far the last one got.",
            ..lost(Plan::new(&CARD)).shows(5..11, AGREE)
        },
        BuiltinScenario {
            id: "stale-tree",
            title: "A tree that was not updated",
            headline: "A has written a key, and its hashes are still the old ones: what will a comparison show?",
            look: "No difference, for ever. With the rule on, A computes the hashes above the key anew.",
            ..Plan::new(&CARD)
                .variant("stale-tree")
                .at(0)
                .request(A, Write(9))
                .at(ms(10))
                .request(B, Compare)
                .shows(2..5, ExpectedOutcome::Violates("same root, same entries"))
        },
        BuiltinScenario {
            id: "no-versions",
            title: "The last message counts",
            headline: "A has a newer version of a key than B, and B sends its own: which one stays?",
            look: "Neither. A takes B's, which is older, and B gets A's: they have only changed places. With the rule on, both compare the \
                   versions and keep A's.",
            ..one_differs(Plan::new(&CARD).variant("no-versions"))
                .shows(23..26, ExpectedOutcome::Violates("nothing newer is lost"))
        },
    ]
}

/// The process writes these keys, one a millisecond.
fn write(plan: Plan, process: ProcessId, keys: &[u32]) -> Plan {
    keys.iter().zip(0..).fold(plan, |plan, (key, place)| plan.at(ms(place)).request(process, Write(*key)))
}

/// A has written four keys, and B has got them.
fn equal(plan: Plan) -> Plan {
    write(plan, A, &[1, 9, 18, 27]).at(ms(10)).request(B, Compare)
}

fn one_differs(plan: Plan) -> Plan {
    equal(plan).at(ms(200)).request(A, Write(9)).at(ms(210)).request(B, Compare)
}

fn three(plan: Plan) -> Plan {
    let plan = plan.processes(3).set("period", 100).at(0).request(A, Write(1));
    plan.at(ms(1)).request(B, Write(9)).at(ms(2)).request(C, Write(18))
}

fn lost(plan: Plan) -> Plan {
    let plan = plan.set("depth", 1).at(0).request(A, Write(9)).at(ms(10)).request(A, Compare);
    let leaf = MessageId { from: A, to: B, nth: 1, copy: 0 };
    plan.at(ms(31)).drop(leaf).at(ms(60)).request(A, Compare)
}
