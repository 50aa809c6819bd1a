//! The state table beside the network, or on a phone under it. Each row starts with the disc of its process.
//!
//! A table that has no room for every process first counts how many have each role.

use super::CONTROLS_HEIGHT;
use super::crowd::draw_dot;
use super::layout::MAX_CAPTIONED;
use super::parts::cast::Cast;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, HitShape, HitTarget, Stroke};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::discs::{counted_name, draw_process, group_role, mark_if_told, role_counts};
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::RunOptions;
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::scene::run_view::table::beside::TableFrame;
use crate::scene::run_view::table::blocks;
use crate::scene::run_view::table::live::live_table;
use crate::scene::run_view::table::model::{StateTable, wanted_columns};
use crate::scene::run_view::table::plan::{Planner, TablePlan};

/// The number of roles that are counted above the rows.
const COUNT_LINES: usize = 4;
/// On a phone, the height of a row, and the share of the picture that the table may take.
const PHONE_PITCH: f32 = 38.0;
const PHONE_TABLE_SHARE: f32 = 0.46;
/// The main columns of a live table can be narrow there, so its rows have room for two lines if possible.
const LIVE_PHONE_PITCH: f32 = 40.0;
/// A live table takes at most this share of the picture.
const MAX_LIVE_SHARE: f32 = 0.5;
/// The least width of a table that counts roles, on a laptop.
const MIN_COUNTS_WIDTH: f32 = 230.0;

/// The number of roles that are counted on one line.
fn counts_per_line(geometry: &Geometry) -> u8 {
    if geometry.is_vertical() || geometry.table.w >= 25.0 * geometry.sizes.label().size { 2 } else { 1 }
}

/// The height of the counts above the rows.
fn counts_height(geometry: &Geometry) -> f32 {
    let lines = COUNT_LINES / usize::from(counts_per_line(geometry));
    geometry.others.map_or(0.0, |_| (lines as f32 + 0.4) * 1.9 * geometry.sizes.label().size)
}

/// Divides the picture. The plot is the area of the network, and the lanes are the rows of the table.
///
/// On a wide screen, the table stays where the diagram has it, unless the run is live. `path` lists processes that should have a row.
pub(crate) fn lay_out(
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    path: &[ProcessId],
    (width, height): (f32, f32),
) -> (Geometry, TablePlan) {
    let options = &RunOptions { table_share: options.table_share.or(Some(MAX_LIVE_SHARE)), ..options.clone() };
    let (mut geometry, mut plan) = Geometry::without_axis(input, outline, options, false, (width, height));
    let (sizes, bottom) = (geometry.sizes, geometry.height - geometry.sizes.legend);
    let is_vertical = geometry.is_vertical();
    if is_vertical || geometry.others.is_some() {
        let (count, tallest) = (input.lanes().len(), if is_vertical { PHONE_TABLE_SHARE * bottom } else { bottom });
        let header = geometry.row_sizes().header;
        let fits_all = header + count as f32 * 0.74 * PHONE_PITCH * sizes.scale <= tallest;
        if !is_vertical && !fits_all {
            geometry.now = geometry.now.min(width - MIN_COUNTS_WIDTH * sizes.scale).max(0.4 * width).round();
            geometry.table = Rect::new(geometry.now, 0.0, width - geometry.now, bottom);
        }
        geometry.others = (!fits_all).then_some(0.0);
        let room = (tallest - header - counts_height(&geometry)).max(1.0);
        let rows = if fits_all { count } else { (room / (PHONE_PITCH * sizes.scale)) as usize }.clamp(1, count.max(1));
        let is_live = outline.samples.live_width.is_some();
        let phone_pitch = if is_live { LIVE_PHONE_PITCH } else { PHONE_PITCH };
        geometry.pitch = (room / rows as f32).min(if is_vertical { phone_pitch } else { 60.0 * sizes.scale });
        let top = header + counts_height(&geometry);
        let middles = (0..rows).map(|row| top + (row as f32 + 0.5) * geometry.pitch);
        geometry.lanes = listed(input, options, (&geometry, path), rows).into_iter().zip(middles).collect();
        let min_pitch = if is_vertical { 0.74 * PHONE_PITCH } else { 1.0 };
        let end = blocks::space_rows(&mut geometry, &outline.samples, top, (room, rows as f32), min_pitch);
        if is_vertical {
            geometry.now = (bottom - end.unwrap_or(top + rows as f32 * geometry.pitch)).round();
            geometry.table = Rect::new(0.0, geometry.now, width, bottom - geometry.now);
            geometry.lanes.iter_mut().for_each(|(_, middle)| *middle += geometry.now);
        }
        let (columns, room) = (wanted_columns(input, outline), geometry.table.right() - first_column(&geometry));
        let pairs = outline.samples.pairs.iter().take(rows).collect();
        let mentioned = options.question.as_ref().map_or("", |question| &question.text);
        let (pitch, sizes) = (geometry.pitch, geometry.row_sizes());
        plan = Planner { columns: &columns, pairs, mentioned, max_columns: usize::MAX, is_live, pitch, sizes }.beside(
            room,
            None,
            input.names(),
        );
    }
    let (past, top) = (geometry.past(), CONTROLS_HEIGHT * sizes.scale);
    let right = if is_vertical { 6.0 } else { geometry.disc_radius() + 8.0 };
    geometry.plot = Rect::new(6.0, top, (past.w - right - 6.0).max(1.0), (past.h - top - 6.0).max(1.0));
    (geometry, plan)
}

/// Gives the whole picture to the network, and returns what the table would have shown for every process.
pub(crate) fn hide(
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    geometry: &mut Geometry,
    plan: &mut TablePlan,
) -> StateTable {
    if input.process_count() <= MAX_CAPTIONED {
        geometry.lanes = input.lanes().into_iter().map(|process| (process, 0.0)).collect();
    }
    let table = live_table(input, outline, options, geometry, &std::mem::take(plan));
    geometry.now = if geometry.is_vertical() { geometry.height - geometry.sizes.legend } else { geometry.width };
    (geometry.table, geometry.lanes) = (Rect::default(), Vec::new());
    let past = geometry.past();
    let top = if options.has_switch { CONTROLS_HEIGHT * geometry.sizes.scale } else { 6.0 };
    geometry.plot = Rect::new(6.0, top, (past.w - 12.0).max(1.0), (past.h - top - 6.0).max(1.0));
    table
}

/// The processes that get a row, in their usual order. A path keeps its own order.
fn listed(
    input: &SceneInput<'_>,
    options: &RunOptions,
    (geometry, path): (&Geometry, &[ProcessId]),
    count: usize,
) -> Vec<ProcessId> {
    if path.len() > 1 {
        return path[path.len().saturating_sub(count)..].to_vec();
    }
    let selected = match input.selection.hit() {
        Some(HitTarget::Process(process)) => Some(ProcessId(process)),
        _ => None,
    };
    let acting = input.acting_process().filter(|_| options.clock.is_none());
    let (mut all, mut listed) = (input.lanes(), Vec::new());
    let named = selected.into_iter().chain(acting).chain(options.pinned_lanes.iter().copied());
    for process in named.chain(geometry.lanes.iter().map(|(process, _)| *process)).chain(all.iter().copied()) {
        if listed.len() < count && !listed.contains(&process) {
            listed.push(process);
        }
    }
    all.retain(|process| listed.contains(process));
    all
}

/// The center of the discs from left to right. They are on the edge of the table, as they are beside the diagram.
fn disc_x(geometry: &Geometry) -> f32 {
    if geometry.is_vertical() { geometry.sizes.margin + geometry.disc_radius() } else { geometry.now }
}

fn first_column(geometry: &Geometry) -> f32 {
    disc_x(geometry) + geometry.disc_radius() + 10.0 * geometry.sizes.scale
}

/// Draws the table, and returns it with whether any of its text had to be cut.
pub(crate) fn draw(
    list: &mut DisplayList,
    (input, cast): (&SceneInput<'_>, &Cast),
    outline: &Outline,
    options: &RunOptions,
    geometry: &Geometry,
    plan: &TablePlan,
) -> (StateTable, bool) {
    let (past, sizes, counts) = (geometry.past(), geometry.row_sizes(), counts_height(geometry));
    list.line(geometry.point(geometry.now, 0.0), pt(past.right(), past.bottom()), Stroke::new(Tone::Hairline, 1.0));
    if counts > 0.0 {
        draw_counts(list, (input, cast), geometry);
    }
    let table = live_table(input, outline, options, geometry, plan);
    let rows: Vec<f32> = geometry.lanes.iter().map(|(_, middle)| *middle).collect();
    let area = Rect { y: geometry.table.y + counts, h: geometry.table.h - counts, ..geometry.table };
    let frame = TableFrame { area, left: first_column(geometry), rows: &rows, pitch: geometry.pitch, sizes };
    let is_cut = blocks::draw(list, &table, plan, &frame, &outline.samples, input.names());
    for &(process, middle) in &geometry.lanes {
        let (at, radius) = (pt(disc_x(geometry), middle), geometry.disc_radius());
        mark_if_told(list, options, process, (at, radius));
        draw_process(list, input, options, process, (at, radius), cast.fill(process));
        list.hit(
            HitShape::Circle(at, radius),
            HitTarget::Cell(process.0, 0),
            format!("the state of {}", input.names().of(process)),
        );
    }
    (table, is_cut)
}

/// Says how many processes have each role. One process's view knows no roles but its own.
fn draw_counts(list: &mut DisplayList, (input, cast): (&SceneInput<'_>, &Cast), geometry: &Geometry) {
    let (sizes, area, size) = (geometry.sizes, geometry.table, geometry.sizes.label().size);
    let per_line = counts_per_line(geometry);
    let (left, width) = (area.x + 1.8 * size, (area.w - 1.8 * size) / f32::from(per_line));
    let counts = if input.viewpoint().is_some() { Vec::new() } else { role_counts(input, &input.lanes()) };
    for ((role, count), index) in counts.into_iter().take(COUNT_LINES).zip(0u8..) {
        let at =
            pt(left + width * f32::from(index % per_line), area.y + (f32::from(index / per_line) + 0.7) * 1.9 * size);
        let example = input.lanes().into_iter().find(|process| group_role(input, *process) == role);
        draw_dot(list, (at, 0.55 * size), role, example.and_then(|process| cast.fill(process)));
        let spans = [
            Span::new(format!("{count} "), sizes.heading(), Tone::Ink0),
            Span::new(counted_name(input, role, count), sizes.label(), Tone::Ink0),
        ];
        let room = width - 1.6 * size;
        TextBlock::wrapped(&spans, room).cut_to((room, 0.0)).draw_after(list, at + pt(1.2 * size, 0.0));
    }
    let y = area.y + counts_height(geometry);
    list.line(pt(area.x, y), pt(area.right(), y), Stroke::new(Tone::Hairline, 1.0));
}
