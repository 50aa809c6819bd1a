//! Batches of equal lines and dots, for pictures with hundreds of them.
//!
//! Each change of style and each group costs the painter several calls of the browser, so hundreds of marks that
//! alternate between a few styles are sorted by style first.

use super::token::ArrowFamily;
use crate::scene::draw::display_list::{DisplayList, DrawItem, Fill, Stroke};
use crate::scene::draw::path::{Point, Rect};
use crate::scene::draw::theme::Tone;

/// Style of a mark: a line has a stroke, a dot or a box has a fill.
#[derive(Clone, Copy, PartialEq)]
enum Style {
    Line(Stroke),
    Dot(Fill),
    Ring(Stroke),
    Box(Option<Fill>, Fill),
}

/// Marks grouped by opacity and style, in the order in which each style was first used. Boxes, by far the most
/// numerous, are stored as bare rectangles.
#[derive(Default)]
pub struct MarkBatch {
    buckets: Vec<(f32, Style, Vec<DrawItem>, Vec<Rect>)>,
}

impl MarkBatch {
    pub fn line(&mut self, opacity: f32, from: Point, to: Point, stroke: Stroke) {
        self.add(opacity, Style::Line(stroke), DrawItem::Line { from, to, stroke });
    }

    pub fn dot(&mut self, opacity: f32, centre: Point, radius: f32, fill: Fill) {
        self.add(opacity, Style::Dot(fill), DrawItem::Circle { centre, radius, fill: Some(fill), stroke: None });
    }

    /// Adds a rectangle. `background` is painted first, under a hatch.
    pub fn area(&mut self, opacity: f32, rect: Rect, background: Option<Fill>, fill: Fill) {
        self.bucket(opacity, Style::Box(background, fill)).3.push(rect);
    }

    /// Adds a small message token: a square for a payload, else a disc.
    pub fn token(&mut self, opacity: f32, centre: Point, radius: f32, family: ArrowFamily, tone: Tone) {
        let fill = Fill::Solid(tone);
        match family {
            ArrowFamily::Payload => {
                self.area(opacity, Rect::centred(centre, 1.8 * radius, 1.8 * radius), None, fill);
            }
            _ => self.dot(opacity, centre, radius, fill),
        }
    }

    /// Adds a tab beside a dot, which shows its causal relation to the chosen event. `side` points to earlier or later
    /// times; its length is half the tab's.
    pub fn causal_tab(&mut self, at: Point, side: Point, radius: f32, tone: Tone) {
        let (middle, half_tab) = (at + side.unit() * (radius + 1.6), side.perp());
        self.line(1.0, middle - half_tab, middle + half_tab, Stroke::new(tone, 1.4));
    }

    /// Ring for an event that is concurrent with the chosen one.
    pub fn ring(&mut self, opacity: f32, centre: Point, radius: f32, tone: Tone) {
        let stroke = Stroke::new(tone, 0.75);
        self.add(opacity, Style::Ring(stroke), DrawItem::Circle { centre, radius, fill: None, stroke: Some(stroke) });
    }

    fn add(&mut self, opacity: f32, style: Style, item: DrawItem) {
        self.bucket(opacity, style).2.push(item);
    }

    fn bucket(&mut self, opacity: f32, style: Style) -> &mut (f32, Style, Vec<DrawItem>, Vec<Rect>) {
        let found = self.buckets.iter().position(|(o, s, ..)| *o == opacity && *s == style);
        let index = found.unwrap_or(self.buckets.len());
        if found.is_none() {
            self.buckets.push((opacity, style, Vec::new(), Vec::new()));
        }
        &mut self.buckets[index]
    }

    /// Draws the batch, lines first, so that dots lie on them.
    pub fn draw(self, list: &mut DisplayList) {
        let (lines, dots): (Vec<_>, Vec<_>) =
            self.buckets.into_iter().partition(|(_, style, ..)| matches!(style, Style::Line(_)));
        for (opacity, style, items, rects) in lines.into_iter().chain(dots) {
            list.faded(opacity, |list| match style {
                Style::Box(background, fill) => list.items.push(DrawItem::Boxes { rects, ground: background, fill }),
                _ => list.items.extend(items),
            });
        }
    }
}
