//! Minimap of the whole run: how fast things happened, what was done to the system, and which part the diagram shows.

use super::scrubber::MARGIN;
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Path, Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{EventKind, flags};

/// Height of the minimap, at the bottom of the scrubber's strip, px.
pub const HEIGHT: f32 = 20.0;
/// Width of a column, px.
const COLUMN_WIDTH: f32 = 3.0;
/// Least width of the frame, px, so that it can be seen and dragged.
const MIN_FRAME_WIDTH: f32 = 8.0;

/// Draws the minimap along the bottom of a picture. `window`: the first and the last event that the diagram shows.
/// `span`: the event at the right end of the scale, `right_margin` px before the edge.
pub fn minimap(list: &mut DisplayList, input: &SceneInput<'_>, window: (u32, u32), span: u32, right_margin: f32) {
    let recording = input.recording;
    let last = recording.last().max(1) as f32;
    let width_used = (list.width - MARGIN - right_margin) * last / last.max(span as f32);
    let area = Rect::new(MARGIN, list.height - HEIGHT + 2.0, width_used, HEIGHT - 5.0);
    if area.w < MIN_FRAME_WIDTH {
        return;
    }
    let x = |event: f32| area.x + event / last * area.w;
    list.fill_rect(area, Fill::Solid(Tone::Raised));
    let columns = (area.w / COLUMN_WIDTH).max(1.0) as u32;
    // A lens shows nothing that its process has not heard of.
    let has_no_lens = input.viewpoint().is_none();
    let rates = if has_no_lens { rates(input, columns) } else { vec![1.0; columns as usize] };
    let (min_rate, max_rate) =
        rates.iter().fold((f32::INFINITY, 0.0f32), |(low, high), rate| (low.min(*rate), high.max(*rate)));
    // Heights are logarithmic in the rate; the scale spans at least one doubling.
    let range = libm::log2f(max_rate / min_rate).max(1.0);
    let mut outline = vec![pt(area.x, area.bottom())];
    for (column, rate) in rates.iter().enumerate() {
        let height = area.h * (0.2 + 0.7 * libm::log2f(rate / min_rate) / range);
        let (start, end) = (column as f32 * area.w / columns as f32, (column + 1) as f32 * area.w / columns as f32);
        outline.extend([pt(area.x + start, area.bottom() - height), pt(area.x + end, area.bottom() - height)]);
    }
    outline.push(pt(area.right(), area.bottom()));
    list.faded(0.55, |list| list.fill_path(Path::polygon(&outline), Fill::Solid(Tone::Ink2)));
    let density = recording.density();
    let mut last_x = [f32::NEG_INFINITY; 3];
    for &event in density.rare(1, recording.last()).iter().filter(|_| has_no_lens) {
        let Some(row) = recording.row(event) else { continue };
        let (style_index, tone, width) = match row.kind {
            _ if row.has(flags::VIOLATION) => (0, Tone::Hue(Hue::Red), 3.0),
            _ if row.has(flags::CRASHED) => (1, Tone::Hue(Hue::Red), 1.5),
            EventKind::Crash => (1, Tone::Hue(Hue::Red), 1.5),
            _ => (2, Tone::Ink0, 1.0),
        };
        let at = x(event as f32);
        if at - last_x[style_index] < 2.0 {
            continue;
        }
        last_x[style_index] = at;
        // A violation takes the full height, a crash the upper part, anything else a short piece at the bottom.
        let (top, end) =
            [(area.y, area.bottom()), (area.y, area.y + area.h * 0.6), (area.bottom() - 5.0, area.bottom())]
                [style_index];
        list.line(pt(at, top), pt(at, end), Stroke::new(tone, width));
    }
    let playhead = x(input.moment);
    list.line(pt(playhead, area.y - 2.0), pt(playhead, area.bottom() + 2.0), Stroke::new(Tone::Ink0, 1.0));
    let (from, to) = (x(window.0 as f32), x((window.1 as f32).min(last)));
    let padding = (MIN_FRAME_WIDTH - (to - from)).max(0.0) / 2.0;
    let frame = Rect::new(from - padding, area.y - 1.0, to - from + 2.0 * padding, area.h + 2.0);
    list.faded(0.35, |list| list.fill_rect(frame, Fill::Solid(Tone::Selection)));
    list.rect(frame, 2.0, None, Some(Stroke::new(Tone::Ink0, 1.5)));
}

/// Events per microsecond of simulated time, in each column.
fn rates(input: &SceneInput<'_>, columns: u32) -> Vec<f32> {
    let recording = input.recording;
    let (first, last) = (recording.first(), recording.last());
    let time_of = |event: u32| recording.row(event.max(first)).map_or(0, |row| row.at.0);
    let first_event = |column: u32| (u64::from(last) * u64::from(column) / u64::from(columns)) as u32;
    // A column takes in at least one step from an event to the next.
    let rate = |column| {
        let (from, to) = (first_event(column), first_event(column + 1).max(first_event(column) + 1).min(last.max(1)));
        let from = from.min(to - 1);
        (to - from) as f32 / (time_of(to).saturating_sub(time_of(from))).max(1) as f32
    };
    (0..columns).map(rate).collect()
}
