//! What is wanted of the two generals: what can be had of it, and what cannot.

use super::{Decision, TwoGenerals};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<TwoGenerals>] {
    const {
        &[
            Property::always(
                "agreement",
                "Either both generals attack or neither does. Over a lossy link, no protocol that allows an attack can \
                 guarantee agreement.",
                agreement,
            )
            .with_label("both generals make the same decision")
            .with_evidence(|_| Evidence::between(Some((ProcessId(0), ProcessId(1))))),
            Property::always("validity", "Neither general attacks unless A has proposed an attack.", validity)
                .with_label("no attack without a plan"),
            Property::always(
                "non-triviality",
                "If A has proposed an attack and every message arrives before the deadline, both generals attack.",
                non_triviality,
            )
            .with_label("both attack if no message is lost"),
            Property::eventually("both decide", "Both generals decide at their deadlines.", both_decide)
                .with_label("both generals decide"),
        ]
    }
}

type Global<'a> = GlobalState<'a, TwoGenerals>;

fn decision(view: &Global<'_>, process: ProcessId) -> Option<Decision> {
    view.process(process)?.decision
}

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let [a, b] = [ProcessId(0), ProcessId(1)];
    let (attacker, other) = match (decision(view, a)?, decision(view, b)?) {
        (Decision::Attack, Decision::Hold) => (a, b),
        (Decision::Hold, Decision::Attack) => (b, a),
        (Decision::Attack, Decision::Attack) | (Decision::Hold, Decision::Hold) => return None,
    };
    let sentence = format!("{attacker} attacked alone while {other} held back");
    Some(Violation { process: Some(attacker), variable: "decision", sentence })
}

fn validity(view: &Global<'_>) -> Option<Violation> {
    let (id, general) = view.touched()?;
    (general.decision == Some(Decision::Attack) && !*view.ghost()).then(|| Violation {
        process: Some(id),
        variable: "decision",
        sentence: format!("{id} attacked, but no attack had been proposed"),
    })
}

fn non_triviality(view: &Global<'_>) -> Option<Violation> {
    let all_arrived = view.live().count() == 2 && view.live().all(|(_, it)| it.first_missing(view.options()).is_none());
    let (id, _) = view.live().find(|(_, general)| general.decision == Some(Decision::Hold))?;
    (*view.ghost() && all_arrived).then(|| Violation {
        process: Some(id),
        variable: "decision",
        sentence: format!("{id} decided not to attack even though an attack was proposed and no message was lost"),
    })
}

fn both_decide(view: &Global<'_>) -> LivenessProgress {
    let crashed = ProcessId::all(view.count()).find(|&process| !view.is_up(process));
    if let Some(crashed) = crashed {
        return LivenessProgress::Blocked(format!("{crashed} is down"));
    }
    match view.live().find(|(_, general)| general.decision.is_none()) {
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} has not decided")),
        None => LivenessProgress::Reached,
    }
}
