//! The runs that come with Egalitarian Paxos.

use super::Request::{WriteX, WriteY};
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const EXECUTED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["commands are executed"] };
const SPLIT: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

/// Shipped runs, the plain case first.
pub fn scenarios() -> Vec<BuiltinScenario> {
    let plan = || Plan::new(&CARD);
    vec![
        BuiltinScenario {
            id: "two-keys",
            title: "Two writes, and no leader",
            headline: "A writes x while C writes y: does one have to wait for the other?",
            look: "No. Both commit on the fast path, after one round trip. A and C execute them in different orders, and end with \
                   the same values.",
            ..plan().at(0).request(A, WriteX(1)).at(ms(4)).request(C, WriteY(2)).shows(2..15, EXECUTED)
        },
        BuiltinScenario {
            id: "conflict",
            title: "A conflict costs a round trip",
            headline: "A and C both write x, and B hears from A first: who takes the slow path?",
            look: "C. B has nothing to add to A.1, but C learns that its write depends on A.1. A majority has to accept that before \
                   C commits. Its COMMIT to B is lost, so B asks what has become of C.1.",
            ..two_writes(plan().set("patience", 40), C).at(ms(48)).drop(nth_message(C, B, 2)).shows(2..26, EXECUTED)
        },
        BuiltinScenario {
            id: "cycle",
            title: "Each write depends on the other",
            headline: "A and B both write x, and each reports its own write to the other: which is executed first?",
            look: "A.1, everywhere. The two form a strongly connected component, which is executed once both are committed. Their \
                   sequence numbers are equal, so their names decide.",
            ..two_writes(plan(), B).shows(2..23, EXECUTED)
        },
        BuiltinScenario {
            id: "leader-crashes",
            title: "Committed, and nobody was told",
            headline: "A commits x=1 on the fast path and crashes before anybody hears of that: is the write lost?",
            look: "No. B has pre-accepted it unchanged, so A may have committed it. B has the same proposal accepted in a higher \
                   ballot.",
            ..commits_unheard(plan()).shows(7..17, EXECUTED)
        },
        BuiltinScenario {
            id: "execute-at-commit",
            title: "Executed too soon",
            headline: "A and B both write x, and execute whatever is committed at once: do they end with the same x?",
            look: "No: each commits its own write first. With the rule on, each waits for the other's commit, and both order the \
                   cycle alike.",
            ..two_writes(plan().variant("execute-at-commit"), B)
                .shows(2..23, ExpectedOutcome::Violates("execution consistency"))
        },
        BuiltinScenario {
            id: "always-fast",
            title: "The fast path despite a conflict",
            headline: "B commits the dependency that C reports, and is cut off: does A's recovery find it?",
            look: "No. A and C have given different answers, and cannot tell which one B has used. With the rule on, B commits \
                   nothing that was changed before a majority has accepted it.",
            ..answers_differ(plan().variant("always-fast")).at(ms(165)).heal_all().shows(8..24, SPLIT)
        },
        BuiltinScenario {
            id: "one-ballot",
            title: "An old vote that looks new",
            headline: "A has committed B.1. B has an older vote for it, and has since begun a higher ballot: which counts?",
            look: "B's, because its promise has overwritten the ballot of its vote. Sutra found this bug in the specification and the \
                   code of EPaxos. With two ballots C's newer vote counts.",
            ..recovers_twice(plan().variant("one-ballot")).shows(8..25, SPLIT)
        },
        BuiltinScenario {
            id: "cycle-by-name",
            title: "A cycle without sequence numbers",
            headline: "C's write is committed before A's begins, and B's slow write ties both into a cycle: which comes first?",
            look: "A's, by its name, and the older write overwrites it. With the rule on, A.1 has a higher sequence number than C.1, \
                   and follows it.",
            ..cycle_of_three(plan().variant("cycle-by-name"))
                .shows(5..31, ExpectedOutcome::Violates("execution linearizability"))
        },
    ]
}

/// A and `second` write x before either has heard of the other.
fn two_writes(plan: Plan, second: ProcessId) -> Plan {
    plan.at(0).request(A, WriteX(1)).at(ms(4)).request(second, WriteX(2))
}

/// A commits with B's answer and crashes. C has heard nothing, and both COMMITs are lost.
fn commits_unheard(plan: Plan) -> Plan {
    let plan = plan.set("patience", 40).at(0).request(A, WriteX(1)).at(ms(5)).drop(nth_message(A, C, 0));
    plan.at(ms(24)).drop(nth_message(A, B, 1)).at(ms(24)).drop(nth_message(A, C, 1)).at(ms(26)).crash(A)
}

/// Only C knows of C.1, so A and C answer B.1 differently. B hears C's answer, and is cut off.
fn answers_differ(plan: Plan) -> Plan {
    let plan =
        plan.at(0).request(C, WriteX(1)).at(ms(3)).drop(nth_message(C, A, 0)).at(ms(3)).drop(nth_message(C, B, 0));
    let plan = plan.at(ms(5)).request(B, WriteX(2)).at(ms(20)).drop(nth_message(A, B, 0));
    plan.at(ms(28)).partition(&[&[A, C], &[B]])
}

/// A recovers B.1 with C, and is cut off in turn. B's first ballot of recovery has reached nobody; its second reaches
/// C.
fn recovers_twice(plan: Plan) -> Plan {
    let plan = answers_differ(plan).at(ms(158)).drop(nth_message(A, C, 2)).at(ms(168)).heal_all();
    plan.at(ms(168)).partition(&[&[A], &[B, C]]).at(ms(175)).act(Action::Fire { process: B, timer: 0 })
}

/// C.1 depends on B.1, A.1 on C.1, and B.1, which reaches A last, on both.
fn cycle_of_three(plan: Plan) -> Plan {
    let plan = plan.at(0).request(B, WriteX(1)).at(ms(2)).delay(nth_message(B, A, 0), ms(35));
    plan.at(ms(13)).drop(nth_message(C, B, 0)).at(ms(15)).request(C, WriteX(2)).at(ms(40)).request(A, WriteX(3))
}
