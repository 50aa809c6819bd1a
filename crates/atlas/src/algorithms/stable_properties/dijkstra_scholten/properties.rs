//! What Dijkstra and Scholten's detection of termination promises.

use super::{DijkstraScholten, ROOT};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<DijkstraScholten>] {
    const {
        &[
            Property::always(
                "the end is the end",
                "When the root announces termination, every process is passive and no task is in flight.",
                no_false_termination,
            )
            .with_label("no false termination"),
            Property::always(
                "one tree",
                "Except for the root, every engaged process (one that is in the tree) has an engaged parent.",
                one_tree,
            )
            .with_label("engaged processes form a tree"),
            Property::eventually(
                "the end is announced",
                "Once the computation has terminated, the root eventually announces it.",
                end_is_announced,
            )
            .with_label("termination is detected")
            .within(|view, delay| MAX_TASKS * (view.options().work + 2 * delay)),
        ]
    }
}

/// Greatest number of tasks in a computation.
const MAX_TASKS: u64 = 30;

type Global<'a> = GlobalState<'a, DijkstraScholten>;

pub(super) fn no_false_termination(view: &Global<'_>) -> Option<Violation> {
    view.process(ROOT).filter(|root| root.announced)?;
    if let Some((id, _)) = view.live().find(|(_, process)| !process.tasks.is_empty()) {
        let sentence = format!("{ROOT} announced termination while {id} was still active");
        return Some(Violation { process: Some(id), variable: "tasks", sentence });
    }
    let (sent, received) = view.live().fold((0, 0), |(sent, received), (_, process)| {
        (sent + process.sent_count.0, received + process.received_count.0)
    });
    let all_up = view.live().count() == usize::from(view.count());
    (all_up && sent > received).then(|| {
        let sentence = format!("{ROOT} announced termination while a TASK was still in flight");
        Violation { process: Some(ROOT), variable: "announced", sentence }
    })
}

fn one_tree(view: &Global<'_>) -> Option<Violation> {
    let is_orphan = |(_, process): &(ProcessId, &DijkstraScholten)| {
        let parent = process.parent.filter(|_| process.engaged).and_then(|parent| view.process(parent));
        parent.is_some_and(|parent| !parent.engaged)
    };
    let (id, process) = view.live().find(is_orphan)?;
    let sentence = format!("{id} is in the tree, but its parent {} has already left", process.parent.to_value());
    Some(Violation { process: Some(id), variable: "parent", sentence })
}

fn end_is_announced(view: &Global<'_>) -> LivenessProgress {
    let engaged = view.live().find(|(_, process)| process.engaged);
    let Some((id, _)) = engaged else {
        // Only the root announces the end.
        return match view.is_up(A) {
            true => LivenessProgress::Reached,
            false => LivenessProgress::Blocked(format!("{A} is down, and only the root can announce termination")),
        };
    };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(down) => LivenessProgress::Blocked(format!("{id} is still in the tree, and {down} is down")),
        None => LivenessProgress::NotYet(format!("{id} is still in the tree")),
    }
}
