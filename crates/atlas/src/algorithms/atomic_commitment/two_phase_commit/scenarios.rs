//! The runs that come with two-phase commit.

use super::card::CARD;
use crate::algorithms::script::{at, with_fault};
use crate::sim::prelude::*;

/// The places among the requests on offer.
const COMMIT: u8 = 0;
const REFUSE: u8 = 1;
/// The place of DECISION among the kinds of messages.
const DECISION: u16 = 2;

const DECIDES: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everyone decides"] };
const AGREEMENT_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "both-voted-yes",
            title: "The coordinator crashes after the votes",
            headline: "A asked B and C to commit a transaction. Both voted yes. Then A crashed: what can B do now?",
            look: "B may neither commit nor abort. For all it knows, A decided one or the other before it crashed, and C, \
                   whom it asks, knows no more. B waits with its locks held until A is back. Recover A to see what it finds \
                   in its log.",
            ..both_voted_yes().shows(5..13, ExpectedOutcome::Blocks("everyone decides"))
        },
        BuiltinScenario {
            id: "commit-then-abort",
            title: "Two transactions, one no",
            headline: "Everybody says yes to the first transaction; in the second C says no: who may decide alone, and \
                       who must wait?",
            look: "The yes votes are on their way. From its yes until the DECISION a participant is in doubt and holds \
                   its locks, while a no would settle everything at once. In the second transaction C aborts the moment \
                   it votes, and gets no DECISION.",
            ..commit(request(commit(Plan::new(&CARD), 0), 50, C, REFUSE), 60).shows(4..26, DECIDES)
        },
        BuiltinScenario {
            id: "one-no",
            title: "One of six votes no",
            headline: "Six participants, one no: try to make anybody commit.",
            look: "The no decides as soon as it arrives; the yes votes after it come too late and are dropped. No \
                   majority helps: commit needs every single yes.",
            ..one_no().shows(6..25, DECIDES)
        },
        BuiltinScenario {
            id: "coordinator-crash",
            title: "Three participants without a coordinator",
            headline: "All participants have voted yes, and then the coordinator crashes: what can they do now?",
            look: "B, C and D ask one another again and again, and each is in doubt itself. For all they know, A may \
                   have committed or aborted before it fell. They wait with their locks held: blocked, not wrong. \
                   Recover A to free them.",
            ..with_fault(commit(Plan::new(&CARD), 0), 15, Fault::Crash { process: A })
                .shows(11..33, ExpectedOutcome::Blocks("everyone decides"))
        },
        BuiltinScenario {
            id: "coordinator-returns",
            title: "The coordinator recovers",
            headline: "The coordinator recovers without a decision in its log: what will it do with the yes votes it has \
                       forgotten?",
            look: "A knows only that transaction 1 began. Nothing in the log means abort: it forces that decision and \
                   tells everybody, and the locks are free after one message delay.",
            ..recover(with_fault(commit(Plan::new(&CARD), 0), 15, Fault::Crash { process: A }), 130, A)
                .shows(21..28, DECIDES)
        },
        BuiltinScenario {
            id: "one-knows",
            title: "One participant knows the decision",
            headline: "The coordinator crashes after its first DECISION, to B: must C and D wait until it is back?",
            look: "B has committed; C and D are in doubt until their timeout, then they ask everybody. B's answer frees \
                   them, although the coordinator stays down. One process that knows is enough.",
            ..commit(mid_broadcast(Plan::new(&CARD)), 0).shows(8..23, DECIDES)
        },
        BuiltinScenario {
            id: "written-first",
            title: "The coordinator's log",
            headline: "The coordinator crashes after telling only B to commit: what must its log say, and when must it \
                       have been written?",
            look: "A forced “commit” to its log before the first DECISION left. When it recovers, it finds that and \
                   repeats it to everybody, B included; B has committed already and only acknowledges. Turn on \
                   “no-force-decision” to see why the order matters.",
            ..recover(commit(mid_broadcast(Plan::new(&CARD)), 0), 60, A).shows(11..18, DECIDES)
        },
        BuiltinScenario {
            id: "not-asked-yet",
            title: "A participant that has not voted",
            headline: "PREPARE never reaches D, and the coordinator crashes: which of the participants can still end it?",
            look: "B and C voted yes and may not decide. D has not voted, so nobody can have committed: asked by the \
                   others, it aborts and tells them. Only doubt blocks, not ignorance.",
            ..not_asked_yet().shows(9..20, DECIDES)
        },
        BuiltinScenario {
            id: "cohort-crash",
            title: "Participants crash and recover",
            headline: "D is down when the coordinator asks, C crashes after its yes: what does each find in its log when \
                       it comes back?",
            look: "In the first transaction D's vote is missing, and the timeout of A aborts it. In the second C votes \
                   yes, crashes and misses the DECISION; its log says PREPARED, so it asks when it recovers, and commits \
                   late.",
            ..cohort_crash().shows(19..38, DECIDES)
        },
        BuiltinScenario {
            id: "always-abort",
            title: "A coordinator that ignores the votes",
            headline: "Three yes votes are on their way to a coordinator that aborts whatever they say: which promise \
                       does it break?",
            look: "Only that a transaction commits if all say yes and nothing fails. All agree, no decision is reversed \
                   and nobody waits for ever: without that one condition, doing nothing would be a correct protocol. \
                   With the rule on, all four commit.",
            ..commit(Plan::new(&CARD).variant("always-abort"), 0)
                .shows(4..14, ExpectedOutcome::Violates("abort validity"))
        },
        BuiltinScenario {
            id: "cohort-timeout-abort",
            title: "A participant in doubt times out",
            headline: "C has waited long enough for the decision and gives up: what did B do in the meantime?",
            look: "The DECISION to C is held on the link. B and D have committed. C voted yes and aborts by itself when \
                   its timeout runs out. With the rule on, C asks, and B tells it to commit.",
            ..hold(
                commit(Plan::new(&CARD).variant("cohort-timeout-abort"), 0),
                25,
                MessageId { from: A, to: C, nth: 1, copy: 0 },
            )
            .shows(10..14, AGREEMENT_FAILS)
        },
        BuiltinScenario {
            id: "no-force-decision",
            title: "Telling before writing",
            headline: "A tells B to commit and crashes before it writes that down: what will it say when it comes back?",
            look: "B has committed. A's log has no decision, so on recovery A presumes abort and tells the others so. \
                   With the rule on, the log says commit before B hears of it, and A repeats it.",
            ..recover(commit(mid_broadcast(Plan::new(&CARD).variant("no-force-decision")), 0), 60, A)
                .shows(11..18, AGREEMENT_FAILS)
        },
        BuiltinScenario {
            id: "no-force-prepared",
            title: "A yes vote that is not on disk",
            headline: "C votes yes, crashes and comes back without a trace of it: what does it answer when D asks?",
            look: "A crashed after telling B to commit. D, in doubt, asks everybody. C finds nothing in its log, takes \
                   itself for a participant that never voted, and aborts. With the rule on, C would be in doubt too and \
                   ask for itself.",
            ..recover(
                with_fault(
                    commit(mid_broadcast(Plan::new(&CARD).variant("no-force-prepared")), 0),
                    15,
                    Fault::Crash { process: C },
                ),
                40,
                C,
            )
            .shows(13..20, AGREEMENT_FAILS)
        },
    ]
}

fn request(plan: Plan, ms: u64, process: ProcessId, offer: u8) -> Plan {
    plan.then(at(ms), Action::Request { process, offer, argument: 0 })
}

fn commit(plan: Plan, ms: u64) -> Plan {
    request(plan, ms, A, COMMIT)
}

fn recover(plan: Plan, ms: u64, process: ProcessId) -> Plan {
    with_fault(plan, ms, Fault::Recover { process })
}

fn hold(plan: Plan, ms: u64, message: MessageId) -> Plan {
    with_fault(plan, ms, Fault::Hold { message })
}

/// The coordinator will crash right after its first DECISION.
fn mid_broadcast(plan: Plan) -> Plan {
    with_fault(plan, 0, Fault::CrashAfterSends { process: A, sends: 1, kind: Some(DECISION) })
}

/// The coordinator crashes when it has one vote, and the other is on its way.
fn both_voted_yes() -> Plan {
    let crash = Action::Fault(Fault::Crash { process: A });
    commit(Plan::new(&CARD).processes(3), 0).then(When::After(4), crash)
}

fn one_no() -> Plan {
    let data_centre = Network::preset("data-centre").expect("the preset is listed");
    let plan = Plan::new(&CARD).processes(7).network(data_centre);
    commit(request(plan, 0, D, REFUSE), 0)
}

fn not_asked_yet() -> Plan {
    let prepare = MessageId { from: A, to: D, nth: 0, copy: 0 };
    let plan = with_fault(commit(Plan::new(&CARD), 0), 5, Fault::Drop { message: prepare });
    with_fault(plan, 15, Fault::Crash { process: A })
}

fn cohort_crash() -> Plan {
    let plan = commit(with_fault(Plan::new(&CARD), 0, Fault::Crash { process: D }), 0);
    let plan = commit(recover(plan, 130, D), 140);
    recover(with_fault(plan, 155, Fault::Crash { process: C }), 190, C)
}
