//! Draws curves and levels between two axes, with the name of each at its end.

use crate::model::state_picture::{PictureData, Place};

use super::axis::{self, Axis};
use super::frame::Frame;
use super::pen::{Pen, draw_label, extent, index_in};
use super::words::decimal;
use crate::scene::draw::display_list::{Anchor, DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::sim::PartStyle;

pub(super) fn draw(pen: &Pen<'_>, frame: &mut Frame, data: &PictureData, room: Point) -> DisplayList {
    let places = || pen.parts.iter().map(|part| &part.place);
    let xs: Vec<i64> = places().filter_map(axis::across).flatten().chain(frame.xs.iter().copied()).collect();
    let ys: Vec<i64> = places().filter_map(axis::up).flatten().chain(frame.ys.iter().copied()).chain([0]).collect();
    let (em, width) = (pen.em, room.x.min(44.0 * pen.em));
    let title = pen.small(&data.axes[1], width);
    let lowest = if frame.is_shared { 3.5 * em } else { 6.0 * em };
    let tallest = if frame.is_shared { 0.8 * width } else { 0.5 * width };
    let height = (room.y - title.height() - 6.5 * em).min(tallest).max(lowest);
    let mut up = Axis::covering(&ys, (height, 0.0), 1.8 * em);
    let numbers: Vec<_> = up.ticks().map(|tick| pen.small(&decimal(tick, data.y_unit), f32::MAX)).collect();
    let across = Axis::covering(&xs, (extent(&numbers).x + 0.6 * em, width - em), 3.0 * em);
    let (mut marks, header) = across.place_marks(pen, width);
    marks.iter_mut().for_each(|center| center.y += title.height());
    frame.needs.header = frame.needs.header.max(header);
    up.end = title.height() + frame.needs.header + 0.8 * em;
    up.start = up.end + height;

    let mut list = DisplayList::new(width, 0.0);
    title.draw(&mut list, pt(0.0, 0.0), Anchor::Start);
    for (y, number) in up.ticks().map(|tick| up.position(tick)).zip(&numbers) {
        list.line(pt(across.start, y), pt(across.end, y), Stroke::new(Tone::Hairline, 1.0));
        number.draw(&mut list, pt(across.start - 0.5 * em, y - 0.5 * number.height()), Anchor::End);
    }
    across.draw_marks(&mut list, pen, &marks, up.start);
    let labels = draw_lines(&mut list, pen, &across, &up);
    let mut taken: Vec<Rect> = Vec::new();
    for (name, end) in labels {
        let label = pen.small(name, 0.5 * width);
        let reach = 0.5 * label.width() + 0.6 * em;
        let x = if end.x + 2.0 * reach <= width { end.x + reach } else { end.x - reach };
        let area = |lines: f32| {
            let y = (end.y + lines * label.height()).min(up.start - 0.6 * label.height()).max(up.end);
            Rect::centred(pt(x, y), label.width(), label.height())
        };
        let areas = [-0.7, 0.7, -1.8, 1.8, -2.9, 2.9].map(area);
        let free = areas.into_iter().find(|area| !taken.iter().any(|other| other.intersects(area))).unwrap_or(areas[0]);
        draw_label(&mut list, &label, free.centre());
        taken.push(free);
    }
    list.height = across.draw(&mut list, pen, up.start, &data.axes[0], |x| decimal(x, 1));
    list
}

/// Draws the levels and the curves, and returns the name of each with the point that it belongs to.
fn draw_lines<'a>(list: &mut DisplayList, pen: &Pen<'a>, across: &Axis, up: &Axis) -> Vec<(&'a str, Point)> {
    let (mut labels, mut names, mut curves) = (Vec::new(), Vec::new(), Vec::new());
    for &part in &pen.parts {
        match part.place {
            Place::Level(y) => {
                let start = pt(across.start, up.position(y));
                list.line(start, pt(across.end, start.y), pen.stroke(part.style));
                labels.push((part.text.as_str(), start));
            }
            Place::Point { ref series, x, y } => {
                let index = index_in(&mut names, series);
                curves.resize(names.len(), (Vec::new(), PartStyle::Plain));
                curves[index].0.push(pt(across.position(x), up.position(y)));
                curves[index].1 = part.style;
            }
            _ => {}
        }
    }
    for (name, (points, style)) in names.into_iter().zip(curves) {
        let (end, stroke) = (points[points.len() - 1], pen.stroke(style));
        if points.len() == 1 {
            list.circle(end, 1.5 + 1.5 * stroke.width, Some(Fill::Solid(stroke.tone)), None);
        }
        list.polyline(points, stroke);
        labels.push((name, end));
    }
    labels
}
