//! Draws rows of bars above an axis of time.

use crate::model::state_picture::{Part, Place};

use super::axis::{Axis, Tracks, across};
use super::frame::{Frame, grow, with_room_for};
use super::pen::{Pen, draw_label, extent, index_in};
use super::words::time_text;
use crate::scene::draw::display_list::{Anchor, DisplayList};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::sim::PartStyle;

/// The length of the axis while everything is at one instant, in microseconds.
const EMPTY_SPAN: i64 = 10_000;

/// The names of the rows, in the order in which they first come up.
pub(super) fn rows_of<'a>(parts: impl IntoIterator<Item = &'a Part>) -> Vec<&'a str> {
    let mut rows = Vec::new();
    for part in parts {
        if let Place::Bar { row, .. } | Place::Span(row) = &part.place {
            index_in(&mut rows, row);
        }
    }
    rows
}

/// Whether this is the bar that the row's span is still extending.
fn is_running(pen: &Pen<'_>, row: &str, bar: &Part) -> bool {
    let is_its_span = |part: &&Part| {
        matches!(&part.place, Place::Span(own) if own == row) && part.text == bar.text && part.style == bar.style
    };
    let newest = pen.parts.iter().rfind(|part| matches!(&part.place, Place::Bar { row: own, .. } if own == row));
    newest.is_some_and(|newest| std::ptr::eq(*newest, bar)) && pen.parts.iter().any(is_its_span)
}

pub(super) fn draw(pen: &Pen<'_>, frame: &mut Frame, title: &str, room: Point) -> DisplayList {
    let own_rows = rows_of(pen.parts.iter().copied());
    let mut rows = with_room_for(rows_of(&*frame.fullest), own_rows.clone());
    let mut bars = Vec::new();
    for part in &pen.parts {
        if let Place::Bar { ref row, from, to } = part.place {
            bars.push((index_in(&mut rows, row), [from, to], part));
        }
    }
    let own_times = pen.parts.iter().filter_map(|part| across(&part.place)).flatten();
    let mut times: Vec<i64> = own_times.chain(frame.xs.iter().copied()).collect();
    let first = times.first().copied().unwrap_or(0);
    if times.iter().all(|time| *time == first) {
        times = vec![first, first.saturating_add(EMPTY_SPAN)];
    }
    let (em, width) = (pen.em, room.x.min(50.0 * pen.em));
    let names: Vec<_> = rows.iter().map(|name| pen.small(name, 0.23 * width)).collect();
    let left = (grow(&mut frame.needs.name, extent(&names)).x + 0.8 * em).max(2.0 * em);
    // A bar that has only just begun needs room for its text after the end of the axis.
    let mut parts = pen.parts.iter().copied().chain(&*frame.fullest);
    let is_growing = title.is_empty() && parts.any(|part| matches!(part.place, Place::Span(_)));
    let tick_pitch = if frame.is_shared { 3.8 * em } else { 2.5 * em };
    let axis = Axis::covering(&times, (left, width - if is_growing { 4.0 * em } else { em }), tick_pitch);
    // Spans only go back so far, and a gap before them would suggest that they all began there.
    let axis = if is_growing { axis.without_lead(&times) } else { axis };
    let axis = if frame.is_shared { axis.without_tail(&times) } else { axis };
    let (marks, header) = axis.place_marks(pen, width);
    frame.needs.header = frame.needs.header.max(header);

    let mut above_marks = DisplayList::default();
    let mut top = frame.needs.header + 0.3 * em;
    let pitch = 2.1 * em + frame.stretch;
    let bar_height = 1.5 * em + 0.5 * frame.stretch;
    for (row, name) in names.iter().enumerate() {
        let mut tracks = Tracks::default();
        for (_, times, part) in bars.iter().filter(|bar| bar.0 == row) {
            let [from, to] = times.map(|time| axis.position(time));
            // A text that would push the next bar to another line is left out if it is faint, comes again, or is one
            // short value in a running series.
            let length = pen.small(&part.text, f32::MAX).width() + 0.8 * em;
            let mut later = bars.iter().filter(|bar| bar.0 == row && bar.1[0] >= times[1] && bar.2 != *part);
            let is_left_out = length > to - from
                && later.clone().any(|bar| axis.position(bar.1[0]) < to + 3.0 + length)
                && (part.style == PartStyle::Faint
                    || is_growing && part.text.chars().count() <= 2
                    || later.any(|bar| bar.2.text == part.text));
            let (to, words) = if is_left_out { (to, "") } else { (to.max(from + 3.0), part.text.as_str()) };
            let text = pen.small(words, f32::MAX);
            let half = if words.is_empty() { 0.0 } else { 0.5 * length };
            // A text that is longer than its bar goes beside it.
            let beside = [to + half, from - half].into_iter().find(|x| left <= x - half && x + half <= width);
            let beside = beside.filter(|_| 2.0 * half > to - from);
            let x = beside.unwrap_or((0.5 * (from + to)).min(width - half));
            let y = top + (tracks.take(from.min(x - half) + 0.1, to.max(x + half)) + 0.5) * pitch;
            let area = Rect::new(from, y - 0.5 * bar_height, to - from, bar_height);
            // Where changes are highlighted, the yellow already sets a running bar apart.
            if pen.before.is_none() && is_running(pen, rows[row], part) {
                pen.draw_open_bar(&mut above_marks, area, part.style);
            } else {
                pen.draw_box(&mut above_marks, area, part);
            }
            match beside {
                Some(_) => draw_label(&mut above_marks, &text, pt(x, y)),
                None => text.draw_centered(&mut above_marks, pt(x, y)),
            }
        }
        let height = (tracks.count().max(1.0) * pitch).max(name.height() + 0.3 * em);
        if own_rows.contains(&rows[row]) {
            name.draw(&mut above_marks, pt(left - 0.8 * em, top + 0.5 * (height - name.height())), Anchor::End);
        }
        top += height.max(frame.needs.length(rows[row], tracks.count().max(1.0)) * pitch);
    }
    let (mut list, bottom) = (DisplayList::new(width, 0.0), top + 0.3 * em);
    axis.draw_marks(&mut list, pen, &marks, bottom);
    list.items.append(&mut above_marks.items);
    list.height = axis.draw(&mut list, pen, bottom, title, time_text);
    list
}
