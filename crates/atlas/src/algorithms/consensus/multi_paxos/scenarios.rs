//! The runs that come with Multi-Paxos.

use super::Request::Write;
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const EXECUTED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every command is executed"] };
const DISAGREE: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "three-at-once",
            title: "Three commands at once",
            headline: "The clients of A, B and C write at the same time: does one have to wait for another?",
            look: "No. The leader gives each command a place of its own, and asks for votes on all of them at the same time. It does not \
                   ask for promises again.",
            ..write(write(write(Plan::new(&CARD), 50, A, 1), 50, B, 2), 50, C, 3).shows(9..30, EXECUTED)
        },
        BuiltinScenario {
            id: "leader-crashes",
            title: "The leader crashes",
            headline: "A leads, and B's write is done. Then A crashes: who gives the next write its place?",
            look: "B hears nothing of a leader, and asks for promises with a higher ballot. A majority answers and says what it has \
                   accepted, so B knows that place 1 is taken and goes on with place 2.",
            ..write(write(Plan::new(&CARD), 50, B, 5).at(ms(100)).crash(A), 420, C, 6).shows(14..30, EXECUTED)
        },
        BuiltinScenario {
            id: "a-gap",
            title: "A gap in the log",
            headline: "The leader has crashed. B and C have accepted a command for place 2, and none for place 1: what now?",
            look: "The new leader fills place 1 with nothing. It may do so, because a majority has accepted nothing there, and nothing can \
                   have been chosen. Without that, place 2 could never be executed.",
            ..gap(Plan::new(&CARD)).shows(15..60, EXECUTED)
        },
        BuiltinScenario {
            id: "a-leader-alone",
            title: "A leader in a minority",
            headline: "A and E are cut off, and A goes on as leader. B leads the others: what becomes of A's command?",
            look: "Nothing, until the links are back. Then A learns of the higher ballot, takes over what was chosen without it, and its \
                   client's command gets a later place.",
            ..parted(Plan::new(&CARD)).shows(50..86, EXECUTED)
        },
        BuiltinScenario {
            id: "second-without-first",
            title: "The second command without the first",
            headline: "A had proposed two commands, one after the other. Another one was chosen in place of the first: what of the second?",
            look: "It is chosen all the same. The next leader finds it at place 2 and completes it, although it came after one that is gone. \
                   Paxos allows that. Where the second depends on the first, one needs more, as Zab gives.",
            ..second_without_first(Plan::new(&CARD)).shows(47..96, EXECUTED)
        },
        BuiltinScenario {
            id: "asked-twice",
            title: "The same command twice",
            headline: "C has not heard that its command is chosen, and sends it again: will it be executed twice?",
            look: "No. It had been chosen long ago, and only the news was slow. The leader knows the command by its client and number, and \
                   gives it no second place.",
            ..slow_news(Plan::new(&CARD)).shows(28..36, EXECUTED)
        },
        BuiltinScenario {
            id: "skip-prepare",
            title: "A new leader that does not ask",
            headline: "A and B have chosen 1, and C knows nothing of it and takes over: what will stand at place 1?",
            look: "C's own command. B accepts it, because the ballot is higher, and now 1 is gone from the log, although a client was told \
                   that it is written. With the rule on, B tells C of it first.",
            ..takes_over(Plan::new(&CARD).variant("skip-prepare")).shows(8..14, DISAGREE)
        },
        BuiltinScenario {
            id: "no-fill",
            title: "A gap that stays",
            headline: "Place 2 is chosen and place 1 is empty: when will B's command be executed?",
            look: "Never, and no later one either. With the rule on, the new leader has nothing chosen for place 1.",
            ..gap(Plan::new(&CARD).variant("no-fill"))
                .shows(22..360, ExpectedOutcome::Violates("every command is executed"))
        },
        BuiltinScenario {
            id: "commit-by-index",
            title: "Chosen up to place 1",
            headline: "E has A's old command at place 1, and hears from B that place 1 is chosen: what does E execute?",
            look: "The old one. But B's command was chosen there. With the rule on, E sees that its entry is from a lower ballot, and asks B \
                   for the right one.",
            ..parted(Plan::new(&CARD).variant("commit-by-index")).shows(62..66, DISAGREE)
        },
        BuiltinScenario {
            id: "no-client-table",
            title: "Executed as often as asked",
            headline: "C's command is chosen, and C sends it once more, because it has not heard of it: what will the leader do?",
            look: "Give it a second place, and everybody executes it twice. With the rule on, the leader recognises it.",
            ..slow_news(Plan::new(&CARD).variant("no-client-table"))
                .shows(30..42, ExpectedOutcome::Violates("executed once"))
        },
    ]
}

fn write(plan: Plan, time: u64, process: ProcessId, value: u32) -> Plan {
    plan.at(ms(time)).request(process, Write(value))
}

/// A's first command reaches nobody, and its second one everybody. Then A crashes.
fn gap(plan: Plan) -> Plan {
    let plan = write(plan, 50, A, 1).at(ms(51)).drop(nth_message(A, B, 2)).at(ms(51)).drop(nth_message(A, C, 2));
    write(plan, 52, B, 2).at(ms(75)).crash(A).at(ms(420)).recover(A)
}

/// A and E are cut off from the other three. Each side gets a command.
fn parted(plan: Plan) -> Plan {
    let plan = plan.processes(5).at(ms(45)).partition(&[&[A, E], &[B, C, D]]);
    let plan = write(plan, 50, A, 1).at(ms(250)).act(lead(B));
    write(plan, 300, B, 2).at(ms(500)).heal_all()
}

/// E's command follows A's. After the links are back, C leads.
fn second_without_first(plan: Plan) -> Plan {
    let plan = write(plan.processes(5).at(ms(45)).partition(&[&[A, E], &[B, C, D]]), 50, A, 1);
    let plan = write(write(plan, 55, E, 5).at(ms(250)).act(lead(B)), 300, B, 2);
    plan.at(ms(400)).crash(B).at(ms(401)).heal_all().at(ms(405)).act(lead(C))
}

/// Whatever A says to C takes 80 ms, longer than C waits for an answer.
fn slow_news(plan: Plan) -> Plan {
    let slow = Network { delay: DelayDistribution::Constant { micros: ms(80) }, ..plan.network };
    let plan = plan.set("timeout", 100).set("heartbeat", 40);
    write(plan.link(LinkOverride { from: A, to: C, both: false, network: Some(slow) }), 200, C, 3)
}

/// Nothing that A sends reaches C, and C takes over when A is down.
fn takes_over(plan: Plan) -> Plan {
    let plan = write(plan.link(LinkOverride { from: A, to: C, both: false, network: None }), 50, A, 1);
    write(plan.at(ms(85)).crash(A).at(ms(100)).act(lead(C)), 130, C, 3)
}

/// The process gives up waiting for a leader.
fn lead(process: ProcessId) -> Action {
    Action::Fire { process, timer: 0 }
}
