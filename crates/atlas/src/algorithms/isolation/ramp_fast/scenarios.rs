//! The runs that come with RAMP-Fast.

use super::Request::{Increment, ReadAll, WriteAll};
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every transaction ends"] };
const FRACTURED: ExpectedOutcome = ExpectedOutcome::Violates("read atomicity");

/// All of them, the plain case first.
pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "write-then-read",
            title: "A write, and then a read",
            headline: "A has x, and B has y. C writes 1 to both. After that D reads both: how many rounds does D \
                   need?",
            look: "One. The write takes two rounds, to prepare and to commit. Each version names the other item, \
                   and D finds the same timestamp at both.",
            ..write(plan()).at(ms(45)).request(D, ReadAll).shows(5..15, ENDS)
        },
        BuiltinScenario {
            id: "between-commits",
            title: "A read between two commits",
            headline: "C writes 1 to x and y. A has committed x, but the COMMIT for y is late. D asks for both: does \
                   D see half of the write?",
            look: "No. D first gets x=1 and y=0, but x=1 says that y was written with it. D asks B for that \
                   timestamp, and B has it prepared.",
            ..late_commit(plan(), 55).shows(10..18, ENDS)
        },
        BuiltinScenario {
            id: "crash-before-commit",
            title: "A writer crashes before it commits",
            headline: "C has prepared x=1 and y=1, and crashes before any COMMIT. D asks for both: does D have to \
                   wait for C?",
            look: "No. Prepared versions lock nothing, and no committed version leads a reader to them. In \
                   two-phase commit with locks, D would be blocked.",
            ..write(plan()).at(ms(15)).crash(C).at(ms(25)).request(D, ReadAll).shows(4..12, ENDS)
        },
        BuiltinScenario {
            id: "crash-between-commits",
            title: "A writer crashes halfway",
            headline: "C writes 1 to x and y. It sends the COMMIT for x, and crashes before that for y. D asks for \
                   both: what does D read?",
            look: "Both new values. B never hears of the commit, but whoever reads x=1 learns which y belongs to \
                   it.",
            ..crash_between_commits().shows(7..16, ENDS)
        },
        BuiltinScenario {
            id: "lost-update",
            title: "Two additions, and one is lost",
            headline: "x and y are 0. C and D each add 1 to both, at the same time: will x and y be 2?",
            look: "No, 1. Both read 0 and write 1, and the higher timestamp wins. Read atomicity is weaker than \
                   snapshot isolation: to prevent this, one client would have to wait or abort.",
            ..plan().at(0).request(D, Increment).at(ms(5)).request(C, Increment).shows(10..27, ENDS)
        },
        BuiltinScenario {
            id: "no-metadata",
            title: "Versions that name no siblings",
            headline: "Here versions name no other items. C writes 1 to x and y, and D reads between the two commits: \
                   what does D read?",
            look: "The new x and the old y: a fractured read. Different timestamps alone say nothing, because x \
                   might have been written by itself.",
            ..late_commit(plan().variant("no-metadata"), 55).shows(10..14, FRACTURED)
        },
        BuiltinScenario {
            id: "commit-at-once",
            title: "Showing a write too early",
            headline: "Here a version is shown at once. C’s x=1 has reached A, but y=1 is late. D asks for both: can \
                   D fetch the missing y?",
            look: "No, B does not have it yet. B could only let D wait for C, or give the old y as it does here. \
                   The round of PREPARE makes sure that a second round finds what it needs.",
            ..write(plan().variant("commit-at-once"))
                .at(ms(1))
                .delay(nth_message(C, B, 0), ms(60))
                .at(ms(15))
                .request(D, ReadAll)
                .shows(6..12, FRACTURED)
        },
        BuiltinScenario {
            id: "discard-overwritten",
            title: "Discarding a version too early",
            headline: "Here old versions are discarded. D has x=1 and asks for y=1, but C writes 2 to both before \
                   that arrives: what does B give to D?",
            look: "The newer y=2, which belongs with x=2. A newer version is no substitute for the one that was \
                   asked for, because it has siblings of its own.",
            ..overwritten(plan().variant("discard-overwritten")).shows(16..28, FRACTURED)
        },
    ]
}

fn plan() -> Plan {
    Plan::new(&CARD)
}

fn write(plan: Plan) -> Plan {
    plan.at(0).request(C, WriteAll(1))
}

/// A read while the COMMIT for y is late, by `delay` ms.
fn late_commit(plan: Plan, delay: u64) -> Plan {
    write(plan).at(ms(21)).delay(nth_message(C, B, 1), ms(delay)).at(ms(35)).request(D, ReadAll)
}

fn crash_between_commits() -> Plan {
    let crash = Fault::CrashAfterSends { process: C, sends: 1, kind: None };
    write(plan()).at(ms(15)).fault(crash).at(ms(35)).request(D, ReadAll)
}

/// A second write that overtakes the second round of the read.
fn overwritten(plan: Plan) -> Plan {
    late_commit(plan, 20).at(ms(56)).delay(nth_message(D, B, 1), ms(45)).at(ms(65)).request(C, WriteAll(2))
}
