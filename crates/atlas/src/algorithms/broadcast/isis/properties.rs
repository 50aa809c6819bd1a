//! What total-order broadcast by agreed numbers promises.

use super::Isis;
use crate::algorithms::broadcast::reliable::broadcast_name;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Isis>] {
    const {
        &[
            Property::<Isis>::always(
                "uniform total order",
                "All processes deliver messages in the same order. For any two processes, even ones that crash later, \
                 the sequence that one delivers is a prefix of the other’s.",
                |view| view.ghost().total_order(),
            )
            .with_label("total order"),
            Property::<Isis>::always("no duplication", "No process delivers the same message twice.", |view| {
                view.ghost().deliveries().duplication()
            })
            .with_label("no message is delivered twice"),
            Property::<Isis>::always(
                "no creation",
                "Every delivered message was broadcast by its claimed sender.",
                |view| view.ghost().deliveries().creation(),
            )
            .with_label("only sent messages are delivered"),
            Property::eventually(
                "everybody delivers",
                "If no process crashes, every process delivers every broadcast message.",
                everybody_delivers,
            )
            .with_label("every message is delivered")
            .within(|_, delay| 3 * delay),
        ]
    }
}

fn everybody_delivers(view: &GlobalState<'_, Isis>) -> LivenessProgress {
    let members = || view.live().filter(|(_, process)| !process.recovered);
    let reason = view.ghost().deliveries().all().find_map(|(key, delivered_by)| {
        let (id, _) = members().find(|(id, _)| !delivered_by.contains(id))?;
        Some(format!("{id} has not delivered {}", broadcast_name(key)))
    });
    let Some(reason) = reason else { return LivenessProgress::Reached };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(down) => LivenessProgress::Blocked(format!("{reason}, and {down} has crashed")),
        None => LivenessProgress::NotYet(reason),
    }
}
