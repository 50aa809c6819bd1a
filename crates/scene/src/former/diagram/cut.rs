//! Cut in the diagram: a line through all lanes with a handle on each, and the messages that make it inconsistent.

use super::caption::EdgeCaption;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, HitShape, HitTarget, Stroke};
use crate::scene::draw::path::{Path, Point};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::causal_overlay::CutOverlay;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::symbols::badge;

impl CutOverlay {
    /// Axis position at which the cut crosses a lane: between the last event inside and the first outside, as near to
    /// the anchor as possible.
    fn position_on(&self, input: &SceneInput<'_>, process: ProcessId) -> f32 {
        let at = |moment: f32| input.time_scale().position_on_lane(moment, process);
        let (last, next) = self.lanes.get(process.index()).copied().unwrap_or_default();
        let low = at(last as f32);
        let high = next.map(|next| at(next as f32));
        let margin = high.map_or(0.5, |high| ((high - low) / 2.0).clamp(0.0, 0.5));
        let anchor = at(self.anchor as f32) + 0.5;
        let position = anchor.max(low + margin);
        high.map_or(position, |high| position.min(high - margin))
    }

    fn tone(&self) -> Tone {
        Tone::Hue(if self.torn.is_empty() { Hue::Magenta } else { Hue::Red })
    }
}

/// Points of the cut's line, from before the first lane to after the last.
fn line_points(geometry: &DiagramGeometry, input: &SceneInput<'_>, cut: &CutOverlay) -> Vec<Point> {
    let (start, end) = geometry.extent();
    let along = |process| geometry.along(cut.position_on(input, process));
    let lanes = input.lanes();
    let mut points = Vec::with_capacity(lanes.len() + 2);
    points.extend(lanes.first().map(|first| geometry.screen_point(along(*first), start)));
    points.extend(lanes.iter().map(|process| geometry.screen_point(along(*process), geometry.across(process.0))));
    points.extend(lanes.last().map(|last| geometry.screen_point(along(*last), end)));
    points
}

/// Tints the past side of the cut. To be drawn under the marks.
pub fn tint(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, cut: &CutOverlay) {
    let mut points = line_points(geometry, input, cut);
    let (start, end) = geometry.extent();
    points
        .extend([geometry.screen_point(geometry.near_edge(), end), geometry.screen_point(geometry.near_edge(), start)]);
    list.faded(0.08, |list| list.fill_path(Path::polygon(&points), Fill::Solid(cut.tone())));
}

/// Draws the cut's line, its handles, and a sign on each message that is received inside but sent outside. To be drawn
/// over the marks.
pub fn draw(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    cut: &CutOverlay,
) -> EdgeCaption {
    let points = line_points(geometry, input, cut);
    let dash = if cut.torn.is_empty() { Dash::None } else { Dash::Slow };
    list.polyline(points.clone(), Stroke::new(cut.tone(), 3.0).dash(dash).round());
    // Small where steps are narrow, so that events can still be seen between two of them.
    let (s, radius) = (geometry.scale, (geometry.view.per_step * 0.33).clamp(4.0, 6.5 * geometry.scale));
    for serial in &cut.torn {
        if let Some(row) = input.recording.message(*serial) {
            let at = |event: u32, lane: ProcessId| {
                geometry.point(input.time_scale().position_on_lane(event as f32, lane), lane.0)
            };
            let middle = at(row.sent, row.id.from).lerp(at(row.ended, row.id.to), 0.5);
            badge::draw_backwards_sign(list, middle, s, Tone::Hue(Hue::Red));
        }
    }
    // Crowded lanes have no handles; the keyboard still moves the cut.
    for (process, &at) in input.lanes().into_iter().zip(points.iter().skip(1)).filter(|_| !geometry.is_crowded()) {
        let is_selected = input.selection == Selection::Process(process);
        let fill = if is_selected || input.hover == Some(HitTarget::Handle(u32::from(process.0))) {
            Tone::Selection
        } else {
            Tone::Canvas
        };
        list.circle(at, radius, Some(Fill::Solid(fill)), Some(Stroke::new(cut.tone(), 2.5)));
        let label = format!(
            "Cut handle for {process}, just after step {}. Drag it along the lane, or select {process} and press < \
             or >.",
            cut.lanes[process.index()].0
        );
        list.hit(HitShape::Circle(at, radius), HitTarget::Handle(u32::from(process.0)), label);
    }
    let last = points.last().copied().unwrap_or_default();
    EdgeCaption {
        along: if geometry.view.vertical { last.y } else { last.x },
        sign: String::new(),
        text: cut.sentence.clone(),
        edge: cut.tone(),
    }
}
