//! The axes of intervals and curves, and the marks that cross them.

use crate::measures::round_step;
use crate::model::state_picture::Place;

use super::pen::{Pen, draw_label};
use crate::scene::draw::display_list::{Anchor, DisplayList, Stroke};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::theme::Tone;

/// Values beyond this are drawn at the end of the axis, so that no arithmetic overflows.
const MAX_VALUE: i64 = 1 << 56;

/// A range of round numbers, and the pixels at which it starts and ends.
pub(crate) struct Axis {
    first: i64,
    /// The value at the start, which is `first` unless the axis starts between two ticks.
    low: i64,
    /// The value at the end, which is the last tick unless the axis ends between two.
    high: i64,
    step: i64,
    steps: i64,
    pub start: f32,
    pub end: f32,
}

impl Axis {
    /// An axis that covers these values, with ticks that are about `pitch` apart or more.
    pub(crate) fn covering(values: &[i64], (start, end): (f32, f32), pitch: f32) -> Axis {
        let [low, high] = [values.iter().min(), values.iter().max()]
            .map(|value| value.copied().unwrap_or(0).clamp(-MAX_VALUE, MAX_VALUE));
        let parts = ((end - start).abs() / pitch).clamp(1.0, 10.0) as u64;
        let step = round_step(high.abs_diff(low).div_ceil(parts).max(1)).cast_signed();
        let first = low.div_euclid(step) * step;
        let steps = ((high - first + step - 1) / step).max(1);
        Axis { first, low: first, high: first + steps * step, step, steps, start, end }
    }

    /// Starts the axis right at the least value, unless it starts at zero.
    pub(crate) fn without_lead(self, values: &[i64]) -> Axis {
        let least = values.iter().min().filter(|_| self.first > 0);
        Axis { low: least.map_or(self.low, |least| MAX_VALUE.min(*least)), ..self }
    }

    /// Ends the axis right at the greatest value, as long as that leaves two ticks.
    pub(super) fn without_tail(self, values: &[i64]) -> Axis {
        let second = self.ticks().nth(1).unwrap_or(self.high);
        Axis { high: values.iter().max().map_or(self.high, |most| second.max(*most).min(self.high)), ..self }
    }

    pub(super) fn position(&self, value: i64) -> f32 {
        let length = self.high - self.low;
        let share = (value.clamp(-MAX_VALUE, MAX_VALUE) - self.low) as f32 / length as f32;
        self.start + share * (self.end - self.start)
    }

    pub(super) fn ticks(&self) -> impl Iterator<Item = i64> {
        (0..=self.steps)
            .map(|index| self.first + index * self.step)
            .filter(|tick| (self.low..=self.high).contains(tick))
    }

    /// Draws a horizontal axis with its title, and returns the bottom of both.
    pub(super) fn draw(
        &self,
        list: &mut DisplayList,
        pen: &Pen<'_>,
        y: f32,
        title: &str,
        text: fn(i64) -> String,
    ) -> f32 {
        let (line, mut used) = (Stroke::new(Tone::Ink2, 1.0), 0.0);
        list.line(pt(self.start, y), pt(self.end, y), line);
        for tick in self.ticks() {
            let (x, label) = (self.position(tick), pen.small(&text(tick), f32::MAX));
            list.line(pt(x, y), pt(x, y + 0.3 * pen.em), line);
            let left = (x - 0.5 * label.width()).min(list.width - label.width());
            if left >= used {
                label.draw(list, pt(left, y + 0.4 * pen.em), Anchor::Start);
                used = left + label.width() + 0.6 * pen.em;
            }
        }
        let (title, top) = (pen.small(title, self.end - self.start), y + 1.7 * pen.em);
        title.draw(list, pt(0.5 * (self.start + self.end), top), Anchor::Middle);
        top + title.height()
    }

    /// The centers of the marks' labels, in as many lines as it takes to keep them apart, and the height of those lines.
    pub(crate) fn place_marks(&self, pen: &Pen<'_>, width: f32) -> (Vec<Point>, f32) {
        let (mut tracks, mut centers, pitch) = (Tracks::default(), Vec::new(), 1.3 * pen.em);
        for part in &pen.parts {
            if let Place::Mark(value) = part.place {
                let half = 0.5 * pen.small(&part.text, f32::MAX).width() + 0.3 * pen.em;
                let x = self.position(value).min(width - half).max(half);
                centers.push(pt(x, (tracks.take(x - half, x + half) + 0.5) * pitch));
            }
        }
        (centers, tracks.count() * pitch)
    }

    /// Draws each mark from its label down to `bottom`.
    pub(crate) fn draw_marks(&self, list: &mut DisplayList, pen: &Pen<'_>, centers: &[Point], bottom: f32) {
        let marks = pen.parts.iter().filter_map(|part| match part.place {
            Place::Mark(value) => Some((self.position(value), part)),
            _ => None,
        });
        for ((x, part), center) in marks.clone().zip(centers) {
            list.line(pt(x, center.y), pt(x, bottom), pen.stroke(part.style));
        }
        for ((_, part), center) in marks.zip(centers) {
            draw_label(list, &pen.small(&part.text, f32::MAX), *center);
        }
    }
}

/// The first and the last value that a part has on the horizontal axis.
pub(super) fn across(place: &Place) -> Option<[i64; 2]> {
    match *place {
        Place::Bar { from, to, .. } => Some([from, to]),
        Place::Point { x, .. } | Place::Mark(x) => Some([x, x]),
        _ => None,
    }
}

/// The same for the vertical axis.
pub(super) fn up(place: &Place) -> Option<[i64; 2]> {
    match *place {
        Place::Point { y, .. } | Place::Level(y) => Some([y, y]),
        _ => None,
    }
}

/// Parallel lines, on each of which no two spans overlap.
#[derive(Default)]
pub(crate) struct Tracks(Vec<Vec<(f32, f32)>>);

impl Tracks {
    /// Puts a span on the first line that has room for it, and returns the number of that line.
    pub(super) fn take(&mut self, from: f32, to: f32) -> f32 {
        let has_room = |spans: &Vec<(f32, f32)>| spans.iter().all(|(start, end)| to <= *start || *end <= from);
        let line = self.0.iter().position(has_room).unwrap_or(self.0.len());
        self.0.resize(self.0.len().max(line + 1), Vec::new());
        self.0[line].push((from, to));
        line as f32
    }

    pub(super) fn count(&self) -> f32 {
        self.0.len() as f32
    }
}
