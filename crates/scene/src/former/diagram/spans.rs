//! Lasting conditions beside the lanes: a process that catches up, links that go down and come back, changes by hand,
//! and client operations.

use super::labels::{LabelKind, LabelLayout};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Path, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::EventKind;

pub use crate::scene::input::conditions::link_state_changes;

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
