//! The runs that come with Fast Paxos.

use super::Propose;
use super::card::CARD;
use super::scenarios::{CHANGES, DECIDES};
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "fast-paxos",
            title: "Fast Paxos",
            headline: "A has opened a fast ballot, and B proposes 7: how long does it take until B learns?",
            look: "Two message delays: the value goes straight to the acceptors, and their votes straight to the \
                   learners. By way of a leader it would take three, and with a ballot of B's own four.",
            ..fast(4).at(ms(15)).request(B, Propose(7)).shows(4..20, DECIDES)
        },
        BuiltinScenario {
            id: "collision",
            title: "A collision in the fast ballot",
            headline: "A and B accept 1, C and D accept 2, and it takes three votes: who breaks the tie?",
            look: "The coordinator A. It takes three votes that differ as promises for the next ballot, which is \
                   classic, and asks for the value with the most votes among them. No PREPARE is needed.",
            ..collision().shows(8..40, DECIDES)
        },
        BuiltinScenario {
            id: "forced-pick",
            title: "A collision hides a chosen value",
            headline: "A has its own vote for 2 and two votes for 1, and D's vote is lost: may A ask for its 2?",
            look: "No. With D's vote 1 may have a fast quorum, and here it has; 2 cannot have one, whatever D did. Fast \
                   quorums are so large that at most one value is left in doubt.",
            ..hidden_choice().shows(14..39, DECIDES)
        },
        BuiltinScenario {
            id: "no-fast-quorum",
            title: "Too few for the fast ballot",
            headline: "C is down, and both A and B accept 7 in the fast ballot: is 7 chosen?",
            look: "Not yet: among three processes a fast quorum is all three. When its time is up, B begins a classic \
                   ballot, for which two are enough.",
            ..fast(3)
                .set("timeout", 45)
                .set("backoff", 5)
                .at(ms(12))
                .crash(C)
                .at(ms(15))
                .request(B, Propose(7))
                .shows(5..21, DECIDES)
        },
        BuiltinScenario {
            id: "fast-majority",
            title: "A majority in the fast ballot",
            headline: "Two fast votes of three choose, and A hears one for 1 and one for 2: which may be chosen?",
            look: "Either, depending on C's vote. A guesses 2, but B and C have chosen 1. With the rule on, it takes all \
                   three votes, so two that differ prove that nothing is chosen.",
            ..rivals(3, A).variant("fast-majority").shows(5..23, CHANGES)
        },
        BuiltinScenario {
            id: "pick-any",
            title: "Any value after a collision",
            headline: "A has two votes for 1 and one for 2, all of the same ballot: does it matter which it takes?",
            look: "It does: B, C and D have chosen 1, and A gets 2 chosen in the next ballot. With the rule on, A counts \
                   the votes and asks for 1.",
            ..hidden_choice().variant("pick-any").shows(14..39, CHANGES)
        },
    ]
}

fn fast(processes: u16) -> Plan {
    Plan::new(&CARD).processes(processes).set("fast", 1)
}

/// B proposes 1, and its rival proposes 2 before it hears of that.
fn rivals(processes: u16, rival: ProcessId) -> Plan {
    fast(processes).at(ms(15)).request(B, Propose(1)).at(ms(19)).request(rival, Propose(2))
}

/// D's proposal overtakes B's on the way to C.
fn collision() -> Plan {
    rivals(4, D).at(ms(20)).delay(nth_message(B, C, 0), ms(7))
}

/// All but A vote for 1, and A misses the vote that would tell it so.
fn hidden_choice() -> Plan {
    rivals(4, A).at(ms(31)).drop(nth_message(D, A, 0))
}
