//! The runs that come with Dynamo.

use super::Request::{Delete, Read, Write};
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::links::PRESETS;
use crate::sim::prelude::*;

const ENDS: &str = "every operation ends";
const CONVERGE: &str = "replicas converge";
const STAYS_DELETED: &str = "deleted stays deleted";
const BOTH: ExpectedOutcome = ExpectedOutcome::Holds { reached: &[ENDS, CONVERGE] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "figure-3",
            title: "Versions of one object",
            headline: "B and C both change version 2, and neither knows of the other: what does A read then?",
            look: "Both 3 and 4: neither clock is greater, so the two are siblings. A has seen both when it writes 5, and \
                   5 replaces them. This is figure 3 of the paper, with A, B and C for Sx, Sy and Sz.",
            ..figure_3().shows(32..46, BOTH)
        },
        BuiltinScenario {
            id: "read-repair",
            title: "A replica misses a write",
            headline: "C was down while D wrote 7, and has come back: who will tell it?",
            look: "The next read. Two answers are enough for D's reply, but the coordinator also looks at the third, finds \
                   that C has less, and sends it what it missed.",
            ..read_repair().shows(10..19, BOTH)
        },
        BuiltinScenario {
            id: "two-clients",
            title: "Two clients and one coordinator",
            headline: "D and E write through A, and neither has read what the other wrote: which value stays?",
            look: "Both. Each write has a number of its own, its dot, and a context: what its client had read. E's context \
                   is empty, so 2 replaces nothing. Then D reads both, and its 3 replaces them.",
            ..two_clients(Plan::new(&CARD)).shows(15..29, BOTH)
        },
        BuiltinScenario {
            id: "hinted-handoff",
            title: "A node stands in",
            headline: "B does not answer, and D takes the write in its place: what happens when B is back?",
            look: "D has kept the version with a hint that it is for B. It tries to hand it off again and again, and \
                   deletes it when B has acknowledged it. No client has to read for that.",
            ..hinted_handoff(Plan::new(&CARD)).shows(7..15, BOTH)
        },
        BuiltinScenario {
            id: "failed-write",
            title: "A write that failed",
            headline: "A was told that writing 8 has failed, because B and C were cut off: what does C read afterwards?",
            look: "8. A has stored it before it asked the others, and nothing is undone. A failure says that too few have \
                   answered, not that the value is nowhere.",
            ..failed_write().shows(4..12, BOTH)
        },
        BuiltinScenario {
            id: "first-replica-down",
            title: "The first replica is down",
            headline: "D's client writes through A, and A is down: what does D do?",
            look: "It waits for a while and asks the next replica, B. Any replica can coordinate, because none of them is \
                   the leader.",
            ..Plan::new(&CARD)
                .at(0)
                .crash(A)
                .at(ms(5))
                .request(D, Write(6))
                .shows(3..11, ExpectedOutcome::Blocks(CONVERGE))
        },
        BuiltinScenario {
            id: "too-few",
            title: "All replicas are down",
            headline: "E writes while A, B and C are down: how long will it wait?",
            look: "Until it has asked each of the three in vain. Then it gives up.",
            ..too_few().shows(5..11, ExpectedOutcome::Holds { reached: &[ENDS] })
        },
        BuiltinScenario {
            id: "new-then-old",
            title: "Reads beside a slow write",
            headline: "A is writing 5 over 4. B has read 5 already: what does C read after that?",
            look: "4. R + W > N says that a read meets every write that has ended, and this one has not. So \
                   the object is no atomic register, although all quorums meet.",
            ..new_then_old().shows(20..40, BOTH)
        },
        BuiltinScenario {
            id: "read-one-write-one",
            title: "Quorums of one",
            headline: "With R = W = 1 A's write ends at once: what does C read right after it?",
            look: "Nothing yet. One replica has the value and another one is asked: R + W = 2 is not more than 3. Whoever \
                   chooses such numbers gets fast answers, and sometimes old values.",
            ..quorums_of_one()
                .at(0)
                .request(A, Write(5))
                .at(ms(5))
                .request(C, Read)
                .shows(1..8, ExpectedOutcome::Unpromised("fresh reads"))
        },
        BuiltinScenario {
            id: "sloppy-partition",
            title: "Stand-ins on one side of a partition",
            headline: "A, D and E are cut off from B and C. A's write of 9 succeeds: what does B read?",
            look: "Nothing. D and E stood in for B and C, so W = 2 was met on one side, and R = 2 is met on the other. \
                   Sloppy quorums need not meet, although R + W > N. After the partition the hints reach B and C.",
            ..sloppy_partition().shows(8..23, ExpectedOutcome::Unpromised("fresh reads"))
        },
        BuiltinScenario {
            id: "compare-clocks",
            title: "Comparing vector clocks alone",
            headline: "A numbers D's write [A:1] and E's [A:2], and E had read nothing: what will be left?",
            look: "Only 2: its clock is greater, as if E had known 1. With the rule on, the dot of 1 is not in E's empty \
                   context, and both stay.",
            ..two_clients(Plan::new(&CARD).variant("compare-clocks")).shows(9..24, LOST)
        },
        BuiltinScenario {
            id: "new-version-alone",
            title: "Sending the new version alone",
            headline: "B missed A's first write and got the second: what does a client at B know after reading?",
            look: "It was told 2 alone, but the clock [A:2] also stands for version 1. So 3 replaces 1, which nobody has \
                   read. With the rule on, 1 would have come along with 2.",
            ..missed_sibling().variant("new-version-alone").shows(20..25, LOST)
        },
        BuiltinScenario {
            id: "forget-hint",
            title: "A hint that is sent once",
            headline: "D hands off B's version while B is still down, and deletes it: who will tell B?",
            look: "Nobody, until some client reads. With the rule on, D keeps the hint until B has acknowledged it.",
            ..hinted_handoff(Plan::new(&CARD).variant("forget-hint")).shows(9..13, ExpectedOutcome::Violates(CONVERGE))
        },
        BuiltinScenario {
            id: "delete",
            title: "A delete and its tombstone",
            headline: "A deletes 7, and all replicas hear of it: what do they keep?",
            look: "A tombstone: a version without a value, which replaces 7. Each drops it when the grace period of 80 ms is \
                   over. That does no harm here, because no replica has 7 any more.",
            ..seven_is_read().set("grace", 80).at(ms(60)).request(A, Delete).shows(11..19, BOTH)
        },
        BuiltinScenario {
            id: "missed-delete",
            title: "A replica misses a delete",
            headline: "C was down while A deleted 7, and comes back with its 7: what does C read?",
            look: "Nothing. A answers with its tombstone, whose context says that it replaces 7. Read repair then gives C the \
                   tombstone too.",
            ..missed_delete().shows(17..23, BOTH)
        },
        BuiltinScenario {
            id: "delete-beside-write",
            title: "A delete beside a write",
            headline: "A deletes 7 while B writes 8, and neither knows of the other: what does C read?",
            look: "8. A tombstone replaces only what its client had read, so it stays beside 8 as a sibling.",
            ..delete_beside_write().shows(12..26, BOTH)
        },
        BuiltinScenario {
            id: "away-too-long",
            title: "Away for longer than the grace period",
            headline: "C has missed the delete of 7, and comes back when the tombstones are gone: what does C read?",
            look: "7: the resurrected row. A and B look as if they had missed a write, and read repair gives them 7 again. A \
                   replica that was away for longer than the grace period must not come back with its old data.",
            ..missed_delete().set("grace", 80).shows(19..29, ExpectedOutcome::Unpromised(STAYS_DELETED))
        },
        BuiltinScenario {
            id: "no-tombstone",
            title: "Deleting without a tombstone",
            headline: "A and B have removed 7 without a trace while C was down: what does C read when it is back?",
            look: "7, and read repair copies it to A and B: nobody can tell a delete from a missed write. With the rule on, \
                   their tombstone replaces C's 7.",
            ..missed_delete().variant("no-tombstone").shows(17..27, ExpectedOutcome::Violates(STAYS_DELETED))
        },
    ]
}

const LOST: ExpectedOutcome = ExpectedOutcome::Violates("no write is lost");

fn quorums_of_one() -> Plan {
    Plan::new(&CARD).processes(3).set("read-quorum", 1).set("write-quorum", 1)
}

/// Whoever changes the object reads it first: the paper's clients hand the context of their last read to each write.
fn figure_3() -> Plan {
    let plan = Plan::new(&CARD).processes(3).at(0).request(A, Write(1)).at(ms(30)).request(A, Read);
    let plan = plan.at(ms(60)).request(A, Write(2)).at(ms(90)).request(B, Read).at(ms(90)).request(C, Read);
    let plan = plan.at(ms(120)).request(B, Write(3)).at(ms(120)).request(C, Write(4));
    plan.at(ms(150)).request(A, Read).at(ms(180)).request(A, Write(5))
}

fn read_repair() -> Plan {
    let plan = Plan::new(&CARD).processes(4).at(0).crash(C).at(0).request(D, Write(7));
    plan.at(ms(80)).recover(C).at(ms(85)).request(D, Read)
}

fn two_clients(plan: Plan) -> Plan {
    let plan = plan.at(0).request(D, Write(1)).at(ms(50)).request(E, Write(2));
    plan.at(ms(100)).request(D, Read).at(ms(150)).request(D, Write(3))
}

fn hinted_handoff(plan: Plan) -> Plan {
    let plan = plan.processes(4).set("sloppy", 1).at(0).crash(B).at(0).request(A, Write(7));
    plan.at(ms(200)).recover(B)
}

fn failed_write() -> Plan {
    let plan = Plan::new(&CARD).processes(3).at(0).partition(&[&[A], &[B, C]]).at(0).request(A, Write(8));
    plan.at(ms(60)).heal_all().at(ms(65)).request(C, Read)
}

fn too_few() -> Plan {
    let plan = [A, B, C].into_iter().fold(Plan::new(&CARD), |plan, replica| plan.at(0).crash(replica));
    plan.at(ms(5)).request(E, Write(6))
}

/// The WRITEs of 5 are late. B asks A in time, and C does not.
fn new_then_old() -> Plan {
    let network = Network { fifo: false, ..PRESETS[0].network };
    let plan = Plan::new(&CARD).processes(3).set("timeout", 200).network(network);
    let plan = plan.at(0).request(A, Write(4)).at(ms(25)).request(A, Read).at(ms(50)).request(A, Write(5));
    let plan = plan.at(ms(51)).delay(nth_message(A, B, 2), ms(90)).at(ms(51)).delay(nth_message(A, C, 2), ms(90));
    let plan = plan.at(ms(52)).request(B, Read).at(ms(53)).delay(nth_message(B, C, 0), ms(60));
    plan.at(ms(75)).request(C, Read).at(ms(76)).delay(nth_message(C, A, 2), ms(60))
}

fn sloppy_partition() -> Plan {
    let plan = Plan::new(&CARD).set("sloppy", 1).at(0).partition(&[&[A, D, E], &[B, C]]).at(0).request(A, Write(9));
    plan.at(ms(80)).request(B, Read).at(ms(110)).heal_all()
}

/// A's first WRITE to B is lost. B's client reads after the second one, and writes.
fn missed_sibling() -> Plan {
    let plan = Plan::new(&CARD).set("read-quorum", 1).at(0).request(D, Write(1)).at(ms(15)).drop(nth_message(A, B, 0));
    plan.at(ms(80)).request(E, Write(2)).at(ms(130)).request(B, Read).at(ms(160)).request(B, Write(3))
}

/// All three replicas have 7, and A has read it, so that it can delete it.
fn seven_is_read() -> Plan {
    Plan::new(&CARD).processes(3).at(0).request(A, Write(7)).at(ms(30)).request(A, Read)
}

/// C is down while A deletes, and reads when it is back.
fn missed_delete() -> Plan {
    let plan = seven_is_read().at(ms(55)).crash(C).at(ms(60)).request(A, Delete);
    plan.at(ms(165)).recover(C).at(ms(175)).request(C, Read)
}

fn delete_beside_write() -> Plan {
    seven_is_read().at(ms(60)).request(A, Delete).at(ms(63)).request(B, Write(8)).at(ms(95)).request(C, Read)
}
