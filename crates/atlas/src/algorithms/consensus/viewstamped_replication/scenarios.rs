//! The runs that come with Viewstamped Replication.

use super::card::CARD;
use crate::algorithms::replication::client::Request::Write;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const SERVED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every operation ends", "replicas catch up"] };
const LOST: ExpectedOutcome = ExpectedOutcome::Violates("commits survive");

/// B's timer for the primary goes off early.
const B_SUSPECTS: Action = Action::Fire { process: B, timer: 0 };

/// The plain case, the three other protocols, and a run for each variant.
pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "one-write",
            title: "A write without a disk",
            headline: "D asks the primary A to write 5, and no replica has a disk: when may A answer?",
            look: "When one backup has it too: two of three are a majority. The backups execute it later, when COMMIT tells them.",
            ..write().shows(2..11, SERVED)
        },
        BuiltinScenario {
            id: "view-change",
            title: "The next primary lacks a write",
            headline: "Only C has D's write when A crashes, but the next primary is B: is the write lost?",
            look: "No. B collects the logs of a majority, takes C's, and commits the write. Its reply is lost, so D asks again: the \
                   client table keeps B from executing the write twice.",
            ..write_misses_b().at(ms(25)).crash(A).at(ms(245)).drop(nth_message(B, D, 0)).shows(5..25, SERVED)
        },
        BuiltinScenario {
            id: "recovery",
            title: "Back with an empty memory",
            headline: "Only A and C have D's write. C crashes and returns empty, then A crashes: is the write lost?",
            look: "No. C takes no part until A and B have both answered, and A's answer has the log. So C can hand the write to B.",
            ..both_holders_crash().shows(8..23, SERVED)
        },
        BuiltinScenario {
            id: "state-transfer",
            title: "A backup finds a gap",
            headline: "B has missed operation 1, and now gets operation 2: may it acknowledge that?",
            look: "Not yet: PREPAREOK stands for all earlier operations too. B asks A for what it lacks, and gets both.",
            ..write_misses_b().at(ms(45)).request(D, Write(6)).shows(8..19, SERVED)
        },
        BuiltinScenario {
            id: "skip-recovery",
            title: "Taking part without recovery",
            headline: "Only A and C have D's write. C returns empty and takes part at once, then A crashes: what does B find?",
            look: "Two empty logs, which are a majority: the committed write is gone. With the rule on, C first gets it back from A.",
            ..both_holders_crash().variant("skip-recovery").shows(8..18, LOST)
        },
        BuiltinScenario {
            id: "pick-longest-log",
            title: "The longest log is not the latest",
            headline: "A has two uncommitted writes of view 0, C has a committed one of view 1: what if the longer log wins?",
            look: "D's write takes the place at which E's was committed. With the rule on, the log of the later view wins.",
            ..old_primary_returns().variant("pick-longest-log").shows(23..33, LOST)
        },
        BuiltinScenario {
            id: "truncate-first",
            title: "The paper's state transfer loses a write",
            headline: "C hears of view 1, cuts its log, and asks B for the rest. B crashes: what does view 2 begin with?",
            look: "With C's empty log, which passes for one of view 1 and so beats A's. With the rule on, C keeps its log and its view \
                   until the answer is there.",
            ..transfer_is_cut_short().variant("truncate-first").shows(18..28, LOST)
        },
        BuiltinScenario {
            id: "no-crash-vectors",
            title: "The paper's recovery loses a write",
            headline: "B and then C call for view 1, crash, and recover into view 0: what do their late messages do?",
            look: "They start view 1 with a log that C sent before it helped to commit D's write. With the rule on, C knows that B has \
                   crashed since its call, and sends no log.",
            ..view_change_is_forgotten().variant("no-crash-vectors").shows(25..28, LOST)
        },
    ]
}

fn write() -> Plan {
    Plan::new(&CARD).at(0).request(D, Write(5))
}

fn write_misses_b() -> Plan {
    write().at(ms(15)).drop(nth_message(A, B, 0))
}

/// C and A crash, with time for a recovery in between.
fn both_holders_crash() -> Plan {
    write_misses_b().at(ms(45)).crash(C).at(ms(60)).recover(C).at(ms(88)).crash(A)
}

/// A takes two writes while it is cut off. B commits only the second in view 1, and crashes; A is back for view 2.
fn old_primary_returns() -> Plan {
    let plan = Plan::new(&CARD).processes(5).set("clients", 2).set("heartbeat", 150);
    let plan = plan.at(0).cut(A, B).at(0).cut(A, C).at(0).request(D, Write(5)).at(ms(5)).request(E, Write(6));
    plan.at(ms(30)).crash(D).at(ms(330)).crash(B).at(ms(480)).heal_all()
}

/// B starts view 1 with A's help. A never hears that it has started, and C only by the last heartbeat before B's crash.
fn transfer_is_cut_short() -> Plan {
    let plan = write().at(ms(42)).partition(&[&[A, B, D], &[C]]).at(ms(45)).act(B_SUSPECTS);
    plan.at(ms(70))
        .drop(nth_message(B, A, 2))
        .at(ms(100))
        .heal_all()
        .at(ms(150))
        .drop(nth_message(B, A, 3))
        .at(ms(160))
        .crash(B)
}

/// B and C leave view 0 and recover into it, one at a time. What C sent in between reaches B after a write that B has
/// missed.
fn view_change_is_forgotten() -> Plan {
    let mut plan = Plan::new(&CARD).set("heartbeat", 150);
    plan.network.fifo = false;
    let plan = plan
        .at(ms(5))
        .act(B_SUSPECTS)
        .at(ms(8))
        .drop(nth_message(B, A, 0))
        .at(ms(8))
        .delay(nth_message(B, C, 0), ms(35));
    let plan = plan.at(ms(12)).crash(B).at(ms(20)).recover(B).at(ms(53)).drop(nth_message(C, A, 0));
    let plan = plan.at(ms(53)).delay(nth_message(C, B, 1), ms(75)).at(ms(53)).delay(nth_message(C, B, 2), ms(80));
    let plan = plan.at(ms(57)).crash(C).at(ms(65)).recover(C);
    plan.at(ms(90)).request(D, Write(5)).at(ms(105)).drop(nth_message(A, B, 1))
}
