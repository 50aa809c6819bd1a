//! Finds room for captions, capsules, and other labels, so that none covers another or a disc.

use std::f32::consts::FRAC_PI_4;

use super::flight_path::FlightPath;
use crate::scene::draw::display_list::{Anchor, DisplayList, DrawItem};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::rich_text::TextBlock;

/// The directions in which a label is tried, in eighths of a turn from the preferred one.
const DIRECTIONS: [f32; 8] = [0.0, 2.0, -2.0, 1.0, -1.0, 3.0, -3.0, 4.0];

/// A line through a label counts this many times as much as one that passes close by.
const CROSSING_COST: usize = 2;

pub(crate) struct Labels {
    bounds: Rect,
    taken: Vec<Rect>,
    discs: Vec<(Point, f32)>,
    /// Lines that labels avoid if they can.
    lines: Vec<(Point, Point)>,
    /// Those of the lines that are dark or have an arrowhead. Capsules avoid them too.
    strong_lines: Vec<(Point, Point)>,
    /// Whether a disc's caption is left out if its only place is nearer to another disc.
    keeps_captions_close: bool,
}

/// Where a label should go.
#[derive(Clone, Copy)]
pub(super) struct Beside {
    /// The center of the mark that is labeled.
    pub center: Point,
    /// How far the mark reaches from its center in x and y.
    pub clearance: Point,
    /// The preferred direction.
    pub toward: Point,
    /// Whether the label is so important that it may lie across links.
    pub may_cross: bool,
}

impl Labels {
    pub(super) fn within(bounds: Rect, keeps_captions_close: bool) -> Labels {
        Labels {
            bounds,
            taken: Vec::new(),
            discs: Vec::new(),
            lines: Vec::new(),
            strong_lines: Vec::new(),
            keeps_captions_close,
        }
    }

    pub(super) fn block(&mut self, area: Rect) {
        self.taken.push(area);
    }

    pub(crate) fn block_disc(&mut self, center: Point, radius: f32) {
        self.discs.push((center, radius));
    }

    pub(crate) fn avoid(&mut self, from: Point, to: Point) {
        self.lines.push((from, to));
    }

    pub(crate) fn avoid_strongly(&mut self, line: &[Point]) {
        self.strong_lines.extend(line.windows(2).map(|piece| (piece[0], piece[1])));
    }

    pub(crate) fn is_on_line(&self, area: Rect) -> bool {
        self.lines.iter().any(|(from, to)| area.is_crossed(*from, *to))
    }

    pub(crate) fn is_on_strong_line(&self, area: Rect) -> bool {
        self.strong_lines.iter().any(|(from, to)| area.is_crossed(*from, *to))
    }

    /// The free place for a box on an arrow, or touching its side, that hides the fewest other lines.
    pub(crate) fn place_on(&self, way: &FlightPath, size: Point) -> Option<Rect> {
        let (mut best, mut lowest) = (None, usize::MAX);
        // A box that covers a part of its arrow is worse than one that covers another line.
        for (side, penalty) in [(1.0, 0), (-1.0, 0), (0.4, 3), (0.0, 3)] {
            for share in [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8] {
                let right = way.direction(share).unit().perp();
                let reach = 0.5 * (right.x.abs() * size.x + right.y.abs() * size.y) + 4.0;
                let area = Rect::centred(way.at(share) + right * (side * reach), size.x, size.y);
                let lines = self.lines.iter().filter(|(from, to)| area.is_crossed(*from, *to)).count();
                let cost = penalty + CROSSING_COST * lines;
                let hides_end = area.distance(way.from).min(area.distance(way.to)) < 16.0;
                if cost < lowest && !hides_end && self.is_free(&area, 0.0) {
                    (best, lowest) = (Some(area), cost);
                }
            }
        }
        best
    }

    /// Whether an area is inside the picture and clear of the discs. It may reach `overlap` into a disc.
    pub(super) fn has_room(&self, area: &Rect, overlap: f32) -> bool {
        let bounds = self.bounds;
        let is_inside = area.x >= bounds.x
            && area.y >= bounds.y
            && area.right() <= bounds.right()
            && area.bottom() <= bounds.bottom();
        is_inside && self.discs.iter().all(|(center, radius)| area.distance(*center) >= radius - overlap)
    }

    /// Whether it is also clear of every other label.
    pub(super) fn is_free(&self, area: &Rect, overlap: f32) -> bool {
        self.has_room(area, overlap) && !self.is_taken(area)
    }

    pub(super) fn is_taken(&self, area: &Rect) -> bool {
        self.taken.iter().any(|taken| taken.intersects(area))
    }

    /// How much a callout is in the way: of the lines under it, and of the labels that its pointer would cross.
    pub(crate) fn crossings(&self, area: Rect, (start, end): (Point, Point)) -> usize {
        let lines = self.lines.iter().filter(|(from, to)| area.inflate(5.0).is_crossed(*from, *to)).count();
        CROSSING_COST * (lines + 2 * self.taken.iter().filter(|taken| taken.is_crossed(start, end)).count())
    }

    /// Whether the caption of the disc at `own` would seem to belong to another disc.
    fn is_misleading(&self, area: &Rect, own: Point) -> bool {
        let centers = || self.discs.iter().map(|(center, _)| *center);
        let start = pt(own.x.max(area.x).min(area.right()), area.centre().y);
        let is_nearer =
            |other: Point| area.distance(other) < area.distance(own) || start.distance(other) < start.distance(own);
        self.keeps_captions_close && centers().any(|center| center == own) && centers().any(is_nearer)
    }

    /// Writes a label in the free place that crosses the fewest lines. Returns whether there was one.
    pub(super) fn draw(&mut self, list: &mut DisplayList, label: &TextBlock, beside: Beside) -> bool {
        let (width, height, mut best) = (label.width(), label.height(), None);
        let mut lowest = if beside.may_cross { usize::MAX } else { CROSSING_COST };
        for eighths in DIRECTIONS.into_iter().filter(|_| width > 0.0) {
            let direction = beside.toward.unit().rotated(eighths * FRAC_PI_4);
            let edge = pt(direction.x * beside.clearance.x, direction.y * beside.clearance.y);
            let side = pt((1.6 * direction.x).clamp(-1.0, 1.0) * width, (1.6 * direction.y).clamp(-1.0, 1.0) * height);
            let mut area = Rect::centred(beside.center + edge + side * 0.5, width, height);
            // Above or below its mark, a label can slide away from the edge of the picture.
            if direction.y.abs() > 0.6 {
                area.x = area.x.min(self.bounds.right() - width - 1.0).max(self.bounds.x + 1.0);
            }
            let count = |area: Rect| self.lines.iter().filter(|(from, to)| area.is_crossed(*from, *to)).count();
            // Messages travel beside their links, so a label also keeps its distance if it can.
            let mut cost = CROSSING_COST * count(area) + count(area.inflate(10.0)).min(1);
            // Right next to another mark or label, it would seem to belong to that one.
            if beside.may_cross {
                let is_close = |it: &&Rect| it.intersects(&area.inflate(12.0)) && it.distance(beside.center) > 0.0;
                cost += self.taken.iter().filter(is_close).count();
            }
            if cost < lowest && self.is_free(&area, 0.0) && !self.is_misleading(&area, beside.center) {
                (best, lowest) = (Some(area), cost);
            }
        }
        let Some(area) = best else { return false };
        self.block(area.inflate(2.0));
        let (x, anchor) = match area.centre().x - beside.center.x {
            offset if offset > 0.4 * width => (area.x, Anchor::Start),
            offset if offset < -0.4 * width => (area.right(), Anchor::End),
            _ => (area.centre().x, Anchor::Middle),
        };
        let first = list.items.len();
        label.draw(list, pt(x, area.y), anchor);
        for item in &mut list.items[first..] {
            if let DrawItem::Text(text) = item {
                text.halo = (lowest >= CROSSING_COST || self.discs.is_empty()).then_some(Tone::Canvas);
            }
        }
        true
    }
}
