//! What the echo algorithm promises.

use super::{Echo, Indication, Wave};
use crate::sim::prelude::*;

/// Processes that each wave has reached, by its initiator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    reached: Map<ProcessId, Set<ProcessId>>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Started => _ = self.reached.insert(process, Set::from([process])),
            Indication::Joined { initiator, .. } => {
                self.reached.get_or_insert_with(initiator, Set::new).insert(process);
            }
            Indication::Decided { .. } => {}
        }
    }
}

pub fn all() -> &'static [Property<Echo>] {
    const {
        &[
            Property::always(
                "all have heard",
                "When an initiator decides, its wave has visited every reachable node.",
                all_have_heard,
            )
            .with_label("no initiator decides too early"),
            Property::always(
                "the parents form a tree",
                "Following parent pointers from any node leads to the initiator.",
                parents_form_tree,
            )
            .with_label("the parents form a tree"),
            Property::eventually(
                "the wave returns",
                "If no node crashes, every initiator eventually decides.",
                wave_returns,
            )
            .with_label("the initiator decides")
            .within(|view, delay| 2 * u64::from(view.count()) * delay),
        ]
    }
}

type Global<'a> = GlobalState<'a, Echo>;

fn all_have_heard(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    process.waves.get(&id).filter(|wave| wave.is_over)?;
    let reached = view.ghost().reached.get(&id)?;
    let missed = reachable_from(&view.options().graph, id).into_iter().find(|process| !reached.contains(process))?;
    let sentence = format!("{id} has decided, but its wave hasn’t reached {missed}");
    Some(Violation { process: Some(id), variable: "missing", sentence })
}

/// Everybody to whom links lead from this process.
fn reachable_from(graph: &[Vec<ProcessId>], from: ProcessId) -> Vec<ProcessId> {
    let mut found = vec![from];
    let mut next_index = 0;
    while let Some(&process) = found.get(next_index) {
        let unseen = graph[process.index()].iter().filter(|neighbour| !found.contains(neighbour));
        let unseen: Vec<ProcessId> = unseen.copied().collect();
        found.extend(unseen);
        next_index += 1;
    }
    found
}

fn parents_form_tree(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    let parent = |initiator: &ProcessId, process: ProcessId| view.process(process)?.waves.get(initiator)?.parent;
    let has_broken_tree = |(initiator, _): &(&ProcessId, &Wave)| {
        let mut current = id;
        for _ in 0..view.count() {
            match parent(initiator, current) {
                Some(ancestor) => current = ancestor,
                None => return current != **initiator && view.is_up(current),
            }
        }
        true
    };
    let (initiator, _) = process.waves.iter().find(has_broken_tree)?;
    let sentence = format!("following parent pointers from {id} doesn’t lead to the initiator {initiator}");
    Some(Violation { process: Some(id), variable: "parent", sentence })
}

fn wave_returns(view: &Global<'_>) -> LivenessProgress {
    let waits = |(id, process): &(ProcessId, &Echo)| process.waves.get(id).is_some_and(|wave| !wave.is_over);
    let Some((id, _)) = view.live().find(waits) else { return LivenessProgress::Reached };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(down) => LivenessProgress::Blocked(format!("{id}'s wave hasn’t returned, and {down} is down")),
        None => LivenessProgress::NotYet(format!("{id}'s wave hasn’t returned")),
    }
}
