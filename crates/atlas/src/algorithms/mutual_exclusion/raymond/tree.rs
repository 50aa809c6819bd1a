//! The spanning tree of a run, which the algorithm takes as given.

use super::ROOT;
use crate::sim::prelude::*;

/// Parent of each process, breadth first from the root. Whoever no link reaches gets the root.
pub fn parents(settings: &PlanSettings<'_>) -> Vec<ProcessId> {
    let graph = settings.graph();
    // The number of children is limited only in a complete graph, where that leaves no process unreached.
    let is_complete = graph.iter().all(|neighbours| neighbours.len() + 1 == graph.len());
    let max_children = if is_complete { settings.number("children") as usize } else { graph.len() };
    let (mut parents, mut reached, mut next_index) = (vec![ROOT; graph.len()], vec![ROOT], 0);
    while let Some(&parent) = reached.get(next_index) {
        let limit = reached.len() + max_children;
        for child in &graph[parent.index()] {
            if reached.len() < limit && !reached.contains(child) {
                parents[child.index()] = parent;
                reached.push(*child);
            }
        }
        next_index += 1;
    }
    parents
}

/// Whether everybody but the root has a link to its parent.
pub fn is_connected(settings: &PlanSettings<'_>) -> bool {
    settings.graph().iter().zip(&parents(settings)).skip(1).all(|(neighbours, parent)| neighbours.contains(parent))
}
