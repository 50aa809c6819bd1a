//! Draws the cells that several processes have, such as their logs, once: as large rows that line up.

use super::card::{Pen, ROW_HEIGHT};
use super::cast::Cast;
use super::cells::draw_cell;
use super::samples::SharedCells;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::FontWeight;
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::discs::{draw_process, mark_if_told};
use crate::scene::run_view::options::RunOptions;
use crate::scene::run_view::rich_text::text_width;
use crate::scene::run_view::sizes::Sizes;
use crate::scene::run_view::spotlight::Lit;

/// How much larger than beside a disc a cell can get. It never gets smaller.
const MAX_ZOOM: f32 = 3.0;
/// The height of a cell's second line, and the gaps between cells and between rows, at the usual size.
const SECOND_LINE_HEIGHT: f32 = 11.0;
const CELL_GAP: f32 = 3.0;
const ROW_GAP: f32 = 9.0;
/// The opacity of the cells of a crashed process.
const DOWN_OPACITY: f32 = 0.6;

pub(crate) struct Rows<'a> {
    pub input: &'a SceneInput<'a>,
    pub cast: &'a Cast,
    pub options: &'a RunOptions,
    pub lit: Option<&'a Lit>,
}

/// Where the rows are.
struct Grid {
    /// The center of the first disc.
    origin: Point,
    radius: f32,
    pitch: f32,
    /// The left edge of the cells.
    left: f32,
    cell: Point,
    unit: f32,
    /// If the rows are too long, the number of cells that are left out at their start.
    skipped: usize,
}

impl Grid {
    /// The cells get the size at which `shared` fits. `longest` is the length of the longest row right now.
    fn new((shared, longest): (&SharedCells, usize), area: Rect, sizes: &Sizes) -> Grid {
        let row_count = shared.owners.len() as f32;
        let height = ROW_HEIGHT + if shared.has_second_line { SECOND_LINE_HEIGHT } else { 0.0 };
        let radius = (0.36 * area.h / row_count).min(sizes.disc_radius * 1.45);
        let left = area.x + 2.0 * radius + 16.0;

        let by_height = area.h / row_count / (height + ROW_GAP);
        let by_width = (area.right() - left) / shared.count as f32 / (shared.width + CELL_GAP);
        let unit = by_width.min(MAX_ZOOM * sizes.type_scale()).max(sizes.type_scale()).min(by_height);
        let cell = pt(shared.width, height) * unit;

        // The newest cells stay, and a count stands for the others.
        let step = cell.x + CELL_GAP * unit;
        let count_width = text_width(&format!("+{} ", shared.count), sizes.label()) + 4.0;
        let left = if by_width < unit { left + count_width } else { left };
        let fitting = (((area.right() - left + 0.5) / step) as usize).max(1);
        let skipped = longest.saturating_sub(fitting);

        let spare = 0.5 * (area.right() - left - step * shared.count as f32).max(0.0);
        let pitch = (area.h / row_count).min((cell.y + 3.0 * ROW_GAP * unit).max(3.0 * radius));
        let origin = pt(area.x + spare + radius, area.centre().y - 0.5 * pitch * (row_count - 1.0));
        Grid { origin, radius, pitch, left: left + spare, cell, unit, skipped }
    }

    fn cell_area(&self, column: usize, middle: f32) -> Rect {
        let x = self.left + column as f32 * (self.cell.x + CELL_GAP * self.unit);
        Rect::new(x, middle - 0.5 * self.cell.y, self.cell.x, self.cell.y)
    }
}

impl Rows<'_> {
    pub(crate) fn draw(&self, list: &mut DisplayList, sampled: &SharedCells, area: Rect) {
        // The rows keep the size of the rehearsal until a move or a free run outgrows it.
        let mut shared = sampled.clone();
        let parts = sampled.owners.iter().filter_map(|owner| self.cast.row(*owner));
        parts.clone().for_each(|part| shared.include(part));
        let longest = parts.map(|part| part.left_out + part.items.len()).max().unwrap_or(0);
        let sizes = Sizes::of(self.options.screen);
        let font = sizes.body().weight(FontWeight::Strong);
        let title_height = 1.5 * font.size;
        let grid =
            Grid::new((&shared, longest), Rect { y: area.y + title_height, h: area.h - title_height, ..area }, sizes);

        let above = grid.origin.y - 0.5 * grid.cell.y.max(2.0 * grid.radius) - 0.7 * font.size;
        list.text(Text::new(shared.label, pt(grid.left, above), font, Tone::Ink1));
        for (process, row) in shared.owners.iter().zip(0u8..) {
            let at = grid.origin + pt(0.0, f32::from(row) * grid.pitch);
            list.faded(self.lit.map_or(1.0, |lit| lit.opacity_of(*process)), |list| {
                mark_if_told(list, self.options, *process, (at, grid.radius));
                draw_process(list, self.input, self.options, *process, (at, grid.radius), self.cast.fill(*process));
                let is_down = self.input.world.host(*process).is_some_and(|host| host.state.is_none());
                let opacity = if is_down { DOWN_OPACITY } else { 1.0 };
                list.faded(opacity, |list| self.draw_cells(list, (*process, &shared), (&grid, at.y)));
            });
            let description = format!("the state of {}", self.input.names().of(process));
            list.hit(HitShape::Circle(at, grid.radius), HitTarget::Cell(process.0, 0), description);
        }
    }

    fn draw_cells(
        &self,
        list: &mut DisplayList,
        (process, shared): (ProcessId, &SharedCells),
        (grid, y): (&Grid, f32),
    ) {
        let sizes = Sizes::of(self.options.screen);
        let (items, left_out) = self.cast.row(process).map_or((&[][..], 0), |part| (&part.items[..], part.left_out));
        let change = self.cast.change(process);
        let earlier = change.map(|change| change.before.parts.iter().find(|part| shared.matches(part)));
        let before = earlier.map(|part| part.map_or(&[][..], |part| &part.items));
        let (progress, glow) = change.map_or((1.0, 0.0), |change| (change.progress, change.glow));
        let pen = Pen { sizes, unit: grid.unit, before, progress, glow };

        // A row may also lack its first cells because a snapshot has replaced them.
        let hidden = grid.skipped.max(left_out).min(left_out + items.len());
        if hidden > 0 {
            let at =
                pt(grid.cell_area(hidden.saturating_sub(grid.skipped), y).x - 6.0, y + sizes.label().baseline_offset());
            list.text(Text::new(format!("+{hidden}"), at, sizes.label(), Tone::Ink1).end());
        }
        if left_out + items.len() == 0 {
            let area = grid.cell_area(0, y);
            list.line(pt(area.x, y), pt(area.x + 0.4 * area.w, y), Stroke::new(Tone::Hairline, 2.0).round());
        }

        let column = |index: usize| (left_out + index).checked_sub(grid.skipped);
        let areas = (0..items.len()).filter_map(|index| Some((index, grid.cell_area(column(index)?, y))));
        for (_, area) in areas.clone().filter(|(index, _)| pen.is_new(items, *index)) {
            pen.mark(list, area, 5.0);
        }
        areas.for_each(|(index, area)| draw_cell(list, &items[index], area, pen));
    }
}
