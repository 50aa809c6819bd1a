//! The two sides of a partition.

use crate::model::ProcessId;
use crate::sim::World;

/// The processes that this one is cut off from, if a partition has left exactly two sides.
pub(in crate::session) fn other_side(world: &World, process: ProcessId) -> Option<Vec<ProcessId>> {
    let others: Vec<ProcessId> = world.cuts().filter(|(from, ..)| *from == process).map(|(_, to, _)| to).collect();
    let own_count = usize::from(world.plan().processes) - others.len();
    let is_across = |(from, to, _): &(ProcessId, ProcessId, u32)| {
        others.binary_search(from).is_ok() != others.binary_search(to).is_ok()
    };
    let has_two_sides = world.cuts().count() == 2 * own_count * others.len() && world.cuts().all(|cut| is_across(&cut));
    (has_two_sides && !others.is_empty()).then_some(others)
}
