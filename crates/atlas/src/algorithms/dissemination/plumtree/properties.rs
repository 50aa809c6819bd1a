//! What Plumtree promises.

use super::{Plumtree, broadcast_name};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Plumtree>] {
    const {
        &[
            Property::<Plumtree>::always("no duplication", "No process delivers the same message twice.", |view| {
                view.ghost().duplication()
            })
            .with_label("no message is delivered twice"),
            Property::<Plumtree>::always(
                "no creation",
                "Every delivered message was broadcast by its claimed sender.",
                |view| view.ghost().creation(),
            )
            .with_label("no message is made up"),
            Property::eventually(
                "everybody delivers",
                "If a correct process has a message, every process that it can reach through correct processes \
                 eventually gets that message.",
                everybody_delivers,
            )
            .with_label("every node gets every message")
            .within(|view, delay| u64::from(view.count()) * (2 * view.options().patience + 3 * delay)),
        ]
    }
}

type Global<'a> = GlobalState<'a, Plumtree>;

fn everybody_delivers(view: &Global<'_>) -> LivenessProgress {
    let member = |id: ProcessId| view.process(id).filter(|member| !member.recovered);
    for (id, process) in view.live().filter(|(_, process)| !process.recovered) {
        for neighbour in &view.options().graph[id.index()] {
            let first_missing =
                |other: &Plumtree| process.received.keys().find(|key| !other.received.contains_key(key)).copied();
            if let Some(key) = member(*neighbour).and_then(first_missing) {
                return LivenessProgress::NotYet(format!(
                    "{neighbour} doesn't have {}, but its neighbor {id} does",
                    broadcast_name(key)
                ));
            }
        }
    }
    LivenessProgress::Reached
}
