//! What total-order broadcast by agreed numbers promises.

use super::Isis;
use crate::algorithms::broadcast::reliable::broadcast_name;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Isis>] {
    const {
        &[
            Property::<Isis>::always(
                "uniform total order",
                "Everybody delivers the same sequence: what one process has delivered is the beginning of what another \
                 one has, also if it crashes afterwards.",
                |view| view.ghost().total_order(),
            )
            .with_label("the same order for all"),
            Property::<Isis>::always("no duplication", "No message is delivered twice by a process.", |view| {
                view.ghost().deliveries().duplication()
            })
            .with_label("no message is delivered twice"),
            Property::<Isis>::always(
                "no creation",
                "What is delivered was broadcast by the process that it names.",
                |view| view.ghost().deliveries().creation(),
            )
            .with_label("no message is made up"),
            Property::eventually(
                "everybody delivers",
                "What is broadcast everybody delivers, as long as nobody crashes.",
                everybody_delivers,
            )
            .with_label("all deliver every message")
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
        Some(down) => LivenessProgress::Blocked(format!("{reason}, and {down} is crashed")),
        None => LivenessProgress::NotYet(reason),
    }
}
