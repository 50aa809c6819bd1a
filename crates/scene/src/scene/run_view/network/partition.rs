//! Finds the sides of a partition, for the picture and for the buttons and menus that heal it.

use crate::model::ProcessId;
use crate::scene::input::groups::{MAX_COMPARED, group_numbers};
use crate::sim::World;

/// A crowd that has fallen into more pieces than this counts as having no sides.
const MAX_SIDES_OF_CROWD: usize = 8;

/// The side of each process in a partition, from 0, in a run of any size. It's empty if there is no partition.
pub fn partition_sides(world: &World) -> Vec<usize> {
    if world.cuts().next().is_none() || world.plan().processes <= MAX_COMPARED {
        return group_numbers(world);
    }
    // The sides of a crowd are told apart by who can reach the first process of each.
    let (mut sides, mut firsts): (Vec<usize>, Vec<ProcessId>) = (Vec::new(), Vec::new());
    for process in ProcessId::all(world.plan().processes) {
        let side = firsts.iter().position(|first| !world.is_cut(*first, process) || !world.is_cut(process, *first));
        sides.push(side.unwrap_or(firsts.len()));
        firsts.extend(side.is_none().then_some(process));
        if firsts.len() > MAX_SIDES_OF_CROWD {
            return Vec::new();
        }
    }
    let sizes = (0..firsts.len()).map(|side| sides.iter().filter(|other| **other == side).count());
    let cuts_between: usize = sizes.map(|size| size * (sides.len() - size)).sum();
    if firsts.len() > 1 && world.cuts().size_hint().0 >= cuts_between { sides } else { Vec::new() }
}
