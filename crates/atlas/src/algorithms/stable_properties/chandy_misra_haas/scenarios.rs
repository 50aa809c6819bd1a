//! The runs that come with Chandy, Misra and Haas's detection of deadlocks.

use super::Request::{Need, Probe};
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const FOUND: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every deadlock is found"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "circle",
            title: "Four that wait for one another",
            headline: "A waits for B, B for C, C for D, and D for A: how does A find out?",
            look: "It sends a probe to B, and whoever waits passes it on. When it comes back to A, the circle is closed. Nobody had to \
                   see all of the waits.",
            ..waits(Plan::new(&CARD), &[(A, B), (B, C), (C, D), (D, A)]).shows(9..29, FOUND)
        },
        BuiltinScenario {
            id: "no-circle",
            title: "A long wait without a deadlock",
            headline: "A waits for B, and B for C, and C is busy: where does A's probe end?",
            look: "At C, which waits for nobody. C will give B what it needs, and then B will give A the rest. To wait long is no proof \
                   of a deadlock.",
            ..waits(Plan::new(&CARD).processes(3), &[(A, B), (B, C)]).shows(5..14, FOUND)
        },
        BuiltinScenario {
            id: "outside",
            title: "Waiting for somebody in a deadlock",
            headline: "A waits for B, and B, C and D wait for one another: will A learn of it?",
            look: "No. Its probe goes round the circle once and does not come back to A. B, C and D find out by probes of their own, \
                   and if one of them is aborted, A will go on.",
            ..waits(Plan::new(&CARD), &[(A, B), (B, C), (C, D), (D, B)]).shows(9..26, FOUND)
        },
        BuiltinScenario {
            id: "two-ways",
            title: "Waiting for two",
            headline: "C waits for D and for E, and only D waits as well: is there a deadlock?",
            look: "Yes. C needs both, and D waits for A, which waits for C over B. E's part does not help. A's probe takes five messages.",
            ..waits(
                Plan::new(&CARD).processes(5).set("patience", 0).set("hold", 1_000),
                &[(A, B), (B, C), (C, D), (C, E), (D, A)],
            )
            .at(ms(60))
            .request(A, Probe)
            .shows(11..17, FOUND)
        },
        BuiltinScenario {
            id: "one-crashes",
            title: "A deadlock that is over",
            headline: "D crashes when it has passed A's probe on: what will A report?",
            look: "A deadlock that does not exist any more, because D waits for nobody now. The same happens if a process gives up. The \
                   algorithm assumes that whoever waits goes on waiting.",
            ..waits(Plan::new(&CARD).set("patience", 0), &[(A, B), (B, C), (C, D), (D, A)])
                .at(ms(50))
                .request(A, Probe)
                .at(ms(85))
                .crash(D)
                .shows(12..15, ExpectedOutcome::Unpromised("no false alarm"))
        },
        BuiltinScenario {
            id: "no-owes-check",
            title: "A probe that comes too late",
            headline: "B has given A what it needed, and now gets A's old probe: should it pass it on?",
            look: "It does, and the probe comes back to A before B's answer does. So A reports a deadlock and goes on a moment later. \
                   With the rule on, B sees that A does not wait for it any more.",
            ..late_probe(Plan::new(&CARD).variant("no-owes-check"))
                .shows(11..17, ExpectedOutcome::Violates("no false alarm"))
        },
        BuiltinScenario {
            id: "flag-only",
            title: "One probe for each process",
            headline: "A's first probe found no circle, and now there is one: will its second probe find it?",
            look: "No. B has passed on a probe of A before, and drops the second one. With the rule on, B sees by the number that \
                   it is a new one.",
            ..second_probe(Plan::new(&CARD).variant("flag-only"))
                .shows(10..12, ExpectedOutcome::Violates("every deadlock is found"))
        },
        BuiltinScenario {
            id: "pass-on-again",
            title: "A probe without an end",
            headline: "A waits for a circle and is not on it: when does its probe stop?",
            look: "Never: B, C and D pass it on in turn. With the rule on, B knows it when it comes back.",
            ..waits(Plan::new(&CARD).set("patience", 0).variant("pass-on-again"), &[(A, B), (B, C), (C, D), (D, B)])
                .at(ms(50))
                .request(A, Probe)
                .shows(9..16, ExpectedOutcome::Violates("probes come to rest"))
        },
    ]
}

/// The first waits for the second, and so on, one after another.
fn waits(plan: Plan, edges: &[(ProcessId, ProcessId)]) -> Plan {
    edges.iter().zip(0..).fold(plan, |plan, (&(who, whom), place)| plan.at(ms(place)).request(who, Need(whom)))
}

/// A's probe and B's grant are both late. In the meantime B comes to wait for C, and C waits for A.
fn late_probe(plan: Plan) -> Plan {
    let plan =
        plan.processes(3).set("patience", 0).set("hold", 20).at(0).request(A, Need(B)).at(ms(1)).request(C, Need(A));
    let plan = plan.at(ms(12)).request(A, Probe).at(ms(13)).delay(nth_message(A, B, 1), ms(30));
    let plan = plan.at(ms(31)).delay(nth_message(B, A, 0), ms(100));
    plan.at(ms(32)).request(B, Need(C))
}

/// A probes while C waits for nobody, and again when C waits for A.
fn second_probe(plan: Plan) -> Plan {
    let plan = waits(plan.processes(3).set("patience", 0).set("hold", 1_000), &[(A, B), (B, C)]);
    plan.at(ms(15)).request(A, Probe).at(ms(40)).request(C, Need(A)).at(ms(60)).request(A, Probe)
}
