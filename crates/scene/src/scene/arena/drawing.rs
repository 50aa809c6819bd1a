//! The arena: processes where the layout puts them, messages flying between them. It shows the same moment as the
//! diagram.

use super::changes;
use super::layout::{ArenaGeometry, MAX_DETAILED_PROCESSES};
use super::layouts::LayoutInput;
use super::messages::Traffic;
use super::partition::{self, PartitionLine};
use super::process;
use super::quorum;
use crate::faults::Fault;
use crate::model::{ProcessId, RoleStyle};
use crate::scene::draw::display_list::{Dash, DisplayList, HitShape, HitTarget, Stroke};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::arrangement::{ArenaArrangement, ArenaLayout, ArenaOffset};
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::sim::Action;

/// Greatest number of processes among which missing links are looked for: a plan cannot hold the rules for more.
const MAX_SPARSE_PROCESSES: u16 = 64;

/// Draws the arena of this moment at this size.
pub fn arena(input: &SceneInput<'_>, width: f32, height: f32) -> DisplayList {
    let mut list = DisplayList::new(width, height);
    // A smaller picture shows nothing, and directions in it are undefined.
    if width < 8.0 || height < 8.0 {
        return list;
    }
    let geometry = arena_geometry(input, width, height);
    let seam = partition::find_line(input, &geometry, width, height);
    let quorum_labels = quorum::draw(&mut list, input, &geometry);
    draw_links(&mut list, input, &geometry, seam.as_ref());
    if let Some(seam) = &seam {
        seam.draw(&mut list, geometry.scale);
    }
    let mut details_list = DisplayList::new(width, height);
    let details: Vec<Option<Rect>> = ProcessId::all(input.process_count())
        .map(|process| process::draw_details(&mut details_list, input, &geometry, process))
        .collect();
    let mut taken: Vec<Rect> = details.iter().flatten().copied().collect();
    let traffic = Traffic::new(input, &geometry, seam.as_ref(), &taken);
    // Trails are drawn under the text.
    traffic.draw_trails(&mut list);
    list.items.append(&mut details_list.items);
    partition::draw_group_names(&mut list, input, &geometry, seam.as_ref(), &mut taken);
    for label in &quorum_labels {
        label.draw(&mut list, input, &geometry, &mut taken);
    }
    // Without cards, tokens are drawn first, so that they do not cover the names of processes.
    if !geometry.detailed {
        traffic.draw_messages(&mut list, &[]);
    }
    for process in ProcessId::all(input.process_count()) {
        process::draw_process(&mut list, input, &geometry, process);
    }
    let links = if input.changes && geometry.detailed { link_lines(input, &geometry) } else { Vec::new() };
    let change_notes = changes::lay_out(&traffic, &details, &taken, &links, pt(width, height));
    taken.extend(change_notes.as_ref().map(|change_notes| change_notes.area));
    if geometry.detailed {
        traffic.draw_messages(&mut list, &taken);
    } else {
        process::draw_ring_names(&mut list, input, &geometry);
    }
    if let Some(change_notes) = change_notes {
        change_notes.draw(&mut list, input);
    }
    list
}

/// Positions of all processes in a picture of this size.
pub fn arena_geometry(input: &SceneInput<'_>, width: f32, height: f32) -> ArenaGeometry {
    geometry_of(&input.arrangement, input, width, height)
}

fn geometry_of(arrangement: &ArenaArrangement, input: &SceneInput<'_>, width: f32, height: f32) -> ArenaGeometry {
    let count = input.process_count();
    let all_pairs = || ProcessId::all(count).flat_map(move |a| ProcessId::all(count).map(move |b| (a, b)));
    let linked = |a: ProcessId, b: ProcessId| is_linked(input, a, b);
    let is_sparse = count <= MAX_SPARSE_PROCESSES && all_pairs().any(|(a, b)| a < b && !linked(a, b));
    let links: Vec<(ProcessId, ProcessId)> =
        if is_sparse { all_pairs().filter(|(a, b)| a < b && linked(*a, *b)).collect() } else { Vec::new() };
    let wants_columns = arrangement.layout == ArenaLayout::Columns || arrangement.base == ArenaLayout::Columns;
    let mut groups = partition_groups(input, false);
    let is_partitioned = !groups.is_empty();
    if wants_columns && !is_partitioned {
        groups = partition_groups(input, true);
        if groups.is_empty() {
            groups = coordinator_groups(input);
        }
    }
    let links = is_sparse.then_some(links.as_slice());
    ArenaGeometry::new(
        arrangement,
        &LayoutInput { count, width, height, scale: input.scale, links, groups: &groups, parted: is_partitioned },
    )
}

/// Does the algorithm use the link between two processes, and is there one?
fn is_linked(input: &SceneInput<'_>, a: ProcessId, b: ProcessId) -> bool {
    let id_distance = a.0.abs_diff(b.0);
    let is_used = !input.world.algorithm().is_ring() || id_distance == 1 || id_distance + 1 == input.process_count();
    is_used && (input.world.has_link(a, b) || input.world.has_link(b, a))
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

/// The lines of all links.
fn link_lines(input: &SceneInput<'_>, geometry: &ArenaGeometry) -> Vec<(Point, Point)> {
    let all = || ProcessId::all(input.process_count());
    let pairs = all().flat_map(|a| all().filter(move |b| a < *b).map(move |b| (a, b)));
    let lines = pairs.filter(|(a, b)| is_linked(input, *a, *b)).map(|(a, b)| geometry.link_path(a, b).line(0.0, 1.0));
    lines.flat_map(|line| line.windows(2).map(|ends| (ends[0], ends[1])).collect::<Vec<_>>()).collect()
}

fn draw_links(list: &mut DisplayList, input: &SceneInput<'_>, geometry: &ArenaGeometry, seam: Option<&PartitionLine>) {
    let count = input.process_count();
    let s = geometry.scale;
    let mut cut_marks: Vec<Point> = Vec::new();
    let pairs = || ProcessId::all(count).flat_map(move |a| (a.0 + 1..count).map(move |b| (a, ProcessId(b))));
    // With many processes, links are drawn only if the topology is sparse.
    let is_crowded = count > MAX_SPARSE_PROCESSES
        || count > MAX_DETAILED_PROCESSES
            && !geometry.detailed
            && pairs().filter(|(a, b)| is_linked(input, *a, *b)).count() > 2 * usize::from(count);
    if is_crowded && input.world.cuts().next().is_none() && !matches!(input.selection, Selection::Link(..)) {
        return;
    }
    for from in ProcessId::all(count) {
        for to in ProcessId::all(count).filter(|to| *to > from) {
            let (is_cut_forward, is_cut_back) = (input.world.is_cut(from, to), input.world.is_cut(to, from));
            let is_selected =
                matches!(input.selection, Selection::Link(x, y) if (x, y) == (from, to) || (y, x) == (from, to));
            if is_crowded && !is_selected || !is_linked(input, from, to) {
                continue;
            }
            let path = geometry.link_path(from, to);
            if is_selected {
                list.polyline(path.line(0.0, 1.0), Stroke::new(Tone::Selection, 8.0));
            }
            if is_crowded {
                continue;
            }
            let crosses_seam = is_cut_forward && is_cut_back && seam.is_some_and(|seam| seam.separates(from, to));
            let stroke = Stroke::new(Tone::Hairline, 1.0);
            if crosses_seam {
                list.polyline(path.line(0.0, 1.0), stroke.dash(Dash::Dots));
            } else if is_cut_forward || is_cut_back {
                list.polyline(path.line(0.0, 1.0), stroke.dash(Dash::Dots));
                // Where links cross, their seams would lie on each other.
                let is_clear = |fraction: &f32| {
                    let at = path.at(*fraction);
                    cut_marks.iter().all(|mark| mark.distance(at) > 26.0 * s)
                        && geometry.centres.iter().all(|centre| centre.distance(at) > geometry.disc + 18.0 * s)
                };
                let fraction = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74].into_iter().find(is_clear).unwrap_or(0.5);
                cut_marks.push(path.at(fraction));
                draw_cut_mark(
                    list,
                    (path.at(fraction), path.direction(fraction).unit()),
                    is_cut_forward,
                    is_cut_back,
                    s,
                );
            } else {
                list.polyline(path.line(0.0, 1.0), stroke);
            }
            let label = match (is_cut_forward, is_cut_back) {
                (true, true) => format!("link between {from} and {to}, cut"),
                (true, false) => format!("link between {from} and {to}, cut from {from} to {to}"),
                (false, true) => format!("link between {from} and {to}, cut from {to} to {from}"),
                (false, false) => format!("link between {from} and {to}"),
            };
            let line = path.inset(geometry.disc + 12.0).line(0.0, 1.0);
            for pair in line.windows(2) {
                list.hit(HitShape::Segment(pair[0], pair[1]), HitTarget::Link(from.0, to.0), label.clone());
            }
        }
    }
}

/// Draws a short seam across a cut link. If only one direction is cut, an arrow shows the other.
fn draw_cut_mark(
    list: &mut DisplayList,
    (middle, along): (Point, Point),
    is_cut_forward: bool,
    back: bool,
    scale: f32,
) {
    let across = along.perp() * (9.0 * scale);
    list.line(middle - along * 5.0, middle + along * 5.0, Stroke::new(Tone::Canvas, 4.0));
    crate::scene::symbols::mark::seam(list, middle - across, middle + across, scale * 0.8);
    if is_cut_forward != back {
        let uncut_direction = if is_cut_forward { along * -1.0 } else { along };
        let tip = middle + uncut_direction * (14.0 * scale);
        let wing = uncut_direction.perp() * (4.0 * scale);
        let back = tip - uncut_direction * (7.0 * scale);
        list.polyline(vec![back + wing, tip, back - wing], Stroke::new(Tone::Ink0, 1.5).round());
    }
}

/// The shift that puts a process at this point of a picture of this size.
pub fn shift_to(input: &SceneInput<'_>, process: ProcessId, at: Point, width: f32, height: f32) -> Option<ArenaOffset> {
    let arrangement = &input.arrangement;
    let layout = if arrangement.layout == ArenaLayout::Free { arrangement.base } else { arrangement.layout };
    let unmoved = ArenaArrangement { layout, ..ArenaArrangement::default() };
    let from = *geometry_of(&unmoved, input, width, height).centres.get(process.index())?;
    Some(super::layout::shift_to(from, at, width, height))
}
