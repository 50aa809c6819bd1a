//! The released arena, as an adapter over the Network picture. The processes are where [`ArenaGeometry`] puts them.

use super::layout::ArenaGeometry;
use super::layouts::LayoutInput;
use super::process;
use super::process_fog::draw_process_fog;
use crate::faults::Fault;
use crate::model::{ProcessId, RoleStyle};
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::path::Point;
use crate::scene::input::arrangement::{ArenaArrangement, ArenaLayout, ArenaOffset};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::network::arranged::sparse_links;
use crate::scene::run_view::network::network_at;
use crate::sim::Action;

/// Draws the arena of this moment at this size.
pub fn arena(input: &SceneInput<'_>, width: f32, height: f32) -> DisplayList {
    let mut list = DisplayList::new(width, height);
    // A smaller picture shows nothing, and directions in it are undefined.
    if width < 8.0 || height < 8.0 {
        return list;
    }
    let geometry = arena_geometry(input, width, height);
    network_at(&mut list, input, &geometry.centres, geometry.disc);
    for process in ProcessId::all(input.process_count()) {
        process::draw_details(&mut list, input, &geometry, process);
        let disc = (geometry.centres[process.index()], geometry.disc);
        draw_process_fog(&mut list, input, process, disc, geometry.detailed);
    }
    list
}

/// Positions of all processes in a picture of this size.
pub fn arena_geometry(input: &SceneInput<'_>, width: f32, height: f32) -> ArenaGeometry {
    geometry_of(&input.arrangement, input, width, height)
}

fn geometry_of(arrangement: &ArenaArrangement, input: &SceneInput<'_>, width: f32, height: f32) -> ArenaGeometry {
    let count = input.process_count();
    let wants_columns = arrangement.layout == ArenaLayout::Columns || arrangement.base == ArenaLayout::Columns;
    let mut groups = partition_groups(input, false);
    let is_partitioned = !groups.is_empty();
    if wants_columns && !is_partitioned {
        groups = partition_groups(input, true);
        if groups.is_empty() {
            groups = coordinator_groups(input);
        }
    }
    let links = sparse_links(input);
    let links = links.as_deref();
    ArenaGeometry::new(
        arrangement,
        &LayoutInput { count, width, height, scale: input.scale, links, groups: &groups, parted: is_partitioned },
    )
}

/// Group of each process under the first partition in the fault script or, with `by_hand`, among the decisions. Empty
/// if there is none.
fn partition_groups(input: &SceneInput<'_>, by_hand: bool) -> Vec<u8> {
    let count = input.process_count();
    let groups_of = |action: &Action| -> Option<Vec<u8>> {
        let Action::Fault(fault) = action else { return None };
        let mut groups = vec![u8::MAX; usize::from(count)];
        let mut assign = |members: &[ProcessId], group_index: usize| {
            for member in members {
                if let Some(group) = groups.get_mut(member.index()) {
                    *group = group_index as u8;
                }
            }
        };
        let group_count = match fault {
            Fault::Partition { groups: parts, one_way: false, .. } if parts.len() <= usize::from(MAX_GROUPS) => {
                for (group_index, members) in parts.iter().enumerate() {
                    assign(members, group_index);
                }
                parts.len()
            }
            Fault::Isolate { group } => {
                assign(group, 0);
                groups.iter_mut().filter(|group| **group == u8::MAX).for_each(|group| *group = 1);
                2
            }
            _ => return None,
        };
        // A process that bridges the groups belongs to none of them.
        let is_complete = groups.iter().all(|group| *group != u8::MAX);
        (is_complete && (0..group_count).all(|group_index| groups.contains(&(group_index as u8)))).then_some(groups)
    };
    if by_hand {
        input.recording.decisions().iter().find_map(|decision| groups_of(&decision.action)).unwrap_or_default()
    } else {
        input.recording.plan().script.iter().find_map(|entry| groups_of(&entry.act)).unwrap_or_default()
    }
}

/// Greatest number of groups by which processes are laid out.
const MAX_GROUPS: u8 = 4;

/// Group of each process: 0 if it leads or coordinates from the start, else 1. Empty if all are in one group.
fn coordinator_groups(input: &SceneInput<'_>) -> Vec<u8> {
    let start = input.recording.world_at(0);
    let leads = |process| matches!(start.style(process), RoleStyle::Coordinator | RoleStyle::Leader);
    let groups: Vec<u8> = ProcessId::all(input.process_count()).map(|process| u8::from(!leads(process))).collect();
    if groups.contains(&0) && groups.contains(&1) { groups } else { Vec::new() }
}

/// The shift that puts a process at this point of a picture of this size.
pub fn shift_to(input: &SceneInput<'_>, process: ProcessId, at: Point, width: f32, height: f32) -> Option<ArenaOffset> {
    let arrangement = &input.arrangement;
    let layout = if arrangement.layout == ArenaLayout::Free { arrangement.base } else { arrangement.layout };
    let unmoved = ArenaArrangement { layout, ..ArenaArrangement::default() };
    let from = *geometry_of(&unmoved, input, width, height).centres.get(process.index())?;
    Some(super::layout::shift_to(from, at, width, height))
}
