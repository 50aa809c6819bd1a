//! The runs that come with primary-backup replication.

use super::Request::{Read, Write};
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every operation ends"] };
const STALE: ExpectedOutcome = ExpectedOutcome::Violates("atomicity");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "write-and-read",
            title: "A write and a read at the primary",
            headline: "E writes 5 at the primary A: when may A say that it is done?",
            look: "When B and C have it too. From then on any of the three may crash, and the write is not lost. A read goes \
                   the same way, so that A learns whether it is still the primary.",
            ..Plan::new(&CARD).at(0).request(E, Write(5)).at(ms(50)).request(E, Read).shows(3..15, ENDS)
        },
        BuiltinScenario {
            id: "leader-crashes",
            title: "The primary crashes",
            headline: "A leads, and has told E that 5 is written. Then A crashes: what does E read?",
            look: "5. D misses A and makes B the primary. A had answered only when B and C had the write too, so nothing is lost but time.",
            ..Plan::new(&CARD)
                .at(0)
                .request(E, Write(5))
                .at(ms(60))
                .crash(A)
                .at(ms(290))
                .request(E, Read)
                .shows(7..33, ENDS)
        },
        BuiltinScenario {
            id: "primary-crashes",
            title: "The primary crashes before it answers",
            headline: "A has sent E's write to both backups and crashes: will it be executed twice?",
            look: "No. D misses A and makes B the primary. E asks again there, and B finds the command in its log, by client and \
                   number. So it only answers.",
            ..Plan::new(&CARD).at(0).request(E, Write(5)).at(ms(25)).crash(A).shows(5..25, ENDS)
        },
        BuiltinScenario {
            id: "backup-crashes",
            title: "A backup crashes",
            headline: "C is down, and A waits for it before it answers: for how long?",
            look: "Until D has missed C and makes a view without it. This is the price of synchronous replication: the slowest \
                   copy sets the pace, and a dead one stops everybody for a timeout.",
            ..backup_down(Plan::new(&CARD)).shows(5..24, ENDS)
        },
        BuiltinScenario {
            id: "deposed-primary",
            title: "The old primary wakes up",
            headline: "A was paused and B has taken its place, but F still asks A: what will A answer?",
            look: "Nothing. It asks its backups first, and they know a later view. F gets its answer from B, as soon as it hears \
                   who is the primary.",
            ..deposed(Plan::new(&CARD), Read).shows(32..66, ENDS)
        },
        BuiltinScenario {
            id: "first-views",
            title: "The first four views",
            headline: "Two servers start without a view, and the first one crashes later and comes back: who leads when?",
            look: "A leads view 1 alone, and view 2 with B. When A is silent, B leads view 3. A comes back without its state \
                   and is B's backup in view 4.",
            ..first_views().shows(3..46, ENDS)
        },
        BuiltinScenario {
            id: "too-early",
            title: "A crash during the change of views",
            headline: "B has just joined and has no state yet, and A crashes: may B take over?",
            look: "No. A has not acknowledged the view, so nobody can know whether B has the whole state. The service stops \
                   for good, because only A had the state: better no answer than a wrong one.",
            ..too_early(Plan::new(&CARD)).shows(19..30, ExpectedOutcome::Blocks("every operation ends"))
        },
        BuiltinScenario {
            id: "asynchronous",
            title: "Answer first, replicate later",
            headline: "A answers E's write before it tells its backups, and crashes in between: what is read then?",
            look: "The value before it. E was told that its write was done, and it is lost. Many systems replicate like this, \
                   because it is fast; they do not promise what synchronous replication does.",
            ..asynchronous().shows(3..24, ExpectedOutcome::Unpromised("atomicity"))
        },
        BuiltinScenario {
            id: "no-fencing",
            title: "Backups that listen to an old primary",
            headline: "F writes at A, which was replaced and does not know it: what do B and C do with A's log?",
            look: "They take it, and what E has written in the meantime is gone. With the rule on, they refuse what comes from \
                   an earlier view.",
            ..deposed(Plan::new(&CARD).variant("no-fencing"), Write(6)).shows(32..58, STALE)
        },
        BuiltinScenario {
            id: "local-reads",
            title: "A read from one log",
            headline: "E has written 5 at the new primary, and F reads at the old one: what does it get?",
            look: "The value before it. A thinks that it is the primary, and asks nobody. With the rule on, it asks its backups, \
                   and they refuse.",
            ..deposed(Plan::new(&CARD).variant("local-reads"), Read).shows(32..46, STALE)
        },
        BuiltinScenario {
            id: "promote-unsynced",
            title: "A primary without the state",
            headline: "B joined a moment ago, and A, which has the only copy of the state, crashes: what is read at B?",
            look: "The value at the start. D's write is lost, although it was answered. With the rule on, B may not take over, and \
                   D waits.",
            ..too_early(Plan::new(&CARD).variant("promote-unsynced")).shows(19..36, STALE)
        },
        BuiltinScenario {
            id: "only-primary-watched",
            title: "Nobody watches the backups",
            headline: "C is down, and the view service does not care about backups: what happens to E's write?",
            look: "A waits for C's answer for ever. With the rule on, the next view is without C.",
            ..backup_down(Plan::new(&CARD).variant("only-primary-watched"))
                .shows(6..40, ExpectedOutcome::Violates("every operation ends"))
        },
    ]
}

fn backup_down(plan: Plan) -> Plan {
    plan.at(ms(5)).crash(C).at(ms(10)).request(E, Write(5))
}

/// A is paused until B has taken its place and E has written there. F does not hear of that for long, and asks A.
fn deposed(plan: Plan, what: super::Request) -> Plan {
    let plan = plan.processes(6).set("clients", 2).at(ms(5)).pause(A);
    let plan = plan.at(ms(265)).delay(nth_message(B, F, 0), ms(300)).at(ms(350)).request(E, Write(5));
    plan.at(ms(450)).request(F, what).at(ms(500)).resume(A)
}

fn first_views() -> Plan {
    let plan = Plan::new(&CARD).processes(4).set("form-views", 1).at(ms(150)).request(D, Write(5));
    plan.at(ms(210)).crash(A).at(ms(560)).recover(A)
}

/// B is down while E writes. It comes back, and A crashes before it can give B its log.
fn too_early(plan: Plan) -> Plan {
    let plan = plan.processes(4).at(ms(5)).crash(B).at(ms(280)).request(D, Write(5));
    plan.at(ms(405)).recover(B).at(ms(422)).crash(A).at(ms(430)).request(D, Read)
}

/// Of what A sends first, only the answer leaves.
fn asynchronous() -> Plan {
    let plan = Plan::new(&CARD).set("asynchronous", 1);
    let armed_crash = Fault::CrashAfterSends { process: A, sends: 1, kind: None };
    plan.at(0).fault(armed_crash).at(0).request(E, Write(5)).at(ms(50)).request(E, Read)
}
