//! The runs that come with Zab.

use super::Request::Write;
use super::card::CARD;
use crate::sim::prelude::*;

const DELIVERED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every change is delivered"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "two-changes",
            title: "Two changes, one after the other",
            headline: "B and C each want to write: who decides which comes first?",
            look: "The leader A, by the order in which it hears of them. A change is delivered when a majority has stored it.",
            ..write(write(Plan::new(&CARD), 100, B, 1), 101, C, 2).shows(18..39, DELIVERED)
        },
        BuiltinScenario {
            id: "leader-crashes",
            title: "The leader crashes",
            headline: "A leads, and all have B's write. Then A crashes: who takes C's write?",
            look: "B and C hear nothing any more, and each wants to lead. B gets a follower, and with it a majority. It takes over the \
                   newest history of that majority before it accepts anything new.",
            ..write(write(Plan::new(&CARD).seed(2), 100, B, 5).at(ms(160)).crash(A), 500, C, 6).shows(28..47, DELIVERED)
        },
        BuiltinScenario {
            id: "proposal-at-one",
            title: "A change that one follower has",
            headline: "The leader crashed when it had sent its change to B alone: will it be delivered?",
            look: "Yes. A and B are a majority, so it may have been committed, and nobody can tell. The next leader takes over what B has. \
                   Every majority includes A or B, so no new leader can miss it.",
            ..proposal_at_one().shows(18..32, DELIVERED)
        },
        BuiltinScenario {
            id: "old-leader-returns",
            title: "An old leader comes back",
            headline: "A was cut off with a change that nobody else has, and the others went on: what becomes of it?",
            look: "A gives up its own end of the history and takes over that of the new leader. Its client's command comes again, as a new \
                   change after all others.",
            ..old_leader().shows(46..72, DELIVERED)
        },
        BuiltinScenario {
            id: "unheard-leader",
            title: "A leader that hears nobody",
            headline: "B and C hear A and keep to it, but nothing that they send reaches A: who ends that?",
            look: "A itself. Followers answer each PING, and when no majority has answered for a while, A gives up. Then B and C hear \
                   from nobody, and find another leader. If A went on, they would keep to it for ever, and nothing would be delivered.",
            ..unheard_leader().shows(33..54, DELIVERED)
        },
        BuiltinScenario {
            id: "choose-by-length",
            title: "The longest history",
            headline: "A and E have two changes that were never committed, C and D have one that was: which history counts?",
            look: "The longer one, and what a client was told to be written is gone. With the rule on, the history of the later epoch counts, \
                   however short it is.",
            ..two_histories(Plan::new(&CARD).variant("choose-by-length"))
                .shows(98..132, ExpectedOutcome::Violates("uniform total order"))
        },
        BuiltinScenario {
            id: "skip-gap",
            title: "A follower with a gap",
            headline: "C has missed the first change and gets the second: at which place will it store it?",
            look: "At the first. So it delivers something else there than the others. With the rule on, it sees the gap, and fetches the whole \
                   history.",
            ..gap(Plan::new(&CARD).variant("skip-gap")).shows(22..37, ExpectedOutcome::Violates("uniform total order"))
        },
        BuiltinScenario {
            id: "epoch-first",
            title: "Two writes to the disk",
            headline: "C has written the new epoch to its disk, and crashes before it writes the history: what will others think of C?",
            look: "That its history, which is empty, is the newest. They take it over, and a change that was committed is lost. With the rule \
                   on, both are written in one step. ZooKeeper had this mistake for years.",
            ..half_written(Plan::new(&CARD).variant("epoch-first"))
                .shows(35..58, ExpectedOutcome::Violates("uniform total order"))
        },
    ]
}

fn write(plan: Plan, time: u64, process: ProcessId, value: u32) -> Plan {
    plan.at(ms(time)).request(process, Write(value))
}

/// The process gives up waiting for a leader.
fn lead(process: ProcessId) -> Action {
    Action::Fire { process, timer: 0 }
}

fn proposal_at_one() -> Plan {
    let armed_crash = Fault::CrashAfterSends { process: A, sends: 1, kind: None };
    write(Plan::new(&CARD).at(ms(90)).fault(armed_crash), 100, A, 5)
}

/// A is cut off, and writes. Then B leads, and writes too.
fn old_leader() -> Plan {
    let plan = write(Plan::new(&CARD).at(ms(90)).partition(&[&[A], &[B, C]]), 100, A, 5);
    let plan = plan.at(ms(200)).act(lead(B)).at(ms(201)).act(lead(C));
    write(plan, 400, B, 6).at(ms(500)).heal_all()
}

/// A's messages arrive, and no answers to them. B writes, and leads when A has given up.
fn unheard_leader() -> Plan {
    let cut = |from| Fault::Cut { from, to: A, both: false };
    let plan = Plan::new(&CARD).set("timeout", 200).set("spread", 50).at(ms(90)).fault(cut(B)).at(ms(90)).fault(cut(C));
    write(plan, 100, B, 7).at(ms(550)).act(lead(B)).at(ms(551)).act(lead(C))
}

/// A and E are cut off, and each writes. B leads the others, writes, and crashes. Then C leads.
fn two_histories(plan: Plan) -> Plan {
    let plan = plan.processes(5).at(ms(90)).partition(&[&[A, E], &[B, C, D]]);
    let plan = write(write(plan, 100, A, 1), 101, E, 2);
    let plan = plan.at(ms(200)).act(lead(B)).at(ms(201)).act(lead(C)).at(ms(201)).act(lead(D));
    let plan = write(plan, 400, B, 6).at(ms(450)).crash(B).at(ms(451)).heal_all();
    plan.at(ms(461)).act(lead(C)).at(ms(461)).act(lead(D)).at(ms(461)).act(lead(E))
}

/// A's first change does not reach C.
fn gap(plan: Plan) -> Plan {
    let plan = write(plan.at(ms(90)).cut(A, C), 100, A, 1).at(ms(115)).heal_all();
    write(plan, 130, B, 2)
}

/// A and B commit a change while C is down. B leads next, and C crashes between its second and its third write.
fn half_written(plan: Plan) -> Plan {
    let plan = write(plan.at(ms(65)).crash(C), 80, A, 1).at(ms(125)).crash(A).at(ms(145)).recover(C);
    let armed_crash = Fault::CrashAfterEffects { process: C, count: 2, of: EffectFilter::Stores };
    let plan = plan.at(ms(146)).fault(armed_crash).at(ms(150)).act(lead(B)).at(ms(220)).crash(B);
    let plan = plan.at(ms(230)).recover(C).at(ms(230)).recover(A).at(ms(240)).act(lead(A));
    write(plan, 350, C, 7)
}
