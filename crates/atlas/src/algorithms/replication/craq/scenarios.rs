//! The runs that come with CRAQ.

use super::Request::{Read, Write};
use super::card::CARD;
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every operation ends"] };
const TWO_COPIES: ExpectedOutcome = ExpectedOutcome::Violates("atomicity");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "every-server-answers",
            title: "Three clients read at three servers",
            headline: "E has written 5, and all servers know that the tail has it. Now three clients read: who answers?",
            look: "Each server for itself, with two messages. In chain replication C would answer all three. That is what CRAQ is for: \
                   where reading is common, every further server takes a share of the reads.",
            ..at_once(plan().processes(6).set("clients", 3)).shows(10..17, ENDS)
        },
        BuiltinScenario {
            id: "read-beside-write",
            title: "A read where the newest value is dirty",
            headline: "E's write of 5 is at A, but not at the tail. D reads at A: what does it get?",
            look: "The old value, 0. A has 5 already, but somebody who reads at C later would still get 0. So A asks C which \
                   version counts, and answers with that one.",
            ..plan().at(0).request(E, Write(5)).at(ms(4)).request(D, Read).shows(3..13, ENDS)
        },
        BuiltinScenario {
            id: "tail-has-it",
            title: "The tail is ahead of what a server knows",
            headline: "The tail has answered E's write, and word of that has not reached A. D reads at A: what does it get?",
            look: "5, the new value. To A it is dirty, so A asks the tail, and learns that it counts. Had A answered with the last \
                   version that it knew to be clean, D would have read 0 after the write had ended.",
            ..late_ack(plan()).shows(8..14, ENDS)
        },
        BuiltinScenario {
            id: "answer-dirty",
            title: "Answering with the newest value",
            headline: "D has read 5 at A, while the write is stuck behind B. F reads at C: what does it get?",
            look: "0, after D has read 5: time seems to go back. With the rule on, A asks the tail first, and D reads 0 too.",
            ..stuck(plan().processes(6).set("clients", 3).variant("answer-dirty")).shows(6..15, TWO_COPIES)
        },
        BuiltinScenario {
            id: "answer-last-clean",
            title: "Answering with the last clean value",
            headline: "E's write of 5 has ended. A does not know that yet, and answers D without asking: with what?",
            look: "With 0, although the write had ended before D asked. With the rule on, A asks the tail, because it has \
                   something newer.",
            ..late_ack(plan().variant("answer-last-clean")).shows(8..12, TWO_COPIES)
        },
        BuiltinScenario {
            id: "keep-newest-only",
            title: "Only the newest version is kept",
            headline: "A has thrown 0 away when 5 came. The tail says that 0 counts: what does A tell D?",
            look: "Nothing, because it does not have that value any more. With the rule on, A keeps 0 until it knows that 5 is clean.",
            ..plan()
                .variant("keep-newest-only")
                .at(0)
                .request(E, Write(5))
                .at(ms(4))
                .request(D, Read)
                .shows(3..12, ExpectedOutcome::Violates("every operation ends"))
        },
    ]
}

/// A, B and C are servers. D reads at A, and E at B.
fn plan() -> Plan {
    Plan::new(&CARD)
}

fn message(from: ProcessId, to: ProcessId) -> MessageId {
    MessageId { from, to, nth: 0, copy: 0 }
}

/// All read when the write is clean everywhere.
fn at_once(plan: Plan) -> Plan {
    let plan = plan.at(0).request(E, Write(5));
    [D, E, F].into_iter().fold(plan, |plan, client| plan.at(ms(60)).request(client, Read))
}

/// The write has ended, and the ACK to A is late.
fn late_ack(plan: Plan) -> Plan {
    plan.at(0).request(E, Write(5)).at(ms(41)).delay(message(B, A), ms(40)).at(ms(42)).request(D, Read)
}

/// B's UPDATE to the tail is late. D reads at A, and then F at C.
fn stuck(plan: Plan) -> Plan {
    let plan = plan.at(0).request(E, Write(5)).at(ms(4)).request(D, Read);
    plan.at(ms(21)).delay(message(B, C), ms(40)).at(ms(26)).request(F, Read)
}
