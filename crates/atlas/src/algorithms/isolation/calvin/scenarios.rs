//! The runs that come with Calvin.

use super::Request::{Deposit, Transfer};
use super::card::CARD;
use crate::sim::prelude::*;

const ENDS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every transaction ends"] };

/// All of them, the plain case first.
pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "transfer",
            title: "A transfer without a vote",
            headline: "A has x=10 and B has y=10. C and D are their copies. 7 are to move from x to y: who decides \
                   that it commits?",
            look: "Each node by itself. The batches fix the order, and the participants exchange what they have \
                   read. Only input goes to the copies, which compute the same again.",
            ..transfer(plan()).shows(2..13, ENDS)
        },
        BuiltinScenario {
            id: "order-decides",
            title: "The log decides who is first",
            headline: "x and y have 10. B is asked to move 15 from y to x. Then A is asked to move 7 from x to y: \
                   does y have enough for the 15?",
            look: "Yes. Both are in the same epoch, and every scheduler puts the batch of A before that of B, \
                   whichever it got first. So y has 17 when B1 gets its locks.",
            ..crossing(one_replica()).shows(4..11, ENDS)
        },
        BuiltinScenario {
            id: "too-little",
            title: "An abort without a vote",
            headline: "A has x=10, and B has y=10. 15 are to move from x to y: how does B learn that x has too \
                   little?",
            look: "It gets the balance of x, and runs the same code as A. Only its own logic can abort a \
                   transaction, and that comes to the same everywhere.",
            ..one_replica().at(0).request(A, Transfer(15)).shows(3..7, ENDS)
        },
        BuiltinScenario {
            id: "replay",
            title: "A crash in mid-transaction",
            headline: "7 move from x at A to y at B. A commits, but B crashes before it has written y: are the 7 \
                   lost?",
            look: "No. B comes back, gets the batch and the read of A again, and replays. A crash never aborts a \
                   transaction, which is why A could commit without asking.",
            ..transfer(one_replica()).at(ms(35)).crash(B).at(ms(50)).recover(B).shows(6..14, ENDS)
        },
        BuiltinScenario {
            id: "slow-sequencer",
            title: "One slow sequencer stops all",
            headline: "B is paused. A is asked to add 5 to x, which has nothing to do with B: can A do that alone?",
            look: "No. A scheduler orders an epoch only when it has the batch of every sequencer, even an empty \
                   one. That is the price of one global order.",
            ..one_replica().at(0).pause(B).at(ms(5)).request(A, Deposit(5)).at(ms(60)).resume(B).shows(3..7, ENDS)
        },
        BuiltinScenario {
            id: "lock-by-arrival",
            title: "Locks for whoever comes first",
            headline: "Here locks go to whoever comes first. A and B each begin a transfer between x and y: which \
                   transfer ends first?",
            look: "Neither. Each node has its own batch first, so A1 locks x and B1 locks y: a deadlock. With the \
                   rule on, A1 is first at both.",
            ..crossing(one_replica().variant("lock-by-arrival"))
                .shows(4..9, ExpectedOutcome::Violates("every transaction ends"))
        },
        BuiltinScenario {
            id: "skip-late-batch",
            title: "A late batch taken for empty",
            headline: "Here a late batch counts as empty. 7 move from x to y, and 5 are added to y. A’s batch is late \
                   for C: will B and its copy D have the same y?",
            look: "No. D stops waiting, and runs the deposit without the transfer before it. Whether a batch is \
                   empty is part of the order: no scheduler may decide that alone.",
            ..late_batch(plan().variant("skip-late-batch")).shows(8..13, ExpectedOutcome::Violates("replicas agree"))
        },
        BuiltinScenario {
            id: "random-fee",
            title: "A transaction with a random fee",
            headline: "Here a transaction draws a random fee. 5 are added to x=10, at A and at its copy C: will A and \
                   C have the same x?",
            look: "No. Replicas exchange only input, so each draws its own fee. Random numbers and the time of \
                   day have to be fixed before a transaction is logged.",
            ..plan()
                .variant("random-fee")
                .seed(7)
                .at(0)
                .request(A, Deposit(5))
                .shows(4..9, ExpectedOutcome::Violates("replicas agree"))
        },
    ]
}

fn plan() -> Plan {
    Plan::new(&CARD)
}

fn one_replica() -> Plan {
    plan().processes(2)
}

fn transfer(plan: Plan) -> Plan {
    plan.at(0).request(A, Transfer(7))
}

/// Two transfers in one epoch, in opposite directions.
fn crossing(plan: Plan) -> Plan {
    plan.at(0).request(B, Transfer(15)).at(ms(4)).request(A, Transfer(7))
}

/// A transfer and a deposit, of which the second replica gets the transfer late.
fn late_batch(plan: Plan) -> Plan {
    let replicate = MessageId { from: A, to: C, nth: 0, copy: 0 };
    transfer(plan).at(ms(4)).request(B, Deposit(5)).at(ms(11)).delay(replicate, ms(40))
}
