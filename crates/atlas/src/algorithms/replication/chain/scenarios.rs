//! The runs that come with chain replication.

use super::Request::{Read, Write};
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every operation ends"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "update-and-query",
            title: "An update and a query",
            headline: "E's update enters at A and E's query at C: how many messages does each take?",
            look: "The update takes four: to A, to B, to C, and the answer, which comes from the other end. The query takes \
                   two. The acknowledgements that go back keep nobody waiting.",
            ..Plan::new(&CARD).at(0).request(E, Write(5)).at(ms(50)).request(E, Read).shows(3..12, ENDS)
        },
        BuiltinScenario {
            id: "query-beside-update",
            title: "A query beside an update",
            headline: "E's update is at B when F's query is at C: what does F read?",
            look: "The old value. The update is not answered yet, so both values would be right. But whoever read the new one \
                   could be followed by somebody who still reads the old one. Where the tail answers, all servers have what is read.",
            ..two_clients(Plan::new(&CARD)).at(0).request(E, Write(5)).at(ms(12)).request(F, Read).shows(5..12, ENDS)
        },
        BuiltinScenario {
            id: "updates-in-a-row",
            title: "Updates in a row",
            headline: "Three clients write, one right after the other: does one have to wait for another?",
            look: "No. Each server works at one while the next server works at the one before, as in a pipeline. All servers have \
                   them in the order of the head.",
            ..three_clients(Plan::new(&CARD))
                .at(0)
                .request(E, Write(1))
                .at(ms(5))
                .request(F, Write(2))
                .at(ms(10))
                .request(G, Write(3))
                .shows(8..22, ENDS)
        },
        BuiltinScenario {
            id: "head-crashes",
            title: "The head crashes",
            headline: "A crashes before it has E's update: who will notice?",
            look: "The master, which misses A's PINGs. B is the head then and tells the clients, and E asks again. Queries go on \
                   all the time.",
            ..Plan::new(&CARD).at(0).request(E, Write(5)).at(ms(5)).crash(A).shows(4..30, ENDS)
        },
        BuiltinScenario {
            id: "middle-crashes",
            title: "A server in the middle crashes",
            headline: "B crashes before E's update reaches it: how does it get to C?",
            look: "A has it in Sent, because C has not acknowledged it. The master asks C how much it has, and A sends the rest. \
                   E does not notice anything but the delay.",
            ..Plan::new(&CARD).at(0).request(E, Write(5)).at(ms(15)).crash(B).shows(4..32, ENDS)
        },
        BuiltinScenario {
            id: "tail-crashes",
            title: "The tail crashes",
            headline: "C crashes before it has answered E's update: who answers now?",
            look: "B is the tail, and has the update in Sent. It cannot know whether C has answered, so it answers once more; a \
                   client that has its answer ignores another one.",
            ..Plan::new(&CARD).at(0).request(E, Write(5)).at(ms(25)).crash(C).shows(5..30, ENDS)
        },
        BuiltinScenario {
            id: "slow-tail",
            title: "A tail that was only slow",
            headline: "C was paused and taken for crashed, and F has not heard of the new tail: what does C answer?",
            look: "The old value, although E's update has ended. C does not know that it was replaced, and asks nobody. Chain \
                   replication needs a master that is never wrong about a crash.",
            ..slow_tail().shows(24..50, ExpectedOutcome::Unpromised("atomicity"))
        },
        BuiltinScenario {
            id: "read-anywhere",
            title: "Queries at every server",
            headline: "E has read the new value at A, and G asks C after that: what does G read?",
            look: "The old value: the update has not reached C. With the rule on, both would ask C.",
            ..read_anywhere().shows(8..24, ExpectedOutcome::Violates("atomicity"))
        },
        BuiltinScenario {
            id: "no-resend",
            title: "A gap in the chain",
            headline: "B crashed before E's update reached it, and A does not send it again: what happens to F's?",
            look: "C takes it for the first one, so A and C have different histories. With the rule on, A sends C what it is \
                   missing before anything else.",
            ..two_clients(Plan::new(&CARD).variant("no-resend"))
                .at(0)
                .request(E, Write(5))
                .at(ms(15))
                .crash(B)
                .at(ms(350))
                .request(F, Write(6))
                .shows(25..44, ExpectedOutcome::Violates("update propagation"))
        },
        BuiltinScenario {
            id: "forget-sent",
            title: "A new tail without a memory",
            headline: "C crashed with E's update, and B, the new tail, has it too: who tells E?",
            look: "Nobody, and E waits for ever. With the rule on, B answers all that it has in Sent.",
            ..Plan::new(&CARD)
                .variant("forget-sent")
                .at(0)
                .request(E, Write(5))
                .at(ms(25))
                .crash(C)
                .shows(5..50, ExpectedOutcome::Violates("every operation ends"))
        },
    ]
}

/// E and F are clients, of three servers.
fn two_clients(plan: Plan) -> Plan {
    plan.processes(6).set("clients", 2)
}

/// E, F and G are.
fn three_clients(plan: Plan) -> Plan {
    plan.processes(7).set("clients", 3)
}

/// C is paused until B has taken its place and E has written. F does not hear of that for long, and asks C.
fn slow_tail() -> Plan {
    let plan = two_clients(Plan::new(&CARD)).at(ms(5)).pause(C).at(ms(265)).delay(nth_message(B, F, 0), ms(400));
    plan.at(ms(300)).request(E, Write(5)).at(ms(400)).request(F, Read).at(ms(450)).resume(C)
}

/// F's update is late on its way from A to B.
fn read_anywhere() -> Plan {
    let plan = three_clients(Plan::new(&CARD).variant("read-anywhere")).at(0).request(F, Write(5));
    let plan = plan.at(ms(11)).delay(nth_message(A, B, 0), ms(80));
    plan.at(ms(15)).request(E, Read).at(ms(40)).request(G, Read)
}
