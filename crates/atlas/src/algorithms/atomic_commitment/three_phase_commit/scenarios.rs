//! The runs that come with three-phase commit.

use super::Request::{Commit, Refuse};
use super::card::CARD;
use crate::sim::prelude::*;

/// The places of these among the kinds of messages.
const PRE_COMMIT: u16 = 2;
const COMMIT: u16 = 5;

const DECIDES: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everyone decides"] };
const AGREEMENT_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "without-coordinator",
            title: "Three phases without a coordinator",
            headline: "B, C and D have voted yes, and A is down. In two-phase commit they would be blocked: what can they \
                       do here?",
            look: "Abort. B takes over. It has not heard PRE-COMMIT, so nobody can have committed. It brings everybody \
                   into its own state, WAIT, and then aborts. Nobody needs A.",
            ..commit(Plan::new(&CARD)).at(ms(15)).crash(A).shows(5..20, DECIDES)
        },
        BuiltinScenario {
            id: "three-phases",
            title: "A transaction in three phases",
            headline: "All have voted yes, and A knows it: why does it not commit at once?",
            look: "Because B, C and D would still be in doubt. First they hear PRE-COMMIT and acknowledge it; then, \
                   whatever crashes, nobody who is left has a reason to abort. It costs 5N messages instead of 3N.",
            ..commit(Plan::new(&CARD)).shows(7..17, DECIDES)
        },
        BuiltinScenario {
            id: "after-pre-commit",
            title: "One participant has heard PRE-COMMIT",
            headline: "A crashed after its first PRE-COMMIT. B has it, C and D are in doubt: how does it end?",
            look: "In a commit. C and D turn to B. It takes over, brings them into its own state, PREPARED, and commits. \
                   Had C been next in line, they would have aborted: either is safe, as nobody had committed.",
            ..commit(crash_after_one(Plan::new(&CARD), A, PRE_COMMIT)).shows(9..21, DECIDES)
        },
        BuiltinScenario {
            id: "one-has-committed",
            title: "Only one participant hears COMMIT",
            headline: "A told B to commit and crashed. C and D know that all have voted yes, and no more: whom do they need?",
            look: "B, which tells them. If B were down as well, C would take over and commit all the same: everybody had \
                   heard PRE-COMMIT before A committed.",
            ..commit(crash_after_one(Plan::new(&CARD), A, COMMIT)).shows(14..30, DECIDES)
        },
        BuiltinScenario {
            id: "two-crashes",
            title: "Two crashes in a row",
            headline: "A and B are both down, and C and D have voted yes: who decides?",
            look: "C, after it has waited for A and asked B for help in vain. Any number of processes may crash; each one \
                   costs the others another timeout.",
            ..commit(Plan::new(&CARD)).at(ms(15)).crash(A).at(ms(16)).crash(B).shows(5..20, DECIDES)
        },
        BuiltinScenario {
            id: "one-refuses",
            title: "One participant refuses in three phases",
            headline: "C cannot commit, and says so: does it have to wait for the others?",
            look: "No. A no settles it: C aborts as it votes, and A tells the others. There is no PRE-COMMIT.",
            ..commit(Plan::new(&CARD).at(0).request(C, Refuse)).shows(4..12, DECIDES)
        },
        BuiltinScenario {
            id: "cut",
            title: "Three-phase commit in a divided network",
            headline: "The network is cut, and PRE-COMMIT reaches only B: what do A and B do, and what do C and D?",
            look: "A and B take the others for crashed and commit. C and D take A and B for crashed and abort. Two-phase \
                   commit would have waited. What never blocks must guess, and here the guess is wrong.",
            ..commit(Plan::new(&CARD))
                .at(ms(25))
                .partition(&[&[A, B], &[C, D]])
                .shows(8..21, ExpectedOutcome::Unpromised("agreement"))
        },
        BuiltinScenario {
            id: "skip-pre-commit",
            title: "Committing without PRE-COMMIT",
            headline: "A and B have committed and crashed. C and D know only their own yes: what will they do?",
            look: "C takes over, finds itself in WAIT, and aborts. With the rule on, A commits only after all have heard \
                   PRE-COMMIT, and C commits too.",
            ..commit(crash_after_one(Plan::new(&CARD).variant("skip-pre-commit"), A, COMMIT))
                .at(ms(55))
                .crash(B)
                .shows(10..21, AGREEMENT_FAILS)
        },
        BuiltinScenario {
            id: "decide-alone",
            title: "Each participant decides for itself",
            headline: "B has heard PRE-COMMIT, C and D have not, and A is down: each decides when its timeout runs out. Do \
                       they agree?",
            look: "No: C and D abort, and B commits. So do the timeouts that many textbooks draw into the protocol: they \
                   are safe for a single participant. With the rule on, B decides for all.",
            ..commit(crash_after_one(Plan::new(&CARD).variant("decide-alone"), A, PRE_COMMIT))
                .shows(9..14, AGREEMENT_FAILS)
        },
        BuiltinScenario {
            id: "skip-first-phase",
            title: "Taking over and deciding at once",
            headline: "B has taken over, told C to commit, and crashed. D has heard nothing: what will it do?",
            look: "D is still in WAIT. It asks B in vain and then C, which can tell it; but C crashes too, and D aborts. With \
                   the rule on, D is in PREPARED before anybody commits.",
            ..commit(crash_after_one(
                crash_after_one(Plan::new(&CARD).variant("skip-first-phase"), A, PRE_COMMIT),
                B,
                COMMIT,
            ))
            .at(ms(125))
            .crash(C)
            .shows(14..21, AGREEMENT_FAILS)
        },
    ]
}

fn commit(plan: Plan) -> Plan {
    plan.at(0).request(A, Commit)
}

/// The process will crash right after it first sends a message of this kind.
fn crash_after_one(plan: Plan, process: ProcessId, kind: u16) -> Plan {
    plan.at(0).fault(Fault::CrashAfterSends { process, sends: 1, kind: Some(kind) })
}
