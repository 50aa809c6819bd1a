//! Abandoned future: the events that an action in the past has replaced, dotted and hollow, a little below the lanes. A
//! fork that is compared with another is laid over it in the same way.
//!
//! Only what differs is drawn. What happens in both is there already, in full.

use super::event::glyph_of;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, Rect};
use crate::scene::draw::text::{Font, FontWeight, fit};
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::{AbandonedFuture, SceneInput};
use crate::scene::input::time_scale::TimeScale;
use crate::scene::symbols::mark::FUTURE_OPACITY;
use crate::sim::DeliveryStatus;
use crate::trace::NEVER;

#[doc(hidden)]
pub use crate::former::items::diagram_abandoned::*;

/// Opacity of an abandoned future.
const OPACITY: f32 = 0.42;

/// Draws the abandoned future, if there is one, under the shown run.
pub fn draw_abandoned(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>) {
    let Some(abandoned) = input.abandoned_future() else { return };
    list.faded(OPACITY, |list| {
        draw_other_run(list, geometry, abandoned, &input.time_scale().over(abandoned.recording), f32::INFINITY)
    });
    draw_fork_label(list, geometry, input, abandoned);
}

/// Offset from its lane at which an event of another run is drawn.
pub(super) fn other_run_offset(geometry: &DiagramGeometry) -> Point {
    geometry.screen_point(0.0, (0.2 * geometry.pitch).min(9.0 * geometry.scale))
}

/// Draws the events that only the other run has, positioned by its `time_scale`. Events after `moment` are paler.
pub(super) fn draw_other_run(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    abandoned: &AbandonedFuture<'_>,
    time_scale: &TimeScale<'_>,
    moment: f32,
) {
    let (from, to) = time_scale.visible_events(geometry);
    let events = &abandoned.events;
    let visible = &events[events.partition_point(|event| *event < from)..events.partition_point(|event| *event <= to)];
    let glyph_scale = geometry.glyph_scale();
    let offset = other_run_offset(geometry);
    let at = |event: u32, process: ProcessId| {
        let position = time_scale.position_on_lane(event as f32, process);
        geometry.point(position, process.0) + offset
    };
    let is_only_in_other = |event: u32| events.binary_search(&event).is_ok();
    let opacity = |event: u32| if event as f32 > moment { FUTURE_OPACITY } else { 1.0 };
    draw_lanes(list, geometry, abandoned, &at);
    if !geometry.is_crowded() {
        for message in abandoned.recording.sent_between(from.max(abandoned.base + 1), to) {
            let Some(row) = abandoned.recording.message(message) else { continue };
            let arrives = matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored) && row.ended != NEVER;
            let is_shown = geometry.has_lane(row.id.from.0) && geometry.has_lane(row.id.to.0);
            if arrives && is_shown && (is_only_in_other(row.sent) || is_only_in_other(row.ended)) {
                let (start, end) = (at(row.sent, row.id.from), at(row.ended, row.id.to));
                list.faded(opacity(row.ended), |list| draw_message(list, start, end, glyph_scale));
            }
        }
    }
    for &event in visible {
        let Some(row) = abandoned.recording.row(event) else { continue };
        let Some(process) = row.at_process().filter(|process| geometry.has_lane(process.0)) else { continue };
        let at = at(event, process);
        list.faded(opacity(event), |list| match geometry.is_crowded() {
            true => list.circle(at, 1.6, None, Some(Stroke::new(Tone::Ink1, 0.75))),
            false => list.glyph(glyph_of(row, at, Tone::Ink1).size(13.0 * glyph_scale).hollow(true)),
        });
        list.hit(HitShape::Circle(at, 6.0 * glyph_scale), HitTarget::Other(event), "");
    }
}

/// A dotted line a little below each lane on which something would have happened.
fn draw_lanes(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    abandoned: &AbandonedFuture<'_>,
    at: &impl Fn(u32, ProcessId) -> Point,
) {
    let causal_order = abandoned.recording.causal_order();
    for process in ProcessId::all(abandoned.recording.plan().processes).filter(|process| geometry.has_lane(process.0)) {
        let lane = causal_order.events_of(process);
        let Some(&last) = lane.last().filter(|last| **last > abandoned.base) else { continue };
        let stroke = Stroke::new(Tone::Ink1, 1.25).dash(Dash::Dots);
        list.line(at(abandoned.base, process), at(last, process), stroke);
    }
}

/// A message that would have arrived.
fn draw_message(list: &mut DisplayList, from: Point, to: Point, glyph_scale: f32) {
    let along = (to - from).unit();
    let tip = to - along * (6.0 * glyph_scale);
    list.line(from, tip, Stroke::new(Tone::Ink1, 1.25).dash(Dash::Dots));
    let (back, side) = (tip - along * (5.0 * glyph_scale), along.perp() * (3.0 * glyph_scale));
    list.polyline(vec![back + side, tip, back - side], Stroke::new(Tone::Ink1, 1.25));
}

/// Marks the start of the abandoned future.
fn draw_fork_label(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    abandoned: &AbandonedFuture<'_>,
) {
    let along = geometry.along(input.time_scale().position_of_event(abandoned.base as f32 + 0.5));
    if along < geometry.near_edge() || along > geometry.far_edge() || geometry.is_crowded() {
        return;
    }
    let (start, end) = geometry.extent();
    list.line(
        geometry.screen_point(along, start),
        geometry.screen_point(along, end),
        Stroke::new(Tone::Ink1, 1.0).dash(Dash::Of(1.0, 5.0)),
    );
    let font = Font::MARK.weight(FontWeight::Strong).scaled(geometry.scale);
    let text = fit(input.measure, &format!("was: {}", abandoned.name), font, 190.0 * geometry.scale).into_owned();
    // Beside the playhead, not under it.
    let label_px = geometry.along(input.time_scale().position_of_event(input.moment)).max(along) + 8.0 * geometry.scale;
    let at = geometry.screen_point(label_px, end + 4.0 * geometry.scale);
    let width = input.measure.width(&text, font);
    let background = Rect::new(at.x - 3.0, at.y - font.size, width + 6.0, font.size + 5.0);
    list.rect(background, 3.0, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots)));
    list.text(Text::new(text, at, font, Tone::Ink1));
}
