//! Highlight for a few numbered events; everything else is dimmed.

use super::lanes;
use crate::scene::draw::display_list::{DisplayList, DrawItem, Fill, ItemGroup, Stroke, Text};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::{DiagramGeometry, Viewport};
use crate::scene::input::scene_input::SceneInput;

#[doc(hidden)]
pub use crate::former::items::diagram_explained::*;

/// Opacity of everything that is not part of the explanation.
const DIMMED_OPACITY: f32 = 0.3;

/// Highlights these events in a finished diagram, numbered from 1, and the messages that lead from one to a later one.
pub fn highlight(list: &mut DisplayList, input: &SceneInput<'_>, view: Viewport, events: &[u32]) {
    let geometry = DiagramGeometry::of(input, view, list.width, list.height);
    if events.is_empty() || !geometry.has_room() {
        return;
    }
    let scale = geometry.scale;
    let at = |event: u32| -> Option<Point> {
        let process = input.recording.row(event)?.at_process()?;
        Some(geometry.point(input.time_scale().position_on_lane(event as f32, process), process.0))
    };
    list.items.insert(0, DrawItem::Push(ItemGroup::Opacity(DIMMED_OPACITY)));
    list.items.push(DrawItem::Pop);
    // Names and lifelines are drawn again undimmed, so that each number can be assigned to its process.
    let mut names = DisplayList::new(list.width, list.height);
    lanes::draw_names(&mut names, &geometry, input);
    list.items.append(&mut names.items);
    list.items.push(DrawItem::Push(ItemGroup::Clip(geometry.plot())));
    for process in input.lanes() {
        let across = geometry.across(process.0);
        let (from, to) =
            (geometry.screen_point(geometry.near_edge(), across), geometry.screen_point(geometry.far_edge(), across));
        list.line(from, to, Stroke::new(Tone::Ink0, 1.5 * scale));
    }
    for message in connecting_messages(input, events) {
        let Some(row) = input.recording.message(message) else { continue };
        let from = geometry.point(input.time_scale().position_on_lane(row.sent as f32, row.id.from), row.id.from.0);
        let to = geometry.point(input.time_scale().position_on_lane(row.ended as f32, row.id.to), row.id.to.0);
        let (along, side) = ((to - from).unit(), (to - from).unit().perp());
        let tip = to - along * (if events.contains(&row.ended) { 12.0 } else { 4.0 } * scale);
        list.line(from, tip, Stroke::new(Tone::Hue(Hue::Blue), 3.0 * scale));
        for sign in [1.0, -1.0] {
            let back = tip - along * (8.0 * scale) + side * (4.5 * scale * sign);
            list.line(tip, back, Stroke::new(Tone::Hue(Hue::Blue), 3.0 * scale).round());
        }
    }
    for (number, event) in (1..).zip(events) {
        let Some(at) = at(*event) else { continue };
        list.circle(at, 11.0 * scale, Some(Fill::Solid(Tone::Selection)), Some(Stroke::new(Tone::Ink0, 2.0 * scale)));
        let font = Font::BODY.weight(FontWeight::Strong).scaled(scale);
        list.text(Text::new(number.to_string(), at + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle());
    }
    list.items.push(DrawItem::Pop);
}

/// The messages on a shortest causal path between any two of the `events` that have no third one causally between them.
fn connecting_messages(input: &SceneInput<'_>, events: &[u32]) -> Vec<u32> {
    let causal_order = input.recording.causal_order();
    let mut messages = Vec::new();
    let points: Vec<_> = events.iter().filter_map(|event| causal_order.point(*event)).collect();
    for (index, from) in points.iter().enumerate() {
        for (to_index, to) in points.iter().enumerate().skip(index + 1) {
            let between = &points[index + 1..to_index];
            let is_between = |via: &_| causal_order.precedes(*from, *via) && causal_order.precedes(*via, *to);
            if !causal_order.precedes(*from, *to) || between.iter().any(is_between) {
                continue;
            }
            for hop in causal_order.path(*from, *to).unwrap_or_default() {
                messages.extend(input.recording.row(hop.received.event).map(|row| row.message));
            }
        }
    }
    messages.sort_unstable();
    messages.dedup();
    messages
}
