//! The space-time diagram: a lane for each process, a glyph for each event, an arrow for each message.
//!
//! Events up to the playhead are drawn in full, later ones pale. The cost is bounded by what is visible, not by what
//! was recorded.

use super::event::{TAB_LENGTH, glyph_of, mark_state};
use super::event_timestamps::stamp;
use super::labels::LabelLayout;
use super::signs::signs;
use super::{
    abandoned, arrow_states, caption, cut, density, event_slide, fog, folded, hidden_lanes, labels, lanes, messages,
    pair, spans, timeline,
};
use crate::model::{IndicationKind, ProcessId};
use crate::scene::draw::display_list::{
    Dash, DisplayList, DrawItem, Fill, Glyph, HitShape, HitTarget, ItemGroup, Stroke,
};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::{DetailLevel, DiagramGeometry, Viewport};
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::symbols::batch::MarkBatch;
use crate::scene::symbols::mark::{CONCURRENT_OPACITY, FUTURE_OPACITY, MarkState, draw_future_mark, fault_icon, mark};
use crate::scene::words::{recorded, sentence};
use crate::sim::{EventKind, EventRow, NO_MESSAGE, NO_PROCESS, flags};
use crate::trace::density::{is_decision, is_rare};

/// Draws the diagram of this moment at this size.
pub fn space_time(input: &SceneInput<'_>, view: Viewport, width: f32, height: f32) -> DisplayList {
    space_time_in(input, DiagramGeometry::of(input, view, width, height))
}

/// Draws the diagram of this moment with a geometry that the caller has chosen.
pub(super) fn space_time_in(input: &SceneInput<'_>, geometry: DiagramGeometry) -> DisplayList {
    let view = geometry.view;
    let mut list = DisplayList::new(geometry.width, geometry.height);
    if !geometry.has_room() {
        return list;
    }
    let (from, to) = input.time_scale().visible_events(&geometry);
    lanes::draw_names(&mut list, &geometry, input);
    let mut labels = LabelLayout::new(input, label_bounds(&geometry));
    if view.vertical {
        // In the vertical layout, labels could cover the clock skews under the lanes' names.
        let skews = input.lanes().into_iter().filter_map(|process| lanes::skew(&geometry, input, process));
        skews.for_each(|(_, badge)| labels.keep_off(badge));
    }
    let first_hit = list.hits.len();
    list.items.push(DrawItem::Push(ItemGroup::Clip(geometry.plot())));
    let level = geometry.level(input.time_scale().steps_between(from, to));
    let mut lane_labels = Vec::new();
    if level == DetailLevel::Density {
        density::draw(&mut list, &geometry, input, from, to);
        fog::draw_fog(&mut list, &geometry, input);
    } else {
        spans::draw_calls(&mut list, &geometry, input);
        lane_labels = lanes::draw(&mut list, &geometry, input, (from, to), &mut labels);
        folded::draw(&mut list, &geometry, input, from, to);
        fog::draw_fog(&mut list, &geometry, input);
        timeline::ticks(&mut list, &geometry, input, from, to);
        abandoned::draw_abandoned(&mut list, &geometry, input);
    }
    let causal = input.causal.clone().unwrap_or_default();
    if let Some(cut) = &causal.cut {
        cut::tint(&mut list, &geometry, input, cut);
    }
    if let Some(pair) = &causal.pair {
        pair::draw_path(&mut list, &geometry, input, pair);
    }
    timeline::draw_playhead_line(&mut list, &geometry, input, &mut labels);
    if level == DetailLevel::Density {
        draw_selection(&mut list, &geometry, input, &mut labels);
    } else {
        draw_marks(&mut list, &geometry, input, (from, to), level, &mut labels);
    }
    for label in lane_labels {
        let at = geometry.screen_point(label.along, geometry.across(label.process.0));
        // Under the lane, or over its rail.
        labels.add_off_lane(labels::LabelKind::Lane, label.text, at, [13.0 * geometry.scale, -20.0 * geometry.scale]);
    }
    if geometry.has_axis() {
        spans::draw_edit_bracket(&mut list, &geometry, input, &mut labels);
    }
    for (at, age) in fog::ages(&geometry, input) {
        labels.add_off_lane(labels::LabelKind::Lane, age, at, [13.0 * geometry.scale, -20.0 * geometry.scale]);
    }
    let slide = causal.slide.as_ref().map(|slide| event_slide::draw(&mut list, &geometry, input, slide));
    let cut = causal.cut.as_ref().map(|cut| cut::draw(&mut list, &geometry, input, cut));
    let pair = causal.pair.as_ref().and_then(|pair| pair::draw(&mut list, &geometry, input, pair, &mut labels));
    labels.write(&mut list);
    list.items.push(DrawItem::Pop);
    list.clip_hits(first_hit, &geometry.plot());
    if geometry.has_axis() {
        timeline::draw(&mut list, &geometry, input, from, to);
    }
    let captions: Vec<_> = [slide, cut, pair].into_iter().flatten().collect();
    caption::draw(&mut list, &geometry, input, &captions);
    list
}

/// Draws the messages, then the events over them.
fn draw_marks(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (from, to): (u32, u32),
    level: DetailLevel,
    labels: &mut LabelLayout<'_>,
) {
    let mut batch = MarkBatch::default();
    let (serials, palette) = (input.messages_between(from, to), Palette::of_run(input.recording));
    let overtakers = arrow_states::overtakers(geometry, input, &serials);
    for serial in serials {
        if let Some(row) = input.recording.message(serial) {
            let color = palette.tone(row);
            messages::draw(list, geometry, input, (serial, row), color, (&overtakers, level), (labels, &mut batch));
        }
    }
    batch.draw(list);
    hidden_lanes::draw(list, geometry, input, from, to);
    let mut batch = MarkBatch::default();
    let is_folded = |event| input.time_scale().folds.as_ref().is_some_and(|folds| folds.is_folded(event));
    for (event, row) in input.recording.rows(from, to).filter(|(event, row)| input.shows(row) && !is_folded(*event)) {
        draw_event(list, geometry, input, (event, row), &palette, level, (labels, &mut batch));
    }
    batch.draw(list);
}

/// Draws the selected mark and the one under the pointer, where all other events are only counted.
fn draw_selection(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    labels: &mut LabelLayout<'_>,
) {
    let mut batch = MarkBatch::default();
    let (ids, palette) = ([input.hover, input.selection.hit()], Palette::of_run(input.recording));
    for id in ids.into_iter().flatten() {
        match id {
            HitTarget::Message(serial) => {
                if let Some(row) = input.recording.message(serial) {
                    let (color, level) = (palette.tone(row), DetailLevel::Ticks);
                    messages::draw(list, geometry, input, (serial, row), color, (&[], level), (labels, &mut batch));
                }
            }
            HitTarget::Event(event) => {
                let row = input.recording.row(event).filter(|_| event != input.event || input.hover == Some(id));
                if let Some(row) = row {
                    draw_event(list, geometry, input, (event, row), &palette, DetailLevel::Ticks, (labels, &mut batch));
                }
            }
            _ => {}
        }
    }
    batch.draw(list);
}

/// Area in which labels may be placed.
fn label_bounds(geometry: &DiagramGeometry) -> Rect {
    let plot = geometry.plot();
    // Labels keep off the time axis of a vertical diagram, and off the roles of a horizontal one.
    let inset = if geometry.view.vertical { 44.0 * geometry.scale } else { geometry.near_edge() - plot.x };
    Rect { x: plot.x + inset, w: plot.w - inset, ..plot }
}

fn draw_event(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (event, row): (u32, &EventRow),
    palette: &Palette<'_>,
    level: DetailLevel,
    (labels, batch): (&mut LabelLayout<'_>, &mut MarkBatch),
) {
    let position = input.time_scale().position_of_event(event as f32);
    let along = geometry.along(position);
    let incident = input.incident().filter(|_| event as f32 <= input.moment);
    let is_turning_point = incident.is_some_and(|incident| incident.turning_point() == Some(event));
    if is_turning_point || row.has(flags::VIOLATION) && event as f32 <= input.moment {
        draw_violation(list, geometry, along);
        if incident.is_some() {
            labels
                .block(geometry.screen_point(along, geometry.extent().0 - 4.0 * geometry.scale), 18.0 * geometry.scale);
        }
    }
    let glyph_scale = geometry.glyph_scale();
    let on_a_lane = |process: &ProcessId| process.0 < input.process_count() && !input.is_hidden(*process);
    let Some(process) = row.at_process().filter(on_a_lane) else {
        if matches!(row.kind, EventKind::Cut | EventKind::Heal) && event > 0 {
            draw_network_event(list, geometry, input, event, row, labels);
        } else if let Some(caption) = incident.and_then(|incident| incident.caption(event)) {
            let (start, end) = geometry.extent();
            let (top, bottom) = (geometry.screen_point(along, start), geometry.screen_point(along, end));
            list.line(top, bottom, Stroke::new(Tone::Ink1, 1.0).dash(Dash::Dots));
            labels.add_beside(labels::LabelKind::Act, caption.to_owned(), top);
        }
        return;
    };
    if row.kind.is_injected_fault() && row.peer != NO_PROCESS {
        return draw_link_fault(list, geometry, input, event, row, labels);
    }
    let at = geometry.point(position, process.0);
    let sent = (row.message != NO_MESSAGE).then(|| input.recording.message(row.message)).flatten();
    let tone = sent.map_or(Tone::Hue(Hue::Slate), |message| palette.tone(message));
    let glyph = glyph_of(row, at, tone);
    let state = mark_state(input, event);
    if geometry.is_crowded() {
        return draw_thin_event(list, geometry, input, (event, row), glyph, batch);
    }
    let needs_glyph =
        is_rare(row) || is_decision(row) || matches!(row.mark, Some(IndicationKind::Enter | IndicationKind::Leave));
    if level < DetailLevel::Marks && !needs_glyph && !matches!(state, MarkState::Selected | MarkState::Hovered) {
        return draw_tick(list, geometry, input, event, glyph, batch);
    }
    labels.block(at, 11.0 * glyph_scale);
    if input.tied.is_some() && !input.is_in_both_runs(event) {
        // Reserved for the mark that says which of two compared runs has the event.
        labels.block(at + pt(0.0, 15.0 * glyph_scale), 16.0 * glyph_scale.max(0.7));
    }
    if event as f32 <= input.moment {
        signs(list, geometry, input, (event, row), &glyph, labels);
        stamp(geometry, input, (event, row), at, labels);
    }
    // Nothing that matters may get lost when lanes stand close.
    let is_important = row.is_interesting();
    let size = glyph.size * if is_important { glyph_scale.max(0.55) } else { glyph_scale };
    match event as f32 > input.moment {
        true => draw_future_mark(list, glyph.size(size), state, glyph_scale, geometry.time_direction()),
        false => mark(list, glyph.size(size), state, glyph_scale, geometry.time_direction()),
    }
    if row.has(flags::CRASHED) {
        let cross = at + geometry.time_direction() * (8.0 * glyph_scale);
        list.glyph(Glyph::new(GlyphKind::Crash, cross, Tone::Hue(Hue::Red)).size(16.0 * glyph_scale));
    }
    if input.is_by_user(row) {
        let tab = at - pt(5.0, 5.0) * glyph_scale;
        list.glyph(Glyph::new(GlyphKind::UserTab, tab, Tone::Ink0).size(16.0 * glyph_scale));
    }
    let caption = incident.and_then(|incident| incident.caption(event)).map(str::to_owned);
    let caption = caption.or_else(|| recorded::short_label(input.recording, row));
    if let Some(text) = caption.filter(|text| !text.is_empty() && geometry.pitch > 24.0) {
        if geometry.view.vertical {
            labels.add_beside(labels::LabelKind::Act, text, at);
        } else {
            labels.add_off_lane(labels::LabelKind::Act, text, at, [-14.0 * geometry.scale, 14.0 * geometry.scale]);
        }
    }
    if row.kind == EventKind::Request && geometry.pitch > 24.0 && event as f32 <= input.moment {
        let text = sentence::request(input, event);
        if geometry.view.vertical {
            labels.add_beside(labels::LabelKind::Act, text, at);
        } else {
            // Above the role's rail, or below the term's background.
            labels.add_off_lane(labels::LabelKind::Act, text, at, [-23.0 * geometry.scale, 14.0 * geometry.scale]);
        }
    }
    list.hit(HitShape::Circle(at, 8.0 * glyph_scale), HitTarget::Event(event), sentence::event_label(input, event));
}

/// Draws an event as a tick, where steps are too narrow for glyphs.
fn draw_tick(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    event: u32,
    glyph: Glyph,
    batch: &mut MarkBatch,
) {
    let base_opacity = if event as f32 > input.moment { FUTURE_OPACITY } else { 1.0 };
    let half_tick = geometry.screen_point(0.0, (6.0 * geometry.scale).min(geometry.pitch * 0.3));
    let (opacity, tone, width) = match mark_state(input, event) {
        MarkState::Concurrent => (base_opacity * CONCURRENT_OPACITY, glyph.tone, 1.25),
        MarkState::Past => (1.0, Tone::Hue(Hue::Blue), 2.5),
        MarkState::Future => (1.0, Tone::Hue(Hue::Amber), 2.5),
        _ => (base_opacity, glyph.tone, 1.5),
    };
    batch.line(opacity, glyph.centre - half_tick, glyph.centre + half_tick, Stroke::new(tone, width));
    list.hit(HitShape::Circle(glyph.centre, 3.0), HitTarget::Event(event), "");
}

/// Draws an event on crowded lanes: a glyph for a crash, recovery, decision, election or abort, else a dot.
fn draw_thin_event(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (event, row): (u32, &EventRow),
    glyph: Glyph,
    batch: &mut MarkBatch,
) {
    let at = glyph.centre;
    let has_glyph = matches!(row.kind, EventKind::Crash | EventKind::Recover)
        || matches!(row.mark, Some(IndicationKind::Decide | IndicationKind::Elected | IndicationKind::Abort));
    let state = mark_state(input, event);
    if matches!(state, MarkState::Selected | MarkState::Hovered) {
        list.circle(at, 6.0, Some(Fill::Solid(Tone::Selection)), Some(Stroke::new(Tone::Ink0, 1.0)));
    }
    let base_opacity = if event as f32 > input.moment && state != MarkState::Hovered { 0.3 } else { 1.0 };
    let radius = if row.is_interesting() { 2.0 } else { 1.2 };
    let (opacity, tone) = match state {
        MarkState::Concurrent => (base_opacity * CONCURRENT_OPACITY, glyph.tone),
        MarkState::Past => (1.0, Tone::Hue(Hue::Blue)),
        MarkState::Future => (1.0, Tone::Hue(Hue::Amber)),
        _ => (base_opacity, glyph.tone),
    };
    let tab_offset = geometry.time_direction() * (TAB_LENGTH + lanes::breadth(geometry) / 2.0);
    match state {
        MarkState::Past => batch.causal_tab(at, tab_offset * -1.0, radius, tone),
        MarkState::Future => batch.causal_tab(at, tab_offset, radius, tone),
        _ => {}
    }
    if has_glyph || row.has(flags::CRASHED) {
        let kind = if row.has(flags::CRASHED) { GlyphKind::Crash } else { glyph.kind };
        list.faded(opacity, |list| list.glyph(Glyph { kind, ..glyph }.size(9.0)));
    } else if state == MarkState::Concurrent {
        batch.ring(base_opacity * 2.0 * CONCURRENT_OPACITY, at, radius + 0.6, tone);
    } else {
        batch.dot(opacity, at, radius, Fill::Solid(tone));
    }
    list.hit(HitShape::Circle(at, 3.0), HitTarget::Event(event), "");
}

/// Draws a fault of one message or link (drop, hold, delay, cut) as an icon at the sender's lane.
fn draw_link_fault(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    event: u32,
    row: &EventRow,
    labels: &mut LabelLayout<'_>,
) {
    let at = geometry.point(input.time_scale().position_of_event(event as f32), row.process.0);
    let kind = fault_icon(row.kind);
    let glyph_scale = geometry.glyph_scale();
    let glyph =
        Glyph::new(kind, at - geometry.screen_point(0.0, 12.0 * glyph_scale), Tone::Ink0).size(14.0 * glyph_scale);
    mark(list, glyph, mark_state(input, event), glyph_scale, geometry.time_direction());
    if input.is_by_user(row) {
        let tab = glyph.centre - pt(6.0, 6.0) * glyph_scale;
        list.glyph(Glyph::new(GlyphKind::UserTab, tab, Tone::Ink0).size(14.0 * glyph_scale));
    }
    if matches!(row.kind, EventKind::Cut | EventKind::Heal) {
        let text = if row.kind == EventKind::Cut { "cut" } else { "heal" };
        labels.add_beside(labels::LabelKind::Act, text.to_owned(), glyph.centre);
    }
    list.hit(
        HitShape::Circle(glyph.centre, 8.0 * glyph_scale),
        HitTarget::Event(event),
        sentence::event_label(input, event),
    );
}

/// A group was isolated or everything healed: a flag at the edge of the lanes.
fn draw_network_event(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    event: u32,
    row: &EventRow,
    labels: &mut LabelLayout<'_>,
) {
    let ((start, end), s) = (geometry.extent(), geometry.scale);
    let lanes = input.lanes();
    // On some axes the event has a different position on each lane; the line runs through all of them.
    let along = |lane: ProcessId| geometry.along(input.time_scale().position_on_lane(event as f32, lane));
    let (Some(&first), Some(&last)) = (lanes.first(), lanes.last()) else { return };
    let at = geometry.screen_point(along(first), start);
    let unaligned_lanes = if input.time_scale().is_shared() { &[] } else { &*lanes };
    let mut points = vec![at];
    points.extend(unaligned_lanes.iter().map(|lane| geometry.screen_point(along(*lane), geometry.across(lane.0))));
    points.push(geometry.screen_point(along(last), end));
    let is_future = event as f32 > input.moment;
    list.faded(if is_future { 0.44 } else { 1.0 }, |list| {
        list.polyline(points, Stroke::new(Tone::Ink1, 1.0).dash(Dash::Dots));
        let kind = if row.kind == EventKind::Cut { GlyphKind::IconKnife } else { GlyphKind::IconTick };
        let state = mark_state(input, event);
        mark(list, Glyph::new(kind, at, Tone::Ink0).size(14.0 * s), state, s, geometry.time_direction());
        if input.is_by_user(row) {
            list.glyph(Glyph::new(GlyphKind::UserTab, at - pt(6.0, 6.0) * s, Tone::Ink0).size(14.0 * s));
        }
    });
    if !is_future {
        let text = if row.kind == EventKind::Cut { "cut" } else { "healed" };
        labels.add_beside(labels::LabelKind::Act, text.to_owned(), at);
    }
    list.hit(HitShape::Circle(at, 9.0 * s), HitTarget::Event(event), sentence::event_label(input, event));
}

/// Draws a violation as a red line through all lanes.
fn draw_violation(list: &mut DisplayList, geometry: &DiagramGeometry, along: f32) {
    let (start, end) = geometry.extent();
    list.line(
        geometry.screen_point(along, start),
        geometry.screen_point(along, end),
        Stroke::new(Tone::Hue(Hue::Red), 2.0),
    );
    let at = geometry.screen_point(along, start - 4.0 * geometry.scale);
    list.glyph(Glyph::new(GlyphKind::Violation, at, Tone::Hue(Hue::Red)).size(18.0 * geometry.scale));
}
