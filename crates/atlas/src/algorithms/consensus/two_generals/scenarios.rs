//! The runs that come with the two generals.

use super::card::CARD;
use crate::algorithms::script::{at, with_fault};
use crate::sim::prelude::*;

const DECIDE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["both decide"] };
const AGREEMENT_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("agreement");
/// No rule is broken: nobody can promise it.
const NOT_TO_BE_HAD: ExpectedOutcome = ExpectedOutcome::Unpromised("agreement");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "last-messenger",
            title: "The last messenger is caught",
            headline: "B has acknowledged the plan, A has acknowledged that, and the messenger never arrives: who attacks?",
            look: "A, alone. It has everything that it will ever get: whether its last message arrives or not, all looks the \
                   same to A. But B must hold, for that message is missing. Set the length to anything you like and drop the \
                   last message again.",
            ..drop(propose(length(3)), 25, A, B, 1).shows(3..7, NOT_TO_BE_HAD)
        },
        BuiltinScenario {
            id: "all-arrive",
            title: "Every messenger arrives",
            headline: "Four messages, and each arrives: what does A know now that it did not know after the second?",
            look: "One “knows that” more with every message. A knows that B knows that A knows that B knows the plan, and so on \
                   as long as one likes; that everybody knows it without end, which acting together takes, no number of \
                   messages can bring about.",
            ..propose(length(4)).shows(3..8, DECIDE)
        },
        BuiltinScenario {
            id: "one-less",
            title: "A shorter handshake",
            headline: "If A's acknowledgement can be lost without harm it can as well be left out: does that help?",
            look: "The handshake has two messages now and B sends the last one. It is caught, B attacks alone. Leave this one \
                   out too, and A attacks alone when the plan itself is caught; leave that out, and nobody ever attacks.",
            ..drop(propose(length(2)), 15, B, A, 0).shows(2..6, NOT_TO_BE_HAD)
        },
        BuiltinScenario {
            id: "one-in-the-middle",
            title: "An earlier messenger is caught",
            headline: "The second of four messages is lost: will the two generals still do the same?",
            look: "Nothing more is sent, so to each general some message is missing, and both hold. Only the loss of the last \
                   message parts them. Where that is one depends on the length; that there is one does not.",
            ..drop(propose(length(4)), 15, B, A, 0).shows(2..6, DECIDE)
        },
        BuiltinScenario {
            id: "send-again",
            title: "Sending again until the deadline",
            headline: "Three of ten messengers are caught, but each general sends its last message again every 25 ms: is it \
                       solved?",
            look: "Here it goes well: the plan is caught twice, and still all arrive in time and both attack. With r copies of the last message \
                   disagreement has the chance 0.3 to the power of r. The seed decides, and no r makes it 0.",
            ..lossy().shows(4..18, DECIDE)
        },
        BuiltinScenario {
            id: "in-vain",
            title: "Every copy is caught",
            headline: "B sends its acknowledgement again every 10 ms, and every messenger is caught: what has it gained?",
            look: "Nothing: from where B stands, this run and one in which the first copy arrived look alike. It attacks. “Fair \
                   loss” says that of infinitely many copies some arrive, and a deadline leaves time for finitely many.",
            ..with_fault(
                propose(length(2).set("resend", 10).set("deadline", 75)),
                5,
                Fault::Cut { from: B, to: A, both: false },
            )
            .shows(5..26, NOT_TO_BE_HAD)
        },
        BuiltinScenario {
            id: "never-attack",
            title: "Agreement without messages",
            headline: "With a handshake of no messages the two always agree: what is wrong with that?",
            look: "Both hold, whatever A proposes. This is where leaving out the last message ends: agreement without \
                   messages can be had only by attacking never, or always. Neither is worth a general.",
            ..propose(length(0)).shows(1..4, ExpectedOutcome::Unpromised("non-triviality"))
        },
        BuiltinScenario {
            id: "always-attack",
            title: "Attacking without a plan",
            headline: "Nobody has proposed anything, and both attack: do they agree?",
            look: "They do, on every link and in every run. But what they agree on is no longer what anybody wanted: A's \
                   proposal makes no difference. With the rule on, both hold.",
            ..Plan::new(&CARD).variant("always-attack").shows(0..3, ExpectedOutcome::Violates("validity"))
        },
        BuiltinScenario {
            id: "one-is-enough",
            title: "Attacking without an answer",
            headline: "The plan itself is caught on its way to B: what does A do, and what should it?",
            look: "A knows of the plan, for it is its own, and attacks alone. With the rule on it holds: no acknowledgement has \
                   come, so for all it knows B has never heard of it.",
            ..drop(propose(length(4).variant("one-is-enough")), 5, A, B, 0).shows(1..5, AGREEMENT_FAILS)
        },
    ]
}

fn length(length: i64) -> Plan {
    Plan::new(&CARD).set("length", length)
}

fn propose(plan: Plan) -> Plan {
    plan.then(at(0), Action::Request { process: A, offer: 0, argument: 300 })
}

fn drop(plan: Plan, ms: u64, from: ProcessId, to: ProcessId, nth: u32) -> Plan {
    with_fault(plan, ms, Fault::Drop { message: MessageId { from, to, nth, copy: 0 } })
}

fn lossy() -> Plan {
    let textbook = Network::preset("textbook").expect("the preset is listed");
    let network = Network { loss: 300, ..textbook };
    propose(length(3).network(network).set("resend", 25).seed(8))
}
