//! Time axis of the diagram: ticks, name and playhead.

use super::labels::LabelLayout;
use crate::model::{MILLISECOND, ProcessId, Time};
use crate::scene::draw::display_list::{Anchor, Dash, DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::input::time_scale::{TimeAxis, floor_round_number};
use crate::scene::symbols::badge::draw_backwards_sign;
use crate::scene::words::sentence;
use crate::scene::words::short::short_duration;
use crate::trace::MessageRow;

#[doc(hidden)]
pub use crate::former::items::diagram_timeline::*;

/// Greatest number of ticks on one lane; more would merge into a grey line.
const MAX_TICKS: u64 = 300;

/// Draws the time axis, its footnote and the playhead.
pub fn draw(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, from: u32, to: u32) {
    draw_axis(list, geometry, input, from, to);
    draw_footnote(list, geometry, input);
    draw_playhead_handle(list, geometry, input);
    draw_offscreen_clocks(list, geometry, input);
}

/// Is the axis one of milliseconds?
fn is_timed(axis: TimeAxis) -> bool {
    matches!(axis, TimeAxis::Real | TimeAxis::Local)
}

/// Interval between the numbers of the axis, in microseconds or in what the axis counts; wide enough to read them.
fn label_interval(geometry: &DiagramGeometry, input: &SceneInput<'_>) -> u64 {
    let min_steps = 52.0 / geometry.view.per_step;
    if !is_timed(input.time_scale().axis) {
        return next_round_number(min_steps as u64).max(5);
    }
    next_round_number((min_steps * input.time_scale().micros as f32) as u64)
}

/// The least round number greater than `floor`.
fn next_round_number(floor: u64) -> u64 {
    let below = floor_round_number(floor);
    [1, 2, 3]
        .into_iter()
        .map(|times| floor_round_number(below * times))
        .find(|interval| *interval > floor)
        .unwrap_or(below * 10)
}

/// Microseconds as milliseconds, without trailing zeros.
fn format_millis(micros: u64) -> String {
    let (whole, fraction) = (micros / MILLISECOND, micros % MILLISECOND);
    match fraction {
        0 => whole.to_string(),
        fraction => format!("{whole}.{fraction:03}").trim_end_matches('0').to_owned(),
    }
}

fn draw_axis(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, from: u32, to: u32) {
    let (time_scale, vertical) = (input.time_scale(), geometry.view.vertical);
    let font = Font::MARK.scaled(geometry.scale);
    let edge = if vertical { 44.0 } else { 16.0 } * geometry.scale;
    let timed = is_timed(time_scale.axis);
    let interval = label_interval(geometry, input);
    let unit = time_scale.axis.unit();
    let unit_at = pt(8.0, 16.0) * geometry.scale;
    list.text(Text::new(unit, unit_at + pt(0.0, font.baseline_offset()), font, Tone::Ink1));
    let size = (input.measure.width(unit, font) + 4.0, 16.0 * geometry.scale);
    let area = Rect::new(unit_at.x - 2.0, unit_at.y - size.1 / 2.0, size.0, size.1);
    list.hit(HitShape::Rect(area), HitTarget::Unit, format!("{} Click to change it.", time_scale.axis.sentence()));
    let (near, far) = (geometry.near_edge(), geometry.far_edge());
    let playhead = time_scale.position_of_event(input.moment);
    let (start, end) = geometry.window();
    // Minor ticks: five per label on a timed axis, else one per unit if they fit.
    let (tick_interval, unit) = match timed {
        true => ((interval / 5).max(1), time_scale.micros as f32),
        false if geometry.view.per_step < 8.0 => (interval, 1.0),
        false => (1, 1.0),
    };
    let (first, last) = match time_scale.axis {
        TimeAxis::Step => (u64::from(from) / tick_interval, u64::from(to) / tick_interval),
        axis => {
            let limit = if axis == TimeAxis::Logical { end.min(time_scale.end()) } else { end };
            let tick_index = |position: f32| ((position.max(0.0) * unit) as u64 + time_scale.base) / tick_interval;
            (tick_index(start), tick_index(limit))
        }
    };
    // Labels too close to the playhead's are left out.
    let half_width = input.measure.width(&playhead_text(input), font.weight(FontWeight::Strong)) / 2.0;
    let clearance = if vertical { 18.0 } else { half_width.max(10.0) + 16.0 } * geometry.scale;
    for tick in first..=last {
        let value = tick * tick_interval;
        let folded = time_scale.folds.as_ref().is_some_and(|folds| folds.is_folded(value as u32));
        let position = match time_scale.axis {
            TimeAxis::Step if folded => continue,
            TimeAxis::Step if time_scale.folds.is_some() || time_scale.columns.is_some() => {
                time_scale.position_of_event(value as f32)
            }
            _ => (value as f32 - time_scale.base as f32) / unit,
        };
        let along = geometry.along(position);
        let has_label = value % interval == 0;
        if along < near || along > far {
            continue;
        }
        let has_label = has_label && (value > 0 || timed);
        let length = if has_label { 6.0 } else { 4.0 } * geometry.scale;
        let tick = edge + if vertical { -8.0 } else { 10.0 } * geometry.scale;
        list.line(
            geometry.screen_point(along, tick),
            geometry.screen_point(along, tick + length),
            Stroke::new(Tone::Hairline, 1.0),
        );
        if has_label && (playhead - position).abs() * geometry.view.per_step > clearance {
            let anchor = if vertical { Anchor::End } else { Anchor::Middle };
            let at = if vertical {
                pt(edge - 12.0, along + font.baseline_offset())
            } else {
                pt(along, edge + font.baseline_offset())
            };
            let number = if timed { format_millis(value) } else { value.to_string() };
            list.text(Text::new(number, at, font, Tone::Ink1).anchor(anchor));
        }
    }
    let band = if vertical {
        Rect::new(0.0, near, edge, far - near)
    } else {
        Rect::new(near, 0.0, far - near, 34.0 * geometry.scale)
    };
    list.hit(HitShape::Rect(band), HitTarget::Axis, "time axis");
}

/// On the axis of local clocks, draws ticks of true time on each lane, which show whose clock runs fast.
pub fn ticks(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, from: u32, to: u32) {
    let (time_scale, recording) = (input.time_scale(), input.recording);
    if time_scale.axis != TimeAxis::Local || geometry.is_crowded() {
        return;
    }
    let interval = label_interval(geometry, input);
    let time_of = |event| recording.row(event).map_or(0, |row| row.at.0);
    for tick in time_of(from).div_ceil(interval)..=(time_of(to) / interval).min(time_of(from) / interval + MAX_TICKS) {
        let time = tick * interval;
        // Between the last event until then and the next.
        let event = recording.last_event_before(Time(time + 1));
        let span = time_of(event + 1).saturating_sub(time_of(event)).max(1) as f32;
        let moment = event as f32 + (time.saturating_sub(time_of(event)) as f32 / span).min(1.0);
        for process in input.lanes() {
            let along = geometry.along(time_scale.position_on_lane(moment, process));
            if along >= geometry.near_edge() && along <= geometry.far_edge() {
                let (across, half_tick) =
                    (geometry.across(process.0), (6.0 * geometry.scale).min(geometry.pitch * 0.3));
                let ends = (
                    geometry.screen_point(along, across - half_tick),
                    geometry.screen_point(along, across + half_tick),
                );
                list.line(ends.0, ends.1, Stroke::new(Tone::Ink2, 1.0));
            }
        }
    }
}

/// Writes the footnote of a time axis that could be misread.
fn draw_footnote(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>) {
    let text = match input.time_scale().axis {
        TimeAxis::Step | TimeAxis::Real => return,
        TimeAxis::Logical if geometry.view.vertical => "same row = same depth, not same time".to_owned(),
        TimeAxis::Logical => "same column = same depth, not same time".to_owned(),
        TimeAxis::Local => {
            let interval = format_millis(label_interval(geometry, input));
            format!("each lane uses its own clock; one tick is {interval} ms of real time")
        }
    };
    let font = Font::MARK.scaled(geometry.scale);
    let at = pt(
        if geometry.view.vertical { 8.0 * geometry.scale } else { geometry.near_edge() },
        geometry.height - 6.0 * geometry.scale,
    );
    list.text(Text::new(text, at, font, Tone::Ink1).halo(Tone::Canvas));
}

/// For each lane whose clock puts it outside the picture, writes how far ahead or behind it is.
fn draw_offscreen_clocks(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>) {
    if input.time_scale().axis != TimeAxis::Local || geometry.is_crowded() || input.viewpoint().is_some() {
        return;
    }
    let reference = input.acting_process().filter(|process| process.0 < input.process_count());
    let Some(reference) = reference.and_then(|process| input.world.clock(process)) else { return };
    let font = Font::MARK.weight(FontWeight::Label).scaled(geometry.scale);
    for process in input.lanes() {
        let along = geometry.along(input.time_scale().position_on_lane(input.moment, process));
        let Some(clock) = input.world.clock(process) else { continue };
        let (behind, ahead) = (along < geometry.near_edge(), along > geometry.far_edge());
        if !behind && !ahead {
            continue;
        }
        let skew = short_duration(clock.0.abs_diff(reference.0));
        let edge = if ahead { geometry.far_edge() } else { geometry.near_edge() };
        let across = geometry.across(process.0);
        let (text, at, anchor) = match (geometry.view.vertical, ahead) {
            (true, true) => (format!("{skew} ahead ↓"), pt(across, edge - 16.0 * geometry.scale), Anchor::Middle),
            (true, false) => (format!("↑ {skew} behind"), pt(across, edge + 14.0 * geometry.scale), Anchor::Middle),
            (false, true) => {
                (format!("{process}: {skew} ahead →"), pt(edge, across + font.baseline_offset()), Anchor::End)
            }
            (false, false) => {
                (format!("← {process}: {skew} behind"), pt(edge, across + font.baseline_offset()), Anchor::Start)
            }
        };
        list.text(Text::new(text, at, font, Tone::Ink1).anchor(anchor).halo(Tone::Canvas));
    }
}

/// The number at the playhead, in what the axis counts.
fn playhead_text(input: &SceneInput<'_>) -> String {
    match input.time_scale().axis {
        TimeAxis::Step => input.event.to_string(),
        TimeAxis::Real => format_millis(input.world.now().0),
        TimeAxis::Logical => (input.time_scale().position_of_event(input.event as f32) as u32).to_string(),
        TimeAxis::Local => {
            let local_micros =
                input.time_scale().position_of_event(input.event as f32) * input.time_scale().micros as f32;
            format_millis(input.time_scale().base + local_micros.max(0.0) as u64)
        }
    }
}

/// Position of the playhead along the axis, px, if it is visible.
fn playhead_px(geometry: &DiagramGeometry, input: &SceneInput<'_>) -> Option<f32> {
    let along = geometry.along(input.time_scale().position_of_event(input.moment));
    (along >= geometry.near_edge() - 1.0 && along <= geometry.far_edge() + 12.0).then_some(along)
}

/// Draws the line of the playhead. To be drawn before marks and labels, so that it does not cross them out.
pub fn draw_playhead_line(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    labels: &mut LabelLayout<'_>,
) {
    let Some(along) = playhead_px(geometry, input) else { return };
    if !input.time_scale().is_shared() {
        return draw_frontier(list, geometry, input, along);
    }
    let end = if geometry.view.vertical { geometry.width } else { geometry.height };
    let start = if geometry.has_axis() { 20.0 * geometry.scale } else { 0.0 };
    let (from, to) = (geometry.screen_point(along, start), geometry.screen_point(along, end));
    list.line(from, to, Stroke::new(Tone::Ink0, 2.0));
    labels.avoid(from, to);
}

fn draw_playhead_handle(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>) {
    let Some(along) = playhead_px(geometry, input) else { return };
    let s = geometry.scale;
    let centre = geometry.screen_point(along, 16.0 * s);
    let font = Font::SECONDARY.weight(FontWeight::Strong).scaled(s);
    let number = playhead_text(input);
    let (w, h) = ((input.measure.width(&number, font) + 10.0 * s).max(32.0 * s), 20.0 * s);
    // In the vertical layout, a long number is kept inside the left edge.
    let centre = if geometry.view.vertical { pt(centre.x.max(w / 2.0), centre.y) } else { centre };
    let rect = Rect::centred(centre, w, h);
    list.rect(rect, 4.0 * s, Some(Fill::Solid(Tone::Ink0)), None);
    let (tip, half_base) = (6.0 * s, 5.0 * s);
    let pointer = if geometry.view.vertical {
        [
            pt(rect.right(), centre.y - half_base),
            pt(rect.right(), centre.y + half_base),
            pt(rect.right() + tip, centre.y),
        ]
    } else {
        [
            pt(centre.x - half_base, rect.bottom()),
            pt(centre.x + half_base, rect.bottom()),
            pt(centre.x, rect.bottom() + tip),
        ]
    };
    list.fill_path(Path::polygon(&pointer), Fill::Solid(Tone::Ink0));
    list.text(Text::new(number, centre + pt(0.0, font.baseline_offset()), font, Tone::Canvas).middle());
    list.hit(HitShape::Rect(rect), HitTarget::Playhead, format!("step {}", input.event));
}

/// Draws the playhead where each lane has its own position for a moment: a line through these positions, and one from
/// the axis to the newest event.
fn draw_frontier(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, along: f32) {
    let lane = input.acting_process().filter(|process| process.0 < input.process_count());
    let across = lane.map_or(geometry.extent().1, |process| geometry.across(process.0));
    list.line(
        geometry.screen_point(along, 20.0 * geometry.scale),
        geometry.screen_point(along, across),
        Stroke::new(Tone::Ink0, 2.0),
    );
    let playhead_point = |process: ProcessId| {
        let along = geometry
            .along(input.time_scale().position_on_lane(input.moment, process))
            .max(geometry.near_edge())
            .min(geometry.far_edge());
        geometry.screen_point(along, geometry.across(process.0))
    };
    let points = input.lanes().into_iter().map(playhead_point).collect();
    list.polyline(points, Stroke::new(Tone::Ink1, 1.25).dash(Dash::Dots));
}

/// Marks a message that, by the local clocks, was received before it was sent.
pub fn mark_if_backwards(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (serial, row): (u32, &MessageRow),
    (from, to): (Point, Point),
    labels: &mut LabelLayout<'_>,
) {
    let backwards_px = if geometry.view.vertical { from.y - to.y } else { from.x - to.x };
    if input.time_scale().axis != TimeAxis::Local || !input.has_ended(row) || backwards_px <= 0.0 {
        return;
    }
    let (at, s) = (from.lerp(to, 0.5), geometry.glyph_scale().max(0.6));
    draw_backwards_sign(list, at, s, Tone::Ink0);
    labels.block(at, 18.0 * s);
    let clock = |event, process| input.recording.clock(event, process);
    let (id, sent, received) = (row.id, clock(row.sent, row.id.from), clock(row.ended, row.id.to));
    let sentence = format!(
        "{} It was sent at {sent} on {}'s clock and received at {received} on {}'s clock, so at least one of the \
         clocks is wrong.",
        sentence::message(input, serial),
        id.from,
        id.to
    );
    list.hit(HitShape::Circle(at, 9.0 * s), HitTarget::Message(serial), sentence);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_round_number_is_greater_but_close() {
        for least in 0..12_000 {
            let interval = next_round_number(least);
            assert!(interval > least && 2 * interval <= 5 * (least + 1), "{interval} where {least} is too near");
            assert_eq!(floor_round_number(interval), interval, "{interval} is no round number");
        }
    }
}
