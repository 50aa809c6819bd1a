//! Two compared events in the diagram: how they are ordered, and a shortest path by which the earlier could have
//! influenced the later.

use super::caption::EdgeCaption;
use super::labels::{LabelKind, LabelLayout};
use crate::causality::CausalHop;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Path, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::causal_overlay::PairOverlay;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;

#[doc(hidden)]
pub use crate::former::items::diagram_pair::*;

/// Draws the causal path under the marks, as a broad highlight with a dark line where it follows a lane.
pub fn draw_path(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, pair: &PairOverlay) {
    let s = geometry.glyph_scale();
    let at = |event: u32, process: ProcessId| {
        geometry.point(input.time_scale().position_on_lane(event as f32, process), process.0)
    };
    let is_visible = |from: u32, to: u32, process: ProcessId, other: ProcessId| {
        let along = |event, process| geometry.along(input.time_scale().position_on_lane(event as f32, process));
        let (a, b) = (along(from, process), along(to, other));
        a.max(b) >= geometry.near_edge() && a.min(b) <= geometry.far_edge()
    };
    let (highlight, line) = (Stroke::new(Tone::Selection, 12.0 * s.max(0.6)).round(), Stroke::new(Tone::Ink0, 4.0));
    let lane_segments: Vec<_> =
        pair.lane_segments().into_iter().filter(|(who, from, to)| is_visible(*from, *to, *who, *who)).collect();
    let is_hop_visible =
        |hop: &&CausalHop| is_visible(hop.sent.event, hop.received.event, hop.sent.process, hop.received.process);
    let ends = |hop: &CausalHop| (at(hop.sent.event, hop.sent.process), at(hop.received.event, hop.received.process));
    let hops: Vec<_> = pair.hops.iter().filter(is_hop_visible).map(ends).collect();
    let lane_segments: Vec<_> = lane_segments.iter().map(|(who, from, to)| (at(*from, *who), at(*to, *who))).collect();
    for (from, to) in lane_segments.iter().chain(&hops) {
        list.line(*from, *to, highlight);
    }
    for (from, to) in &lane_segments {
        list.line(*from, *to, line);
    }
    // Elsewhere the arrows themselves are 4 px wide.
    for (from, to) in hops.iter().filter(|_| geometry.is_crowded()) {
        list.line(*from, *to, line);
    }
}

/// Marks the two events, at the edge if they are out of view, and returns a caption with their causal relation.
pub fn draw(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    pair: &PairOverlay,
    labels: &mut LabelLayout<'_>,
) -> Option<EdgeCaption> {
    let pinned = draw_endpoint(list, geometry, input, pair.pinned, true, labels);
    if let Some(position) = pinned.filter(|_| geometry.pitch > 24.0) {
        labels.add_beside(LabelKind::Act, "pinned".to_owned(), geometry.point(position, lane_of(input, pair.pinned)));
    }
    if pair.sign.is_empty() {
        return None;
    }
    draw_endpoint(list, geometry, input, pair.other, false, labels);
    let along = |event: u32| {
        geometry
            .along(input.time_scale().position_of_event(event as f32))
            .max(geometry.near_edge())
            .min(geometry.far_edge())
    };
    Some(EdgeCaption {
        along: along(pair.pinned).midpoint(along(pair.other)),
        sign: format!("{} {} {}", pair.pinned, pair.sign, pair.other),
        text: pair.sentence.clone(),
        edge: Tone::Ink0,
    })
}

fn lane_of(input: &SceneInput<'_>, event: u32) -> u16 {
    input.recording.row(event).and_then(|row| row.at_process()).map_or(0, |process| process.0)
}

/// Draws a ring around the pinned event, or an arrow at the edge for an event out of view. Returns the event's axis
/// position if it is visible.
fn draw_endpoint(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    event: u32,
    is_pinned: bool,
    labels: &mut LabelLayout<'_>,
) -> Option<f32> {
    let (position, lane) = (input.time_scale().position_of_event(event as f32), lane_of(input, event));
    let (along, s) = (geometry.along(position), geometry.scale);
    let is_before_view = along < geometry.near_edge();
    if !is_before_view && along <= geometry.far_edge() {
        let radius = 12.0 * geometry.glyph_scale().max(0.5 * s);
        for radius in [radius, radius + 3.5 * s].into_iter().filter(|_| is_pinned) {
            list.circle(geometry.point(position, lane), radius, None, Some(Stroke::new(Tone::Ink0, 1.5)));
        }
        return Some(position);
    }
    // An arrowhead along the axis, and the number of the step.
    let (edge, direction) =
        if is_before_view { (geometry.near_edge() + 4.0 * s, 1.0) } else { (geometry.far_edge() + 2.0 * s, -1.0) };
    let corner =
        |back: f32, aside: f32| geometry.screen_point(edge + direction * back * s, geometry.across(lane) + aside * s);
    list.fill_path(Path::polygon(&[corner(0.0, 0.0), corner(11.0, -7.0), corner(11.0, 7.0)]), Fill::Solid(Tone::Ink0));
    let font = Font::SECONDARY.weight(FontWeight::Strong).scaled(s);
    let text = if is_pinned { format!("pinned {event}") } else { event.to_string() };
    let (at, width) = (corner(15.0, 0.0), input.measure.width(&text, font));
    let at = match (geometry.view.vertical, is_before_view) {
        (true, _) => at + pt(-width / 2.0, if is_before_view { 8.0 * s } else { 0.0 }),
        (false, true) => at,
        (false, false) => at - pt(width, 0.0),
    };
    // With a background, since the causal path may lie under the text.
    let background = Rect::new(at.x - 3.0 * s, at.y - 9.0 * s, width + 6.0 * s, 18.0 * s);
    list.rect(background, 4.0 * s, Some(Fill::Solid(Tone::Canvas)), None);
    labels.keep_off(background);
    list.text(Text::new(text, at + pt(0.0, font.baseline_offset()), font, Tone::Ink0));
    None
}
