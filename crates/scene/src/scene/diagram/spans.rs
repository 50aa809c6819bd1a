//! Lasting conditions beside the lanes: a process that catches up, links that go down and come back, changes by hand,
//! and client operations.

use super::labels::{LabelKind, LabelLayout};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Path, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{EventKind, World};

#[doc(hidden)]
pub use crate::former::items::diagram_spans::*;

/// Greatest number of a process's events that are searched for its last recovery.
const MAX_LOOKBACK: usize = 64;

/// If the process has recovered and received nothing up to `event`: the event of its first delivery, or `u32::MAX` if
/// there is none. Else `None`.
pub fn catching_up(input: &SceneInput<'_>, process: ProcessId, event: u32) -> Option<u32> {
    let causal_order = input.recording.causal_order();
    let lane = causal_order.events_of(process);
    let kind = |event: u32| input.recording.row(event).map(|row| row.kind);
    let until = lane.partition_point(|own_event| *own_event <= event);
    let just_recovered = lane[..until].iter().rev().take(MAX_LOOKBACK).find_map(|own_event| match kind(*own_event) {
        Some(EventKind::Deliver) => Some(false),
        Some(EventKind::Recover) => Some(true),
        _ => None,
    });
    if just_recovered != Some(true) {
        return None;
    }
    let next_delivery = lane[until..].iter().find(|own_event| kind(**own_event) == Some(EventKind::Deliver));
    Some(next_delivery.copied().unwrap_or(u32::MAX))
}

/// Each event at which the link between two processes changes, with whether `a` to `b` and `b` to `a` are down.
/// `worlds` are those in which a link was cut or healed; a flapping link also changes in between.
pub fn link_state_changes(
    input: &SceneInput<'_>,
    (a, b): (ProcessId, ProcessId),
    worlds: &[(u32, std::rc::Rc<World>)],
    to: u32,
) -> Vec<(u32, (bool, bool))> {
    let plan = input.recording.plan();
    let any_link_flaps = plan.network.flap.is_some()
        || plan.links.iter().any(|rule| rule.network.is_some_and(|network| network.flap.is_some()));
    let severed = |world: &World, from: ProcessId, to: ProcessId| world.cuts().any(|(f, t, _)| (f, t) == (from, to));
    let mut changes: Vec<(u32, (bool, bool))> = Vec::new();
    let mut add = |event: u32, state: (bool, bool)| {
        if changes.last().is_none_or(|(_, last)| *last != state) {
            changes.push((event, state));
        }
    };
    for (index, (event, world)) in worlds.iter().enumerate() {
        if !any_link_flaps {
            add(*event, (world.is_cut(a, b), world.is_cut(b, a)));
            continue;
        }
        let cut = (severed(world, a, b), severed(world, b, a));
        let until = worlds.get(index + 1).map_or(to + 1, |(event, _)| *event);
        for (event, row) in input.recording.rows(*event, until.saturating_sub(1)) {
            add(event, (cut.0 || world.is_down(a, b, row.at), cut.1 || world.is_down(b, a, row.at)));
        }
    }
    changes
}

/// Draws a bar under the lane for each client operation of a counterexample, from its request to its answer.
pub(super) fn draw_calls(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>) {
    let thickness = (14.0 * geometry.scale).min(0.5 * geometry.pitch);
    for (process, start, end) in input.call_spans() {
        let position = |moment: f32| input.time_scale().position_on_lane(moment, process);
        let (from, to) = (position(start as f32), position(end.map_or(input.moment + 0.7, |end| end as f32)));
        let bar = geometry.span(from, to, geometry.across(process.0) - 0.5 * thickness, thickness);
        list.rect(bar, 3.0, Some(Fill::Solid(Tone::Wash(Hue::Blue))), Some(Stroke::new(Tone::Ink2, 1.0)));
    }
}

/// A thin bracket along the lanes' edge over what was changed by hand.
pub fn draw_edit_bracket(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    labels: &mut LabelLayout<'_>,
) {
    if input.viewpoint().is_some() || input.incident().is_some() {
        return;
    }
    let decisions = input.recording.decisions();
    let (Some(first), Some(last)) = (decisions.first(), decisions.last()) else { return };
    let s = geometry.scale;
    let along = |after: u32| {
        geometry.along(input.time_scale().position_of_event((after + 1).min(input.recording.last()) as f32))
    };
    let (start, end) = (along(first.after), along(last.after));
    let end = end.max(start + 12.0 * s);
    if end < geometry.near_edge() || start > geometry.far_edge() {
        return;
    }
    let edge = if geometry.view.vertical { 48.0 } else { 38.0 } * s;
    let ends = [start.max(geometry.near_edge()), end.min(geometry.far_edge())];
    let points = [(ends[0], 5.0), (ends[0], 0.0), (ends[1], 0.0), (ends[1], 5.0)];
    let points = points.map(|(along, inset)| geometry.screen_point(along, edge + inset * s)).to_vec();
    list.polyline(points, Stroke::new(Tone::Ink0, 1.25));
    if start >= geometry.near_edge() {
        let corner = geometry.screen_point(start, edge);
        let tab = [corner, corner + geometry.screen_point(6.0 * s, 0.0), corner + geometry.screen_point(0.0, 6.0 * s)];
        list.fill_path(Path::polygon(&tab), Fill::Solid(Tone::Ink0));
        labels.add_beside(LabelKind::Act, "changed here".to_owned(), corner + pt(0.0, 2.0 * s));
    }
}
