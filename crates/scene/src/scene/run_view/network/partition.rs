//! Finds the sides of a partition, for the picture and for the buttons and menus that heal it.

use crate::model::ProcessId;
use crate::scene::input::groups::{MAX_COMPARED, group_numbers};
use crate::sim::World;

/// A crowd that has fallen into more pieces than this counts as having no sides.
const MAX_SIDES_OF_CROWD: usize = 8;
/// A side of a crowd consists of the processes that this many of its members reach.
const MEMBERS_ASKED: usize = 3;

/// The side of each process in a partition, from 0, in a run of any size. It's empty if there is no partition.
pub fn partition_sides(world: &World) -> Vec<usize> {
    if world.cuts().next().is_none() || world.plan().processes <= MAX_COMPARED {
        return group_numbers(world);
    }
    let mut unplaced: Vec<ProcessId> = ProcessId::all(world.plan().processes).collect();
    let (mut sides, mut side_count, mut cuts_between) = (vec![0; unplaced.len()], 0, 0);
    while !unplaced.is_empty() {
        if side_count == MAX_SIDES_OF_CROWD {
            return Vec::new();
        }
        let members = take_side(world, &mut unplaced);
        members.iter().for_each(|member| sides[member.index()] = side_count);
        side_count += 1;
        cuts_between += 2 * members.len() * unplaced.len();
    }
    if side_count > 1 && world.cuts().size_hint().0 >= cuts_between { sides } else { Vec::new() }
}

/// Removes the first process and those on its side. Asking every member whom it reaches would take too long in a crowd.
fn take_side(world: &World, unplaced: &mut Vec<ProcessId>) -> Vec<ProcessId> {
    let mut members = vec![unplaced.remove(0)];
    for index in 0..MEMBERS_ASKED {
        let Some(&member) = members.get(index) else { break };
        unplaced.retain(|other| {
            let is_apart = world.is_cut(member, *other) && world.is_cut(*other, member);
            members.extend((!is_apart).then_some(*other));
            is_apart
        });
    }
    members
}
