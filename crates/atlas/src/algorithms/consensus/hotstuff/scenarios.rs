//! The runs that come with HotStuff.

use super::Request::Write;
use super::card::CARD;
use super::messages::{EMPTY_BLOCK, GENESIS_CERTIFICATE};
use crate::sim::prelude::*;

const EXECUTED: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every command is executed"] };
const DISAGREE: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

const FORK: ByzantineStrategy = ByzantineStrategy::Forge(GENESIS_CERTIFICATE);

/// Scenarios, the plain case first.
pub fn scenarios() -> Vec<BuiltinScenario> {
    let plan = || Plan::new(&CARD);
    vec![
        BuiltinScenario {
            id: "pipeline",
            title: "Three certificates in a row",
            headline: "A proposes x=5 in block 1, and x=6 in block 2: when are they committed?",
            look: "Block 1 when blocks 1, 2 and 3 are certified, and block 2 only one view later. Each round of votes certifies one \
                   block, locks its parent and commits its grandparent.",
            ..two_commands(plan()).shows(2..39, EXECUTED)
        },
        BuiltinScenario {
            id: "leader-crashes",
            title: "The next leader crashes",
            headline: "Block 1 is certified, and B crashes before it has three votes for block 2: is x=5 lost?",
            look: "No. The others show C their highest certificates, in one message each, and C builds on block 1. After the gap it \
                   takes three new certificates in a row.",
            ..one_command(plan()).at(ms(35)).crash(B).shows(14..43, EXECUTED)
        },
        BuiltinScenario {
            id: "two-blocks",
            title: "Two blocks for one view",
            headline: "A shows B a block with x=5, and C and D an empty one: can both be certified?",
            look: "No. Two groups of three share a correct replica, which votes once in a view. Here each block gets two votes, and B \
                   takes over.",
            ..one_command(lies(plan().at(0), A, &[C, D], ByzantineStrategy::Forge(EMPTY_BLOCK))).shows(2..43, EXECUTED)
        },
        BuiltinScenario {
            id: "locked",
            title: "A leader tries to undo a commit",
            headline: "All have committed x=5. C lies, and proposes a block on a branch without it: who votes for that?",
            look: "No correct replica. They are locked on block 2, and C shows no later certificate. D takes over, on the old branch.",
            ..fork_after_commit(plan()).shows(30..69, EXECUTED)
        },
        BuiltinScenario {
            id: "left-out",
            title: "A leader leaves one replica out",
            headline: "B sends its blocks to all but D, and they commit x=5: how does D learn of it?",
            look: "D times out and turns to C, which answers with the certificates. Nobody can forge them, so one answer is enough.",
            ..lies(one_command(plan()).at(ms(35)), B, &[D], ByzantineStrategy::Silent).shows(16..29, EXECUTED)
        },
        BuiltinScenario {
            id: "ignore-lock",
            title: "Nobody minds the lock",
            headline: "All have committed x=5, and vote for C's branch without it: what does D commit?",
            look: "The new branch, with x=6 in the place of x=5. With the rule on, no correct replica votes for C's block.",
            ..fork_after_commit(plan().variant("ignore-lock")).shows(30..52, DISAGREE)
        },
        BuiltinScenario {
            id: "commit-locked",
            title: "Committed after two certificates",
            headline: "C commits x=5 as soon as it locks it, and its next block is slow: what binds the others?",
            look: "Nothing: only C is locked, so they follow the liar D to another branch. With the rule on, C waits for a third \
                   certificate, which shows that a quorum is locked.",
            ..locked_alone(plan().variant("commit-locked")).shows(20..44, DISAGREE)
        },
        BuiltinScenario {
            id: "allow-gaps",
            title: "A rival hides in the gap",
            headline: "C commits block 1, because blocks 1, 2 and 6 are certified: what may have happened in between?",
            look: "Block 4 was certified, on another branch. Its certificate is later than the locks on block 1, and opens them. With \
                   the rule on, there is no view in between for such a rival.",
            ..rival_in_the_gap(plan().variant("allow-gaps")).shows(40..75, DISAGREE)
        },
    ]
}

fn one_command(plan: Plan) -> Plan {
    plan.at(0).request(A, Write(5))
}

fn two_commands(plan: Plan) -> Plan {
    one_command(plan).at(ms(5)).request(A, Write(6))
}

fn lies(from: Moment, liar: ProcessId, to: &[ProcessId], strategy: ByzantineStrategy) -> Plan {
    from.fault(Fault::Byzantine { processes: vec![liar], to: to.to_vec(), kind: None, strategy })
}

/// One lie of a leader: the block that it proposes within 5 ms from this time builds on the genesis block.
fn forks(plan: Plan, millis: u64, liar: ProcessId) -> Plan {
    lies(lies(plan.at(ms(millis)), liar, &[], FORK).at(ms(millis + 5)), liar, &[], ByzantineStrategy::Honest)
}

/// Proposal that is a second late, given by each receiver and the number of the message to it.
fn slow(plan: Plan, millis: u64, from: ProcessId, messages: &[(ProcessId, u32)]) -> Plan {
    let network = Network { fifo: false, ..plan.network };
    messages.iter().fold(plan.network(network), |plan, &(to, nth)| {
        plan.at(ms(millis)).delay(MessageId { from, to, nth, copy: 0 }, ms(1_000))
    })
}

/// Fork by C in view 5, when all have committed block 1.
fn fork_after_commit(plan: Plan) -> Plan {
    forks(one_command(plan).at(ms(85)).request(A, Write(6)), 92, C)
}

/// Fork by D in view 4, when only C knows the certificate of block 2.
fn locked_alone(plan: Plan) -> Plan {
    let plan = slow(two_commands(plan.set("views-per-leader", 1)), 45, C, &[(A, 0), (B, 1), (D, 0)]);
    forks(plan, 97, D)
}

/// Two branches that are certified in turn, 1, 2, 6 and 4, 8, 9, because blocks 3, 5 and 7 are slow.
fn rival_in_the_gap(plan: Plan) -> Plan {
    let plan = slow(locked_alone(plan), 125, A, &[(B, 4), (C, 4), (D, 4)]);
    slow(plan, 255, C, &[(A, 2), (B, 3), (D, 2)])
}
