//! Draws a square for each item of a queue, next to the disc of its process, so that a backlog is seen to grow.

use std::f32::consts::FRAC_PI_4;

use super::Network;
use super::labels::DIRECTIONS;
use super::processes::first_cell;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, Fill};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::table::model::{StateTable, TableRow};
use crate::sim::StateCell;

const MAX_SQUARES: usize = 64;
/// A longer queue is hard to count, so its caption also gives its length.
pub(super) const MAX_COUNTABLE: usize = 16;
/// The distances between squares that are tried, in order.
const PITCHES: [f32; 4] = [9.0, 7.0, 5.0, 3.0];
/// Every other disc is at least this many times as far from a square as its own.
const MIN_DISTANCE_RATIO: f32 = 1.25;

impl Network<'_> {
    /// The captions must be drawn first, so that they keep still while a queue grows.
    pub(super) fn draw_queues(&mut self, list: &mut DisplayList, table: &StateTable) {
        let full_table = self.full_table.take();
        let table = full_table.as_ref().unwrap_or(table);
        for row in &table.rows {
            let Some(length) = self.backlog(row, table).filter(|length| *length > 0) else { continue };
            let Some((area, squares)) = self.place_queue(row.process, length.min(MAX_SQUARES)) else { continue };
            for square in squares {
                list.rect(square, 1.0, Some(Fill::Solid(Tone::Ink1)), None);
            }
            self.labels.block(area);
        }
    }

    /// Whether a caption leaves out the length of the queue. In a column, only some captions would have room for it.
    pub(super) fn has_only_squares(&self, row: &TableRow, table: &StateTable) -> bool {
        self.shares_column(row.process) && self.backlog(row, table).is_some_and(|length| length <= MAX_COUNTABLE)
    }

    fn shares_column(&self, process: ProcessId) -> bool {
        let tier = self.layout.tier(process);
        tier.is_some() && self.layout.tiers.iter().filter(|other| **other == tier).count() > 1
    }

    /// The length of a process's queue. Among peers, a list is usually a history and not a backlog.
    fn backlog(&self, row: &TableRow, table: &StateTable) -> Option<usize> {
        let (_, StateCell::Queue(items)) = first_cell(row, table)? else { return None };
        let has_role = self.layout.tier(row.process).is_some() || self.layout.hubs.contains(&row.process);
        (has_role && self.is_captioned(row.process)).then_some(items.len())
    }

    /// The first free area in which all squares clearly belong to this process, with those squares.
    fn place_queue(&self, process: ProcessId, count: usize) -> Option<(Rect, Vec<Rect>)> {
        let (layout, at) = (&self.layout, self.layout.place(process));
        let (discs, clearance) = (layout.named_discs(), layout.outer_radius().max(layout.named_radius()) + 3.0);
        let is_clear = |square: &Rect| {
            let least = MIN_DISTANCE_RATIO * square.centre().distance(at);
            discs.iter().all(|(other, place)| *other == process || square.centre().distance(*place) >= least)
        };
        let (center, is_shared) = (layout.area.centre(), self.shares_column(process));
        let toward = if is_shared && center.distance(at) > 1.0 { (center - at).unit() } else { pt(0.0, 1.0) };
        let widest: usize = if is_shared && count <= MAX_COUNTABLE { 4 } else { 8 };
        for pitch in PITCHES.map(|pitch| pitch * self.sizes.scale) {
            for direction in DIRECTIONS.map(|eighths| toward.rotated(eighths * FRAC_PI_4)) {
                for columns in [widest, widest / 2] {
                    let size = pt(columns.min(count) as f32, count.div_ceil(columns) as f32) * pitch;
                    let area = area_beside(at, clearance, direction, size);
                    let square = |index: usize| {
                        let offset = pt((index % columns) as f32 + 0.5, (index / columns) as f32 + 0.5) * pitch;
                        Rect::centred(pt(area.x, area.y) + offset, 0.78 * pitch, 0.78 * pitch)
                    };
                    let squares: Vec<Rect> = (0..count).map(square).collect();
                    if self.labels.is_free(&area, 0.0) && squares.iter().all(is_clear) {
                        return Some((area, squares));
                    }
                }
            }
        }
        None
    }
}

/// The nearest area of this size in this direction that is about `clearance` away from a point.
fn area_beside(at: Point, clearance: f32, direction: Point, size: Point) -> Rect {
    let area = |distance: f32| Rect::centred(at + direction * distance, size.x, size.y);
    area((0..4).fold(clearance + size.x + size.y, |distance, _| distance + clearance - area(distance).distance(at)))
}
