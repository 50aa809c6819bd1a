//! The runs that come with Flexible Paxos.

use super::Propose;
use super::card::CARD;
use super::scenarios::{CHANGES, DECIDES};
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "flexible-paxos",
            title: "Flexible Paxos",
            headline: "A has three promises of four, and then C and D crash: can the two that are left choose a value?",
            look: "Yes. Two votes are a quorum here, because any three promises include one of the two voters. With an \
                   even number of processes that costs nothing: a majority of promises is three as well.",
            ..two_votes_of(4).at(0).request(A, Propose(7)).at(ms(25)).crash(C).at(ms(25)).crash(D).shows(7..19, DECIDES)
        },
        BuiltinScenario {
            id: "four-promises",
            title: "Two votes, four promises",
            headline: "A and B alone have chosen 1, and A is down: will E, which wants 2, hear of it?",
            look: "The promises of C, D and E are a majority, and name nothing. But where two votes of five choose, it \
                   takes four promises. The fourth is B's, and it names 1.",
            ..chosen_by_two().shows(22..45, DECIDES)
        },
        BuiltinScenario {
            id: "too-few-promises",
            title: "The price of a small quorum",
            headline: "Two votes of five are enough, and three processes are up: can A get its value chosen?",
            look: "No. For all that A knows, D and E have chosen a value between them, so it needs a fourth promise. \
                   Classic Paxos would go on with three.",
            ..too_few_promises().shows(6..16, ExpectedOutcome::Blocks("every proposer decides"))
        },
        BuiltinScenario {
            id: "one-promise",
            title: "One promise, all votes",
            headline: "It takes all three votes to choose: how many promises does A need?",
            look: "Only its own: no value can have been chosen without A's vote. So A asks for votes at once, and all \
                   learn after two message delays. But a single crash would stop everybody.",
            ..one_promise().at(0).request(A, Propose(7)).shows(1..14, DECIDES)
        },
        BuiltinScenario {
            id: "majority-of-promises",
            title: "One vote, two promises",
            headline: "A's vote alone has chosen 1, and C goes on with a majority of promises: is that enough?",
            look: "No: 2 + 1 is not more than 3, and the two quorums have nobody in common. C gets 2 chosen as well. \
                   With the rule on, C waits for A's promise, which names 1.",
            ..chosen_by_one().variant("majority-of-promises").shows(9..22, CHANGES)
        },
        BuiltinScenario {
            id: "majority-of-votes",
            title: "One promise, two votes",
            headline: "A and B have chosen 1 without C, and C needs no promise but its own: what will it ask for?",
            look: "For its own 2, which is chosen as well: C's quorum of one does not meet A and B. With the rule on, 1 \
                   is not chosen without C's vote, and 2 is the only value.",
            ..accepted_without_c().variant("majority-of-votes").shows(9..22, CHANGES)
        },
    ]
}

fn two_votes_of(processes: u16) -> Plan {
    Plan::new(&CARD).processes(processes).set("vote-quorum", 2)
}

fn one_promise() -> Plan {
    Plan::new(&CARD).set("promise-quorum", 1)
}

/// Only B gets A's ACCEPT, and B's promise is the last to reach E.
fn chosen_by_two() -> Plan {
    let plan = two_votes_of(5).at(0).request(A, Propose(1)).at(ms(22)).partition(&[&[A, B], &[C, D, E]]);
    let plan = plan.at(ms(45)).crash(A).at(ms(48)).heal_all();
    plan.at(ms(50)).request(E, Propose(2)).at(ms(62)).delay(nth_message(B, E, 1), ms(15))
}

/// Nobody gets A's ACCEPT, and A's promise is the last to reach C.
fn chosen_by_one() -> Plan {
    let plan = Plan::new(&CARD).set("vote-quorum", 1).at(0).request(A, Propose(1));
    let plan = plan.at(ms(22)).partition(&[&[A], &[B, C]]).at(ms(35)).heal_all();
    plan.at(ms(40)).request(C, Propose(2)).at(ms(52)).delay(nth_message(A, C, 3), ms(15))
}

fn too_few_promises() -> Plan {
    two_votes_of(5).set("timeout", 60).at(0).crash(D).at(0).crash(E).at(ms(5)).request(A, Propose(7))
}

fn accepted_without_c() -> Plan {
    let plan = one_promise().at(0).partition(&[&[A, B], &[C]]).at(0).request(A, Propose(1));
    plan.at(ms(25)).heal_all().at(ms(30)).request(C, Propose(2))
}
