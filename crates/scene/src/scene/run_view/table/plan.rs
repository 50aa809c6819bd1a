//! Decides which columns the table shows and how much room each one gets.
//!
//! When space is short, logs lose their commands first, then headings are shortened, then logs show fewer entries, and
//! only then are columns dropped from the end. A live table has a fixed width, and it squeezes its main columns
//! instead of dropping them. Its logs keep short commands, which are what the user has sent.

use crate::model::compact_sort::compact_sort;

use super::cells::{PADDING, Room, cell_picture, pairs_picture};
use super::model::TableCell;
use super::samples::{ColumnSamples, MAIN_COLUMNS, Pairs, Relevance};
use super::strips::{ItemForm, MIN_CAPACITY, is_strip, item_text};
use crate::model::{ProcessId, ProcessNames};
use crate::scene::draw::display_list::Anchor;
use crate::scene::run_view::rich_text::text_width;
use crate::scene::run_view::sizes::Sizes;
use crate::sim::{ColumnStyle, StateCell, StateColumn};

/// The widths that a column of text is offered in turn, until its cells fit.
const TEXT_WIDTHS: [f32; 4] = [150.0, 210.0, 280.0, 380.0];
const MAX_STRIP_LENGTH: u32 = 13;
/// In a live table, the least number of boxes in a log, and the greatest width of a column of text.
const LIVE_STRIP_LENGTH: u32 = 4;
const LIVE_TEXT_WIDTH: f32 = 180.0;
/// A live table has no more main columns than fit at this width each.
const MIN_MAIN_WIDTH: f32 = 100.0;
/// A value with at most this many characters takes so little room that a live table holds on to it.
const MAX_SHORT_CHARS: usize = 6;
/// On a phone, the heights of a heading, of an entry in a log, and of a process's role.
pub(crate) const HEADING_HEIGHT: f32 = 18.0;
pub(crate) const ENTRY_HEIGHT: f32 = 24.0;
pub(crate) const ROLE_HEIGHT: f32 = 32.0;

#[derive(Clone, Debug)]
pub struct ColumnPlan {
    pub column: StateColumn,
    pub heading: &'static str,
    /// The column's width, or on a phone its height without the heading.
    pub extent: f32,
    /// For a column of boxes: what each box shows, its width, and how many fit.
    pub strip: Option<(ItemForm, f32, u32)>,
    pub anchor: Anchor,
}

#[derive(Clone, Debug, Default)]
pub struct TablePlan {
    pub columns: Vec<ColumnPlan>,
    /// On a phone, the processes whose named values get a line of their own, with its height.
    pub pair_lines: Vec<(ProcessId, f32)>,
    /// The table's width, or on a phone its height.
    pub extent: f32,
}

/// What a plan is made from.
pub(crate) struct Planner<'a> {
    pub columns: &'a [ColumnSamples],
    pub pairs: Vec<&'a (ProcessId, Pairs)>,
    /// A text whose columns are the last to be dropped.
    pub mentioned: &'a str,
    pub max_columns: usize,
    pub is_live: bool,
    /// The distance between two lanes.
    pub pitch: f32,
    pub sizes: &'static Sizes,
}

/// How far a table has given way.
#[derive(Clone, Copy)]
struct Squeeze {
    is_compact: bool,
    has_short_headings: bool,
    max_length: u32,
}

const fn squeeze(is_compact: bool, has_short_headings: bool, max_length: u32) -> Squeeze {
    Squeeze { is_compact, has_short_headings, max_length }
}

const SQUEEZES: [Squeeze; 6] = [
    squeeze(false, false, MAX_STRIP_LENGTH),
    squeeze(false, true, MAX_STRIP_LENGTH),
    squeeze(true, false, MAX_STRIP_LENGTH),
    squeeze(true, true, MAX_STRIP_LENGTH),
    squeeze(true, true, 8),
    squeeze(true, true, 5),
];

pub(crate) fn column_gap(sizes: &Sizes) -> f32 {
    8.0 * sizes.scale
}

impl Planner<'_> {
    fn is_needed(&self, samples: &ColumnSamples) -> bool {
        let heading = samples.column.heading;
        let is_mentioned = || self.mentioned.to_ascii_lowercase().contains(&heading.to_ascii_lowercase());
        samples.is_pinned || samples.is_needed || heading.len() > 2 && is_mentioned()
    }

    /// The columns in the order in which they are dropped.
    fn expendable(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.columns.len()).rev().collect();
        // The columns that the user has added or changed shouldn't push out the timers or the most important column.
        let is_changed =
            self.columns.iter().any(|samples| samples.is_pinned || samples.relevance != Relevance::Unaffected);
        compact_sort(&mut order, |index| match &self.columns[*index] {
            samples if self.is_needed(samples) => 4_u8,
            samples if samples.relevance == Relevance::ChangedByLatestMove => 3,
            samples if samples.is_main => 3,
            samples if self.is_live => u8::from(!samples.cells.is_empty()),
            samples if is_changed && (*index == 0 || matches!(samples.column.style, ColumnStyle::Timer(_))) => 2,
            samples => u8::from(samples.relevance == Relevance::Affected),
        });
        order
    }

    /// Tries ever fewer columns, each time with all the variants of `plan`, until the table is at most `room` large.
    /// Up to `max_main` main columns stay even if they don't fit.
    fn first_that_fits(&self, room: f32, max_main: usize, plan: impl Fn(&[usize]) -> Vec<TablePlan>) -> TablePlan {
        let expendable = self.expendable();
        let mut smallest = TablePlan::default();
        let main = self.columns.iter().filter(|samples| samples.is_main || self.is_live && samples.is_pinned).count();
        let fewest = main.min(max_main).min(self.max_columns).max(1);
        for dropped in self.columns.len().saturating_sub(self.max_columns)..=self.columns.len().saturating_sub(fewest) {
            let kept: Vec<usize> =
                (0..self.columns.len()).filter(|index| !expendable[..dropped].contains(index)).collect();
            for variant in plan(&kept) {
                if variant.extent <= room {
                    return variant;
                }
                smallest = variant;
            }
        }
        smallest
    }

    /// Whether the plan lacks nothing but secondary columns that nobody has asked for.
    fn has_essentials(&self, plan: &TablePlan) -> bool {
        let is_essential = |samples: &&ColumnSamples| {
            !samples.column.is_secondary
                || self.is_needed(samples)
                || samples.relevance == Relevance::ChangedByLatestMove
        };
        let is_planned = |samples: &ColumnSamples| plan.columns.iter().any(|it| it.column.name == samples.column.name);
        self.columns.iter().filter(is_essential).all(is_planned)
    }

    /// The plan for a table to the right of the now line that is at most `room` wide, if that is possible. It keeps
    /// within `modest_room` if its essential columns fit into that.
    pub(crate) fn beside(&self, room: f32, modest_room: Option<f32>, names: ProcessNames<'_>) -> TablePlan {
        let height = self.pitch - 4.0;
        let text_room = if self.is_live { room.min(LIVE_TEXT_WIDTH * self.sizes.scale) } else { room };
        let text_widths: Vec<f32> =
            self.columns.iter().map(|samples| self.text_width(samples, (text_room, height), names)).collect();
        let max_main = (room / (MIN_MAIN_WIDTH * self.sizes.scale)) as usize;
        let variants = |kept: &[usize]| {
            // A short log is more useful with its commands than a last column is.
            let is_long = self.is_live || kept.iter().any(|index| self.columns[*index].max_length > 4);
            let squeezes = SQUEEZES.iter().filter(|squeeze| is_long || kept.len() <= 2 || !squeeze.is_compact);
            let plan = |squeeze: &Squeeze| {
                let column = |index: &usize| {
                    // The notes in a live table's first column matter more than a fourth column.
                    let keeps_notes = self.is_live && *index == 0 && kept.len() > MAIN_COLUMNS;
                    let squeeze = Squeeze { is_compact: squeeze.is_compact && !keeps_notes, ..*squeeze };
                    self.column_beside(&self.columns[*index], text_widths[*index], squeeze)
                };
                let columns: Vec<ColumnPlan> = kept.iter().map(column).collect();
                let extent = columns.iter().map(|column| column.extent + column_gap(self.sizes)).sum();
                TablePlan { columns, pair_lines: Vec::new(), extent }
            };
            squeezes.map(plan).collect::<Vec<_>>()
        };
        // Named values need their width whatever happens to the columns.
        let modest = modest_room.filter(|modest| *modest < room && self.pairs.is_empty()).and_then(|modest| {
            Some(self.first_that_fits(modest, max_main, variants))
                .filter(|plan| plan.extent <= modest && self.has_essentials(plan))
        });
        let mut plan = modest.unwrap_or_else(|| self.first_that_fits(room, max_main, variants));
        if self.is_live {
            self.fill(&mut plan, room);
            return plan;
        }
        for (_, pairs) in &self.pairs {
            let pairs = unchanged(pairs);
            // A short value stays on one line with its name.
            let alone = pairs.chunks(1).map(|pair| pairs_picture(pair, (room, height), self.sizes).list.width + 30.0);
            let widest = alone.fold(0.0, f32::max).min(TEXT_WIDTHS[1] * self.sizes.scale).min(room);
            plan.extent = plan.extent.max(widest);
            let widths = [plan.extent, 0.5 * (plan.extent + room), room].into_iter().filter(|width| *width > 60.0);
            let mut pictures = widths.map(|width| pairs_picture(&pairs, (width - 24.0, height), self.sizes));
            let width = pictures.find(|picture| !picture.is_cut).map_or(room, |picture| picture.list.width + 24.0);
            plan.extent = plan.extent.max(width);
        }
        plan
    }

    /// Makes a live table exactly as wide as its room. Logs and queues get most of what is left over, and what is
    /// missing comes from the columns that are much wider than their headings.
    fn fill(&self, plan: &mut TablePlan, room: f32) {
        let spare = room - plan.extent;
        let weight = |planned: &ColumnPlan| {
            if spare < 0.0 {
                return (planned.extent - self.heading_width(planned.heading, &planned.column) - PADDING.x).max(1.0);
            }
            let can_grow = self.columns.iter().any(|it| it.column.name == planned.column.name && it.can_grow());
            if can_grow { 4.0 * planned.extent } else { planned.extent }
        };
        let total: f32 = plan.columns.iter().map(weight).sum();
        for planned in &mut plan.columns {
            planned.extent = (planned.extent + spare * weight(planned) / total).max(4.0 * PADDING.x);
            if let Some((form, width, _)) = planned.strip {
                // Where too few boxes fit, the entries are written as text.
                let inner = planned.extent - 2.0 * PADDING.x;
                let narrowed = width.min(inner / MIN_CAPACITY as f32);
                planned.strip =
                    (narrowed >= width - 10.0).then_some((form, narrowed, (inner / narrowed + 0.01) as u32));
            }
        }
    }

    /// Such a log can use any amount of room, so the headings are always short.
    fn has_live_log(&self) -> bool {
        self.is_live && self.columns.iter().any(|samples| samples.column.style == ColumnStyle::Log)
    }

    fn heading_width(&self, heading: &str, column: &StateColumn) -> f32 {
        text_width(heading, self.sizes.heading()) + if column.is_on_disk { 20.0 * self.sizes.scale } else { 0.0 }
    }

    /// The width that the cells which aren't boxes need.
    fn text_width(&self, samples: &ColumnSamples, (room, height): Room, names: ProcessNames<'_>) -> f32 {
        let cells = samples.cells.iter().filter(|(cell, _)| !is_strip(cell));
        let width = |(cell, was): &(StateCell, Option<StateCell>)| {
            // In a low row, the old value goes after the new one. A live table has better uses for that width.
            let was = if self.is_live && height < 3.0 * self.sizes.body().size { &None } else { was };
            // A change is set in heavier type, so every cell is measured as one.
            let cell = TableCell {
                was: Some(was.clone().unwrap_or_default()),
                states_threshold: self.is_live,
                ..TableCell::new(cell.clone(), None)
            };
            let widths = TEXT_WIDTHS.map(|width| (width * self.sizes.scale).min(room - column_gap(self.sizes)));
            let full_height = if let StateCell::Quorum { .. } = cell.content { &widths[1..] } else { &widths[..] };
            let mut pictures = full_height.iter().map(|width| {
                (width, cell_picture(&cell, "", (*width, 4.0 * height), self.sizes, Anchor::Start, names))
            });
            let fitting = pictures.find(|(_, picture)| {
                !picture.is_cut && picture.list.height <= height.min(2.9 * self.sizes.value().size)
            });
            fitting
                .map_or_else(|| self.low_width(&cell, &widths, height, names), |(_, picture)| picture.list.width + 1.0)
        };
        cells.map(width).fold(0.0, f32::max)
    }

    /// The width of a cell that is too high for its row in its usual form.
    fn low_width(&self, cell: &TableCell, widths: &[f32], height: f32, names: ProcessNames<'_>) -> f32 {
        let mut pictures =
            widths[1..].iter().map(|width| cell_picture(cell, "", (*width, height), self.sizes, Anchor::Start, names));
        pictures.find(|picture| !picture.is_cut).map_or(widths[widths.len() - 1], |picture| picture.list.width + 1.0)
    }

    fn column_beside(&self, samples: &ColumnSamples, text_extent: f32, squeeze: Squeeze) -> ColumnPlan {
        let (column, sizes) = (samples.column, self.sizes);
        let heading =
            if squeeze.has_short_headings || self.has_live_log() { column.short_heading } else { column.heading };
        let has_boxes = samples.cells.iter().any(|(cell, _)| is_strip(cell));
        let strip = has_boxes.then(|| {
            let has_room = self.pitch >= 1.2 * (sizes.small().size + sizes.label().size) + 16.0;
            let form = match samples.items.iter().any(|item| !item.note.is_empty()) {
                true if squeeze.is_compact && self.is_live && has_short_values(samples) => ItemForm::Value,
                true if squeeze.is_compact => ItemForm::Compact,
                true if has_room => ItemForm::TwoLines,
                _ => ItemForm::OneLine,
            };
            let widest = samples.items.iter().map(|item| item_text(item, form, sizes).width()).fold(0.0, f32::max);
            let widest = if self.is_live && samples.items.is_empty() { 36.0 * sizes.scale } else { widest };
            let width = (widest + 12.0).clamp(29.0 * sizes.scale, 150.0 * sizes.scale);
            let is_slots = samples.cells.iter().any(|(cell, _)| matches!(cell, StateCell::Slots(_)));
            let max_length = if width > 70.0 * sizes.scale && !is_slots {
                squeeze.max_length.min(8) / 2 + 1
            } else {
                squeeze.max_length
            };
            let length = if self.is_live && samples.can_grow() { LIVE_STRIP_LENGTH } else { samples.max_length };
            (form, width, length.clamp(if self.is_live { MIN_CAPACITY } else { 1 }, max_length))
        });
        let strip_extent = strip.map_or(0.0, |(_, width, length)| width * length as f32 + 2.0 * PADDING.x);
        let heading_extent = self.heading_width(heading, &column);
        let has_quorum = samples.cells.iter().any(|(cell, _)| matches!(cell, StateCell::Quorum { .. }));
        let note = match column.note {
            _ if samples.is_kept_by_another => "kept by W",
            "" if has_quorum => "needs 0 of 0",
            note if !squeeze.has_short_headings => note,
            _ => "",
        };
        let label_extent = heading_extent.max(text_width(note, sizes.small())).max(text_width("empty", sizes.body()))
            + 2.0 * PADDING.x;
        let is_narrow = strip.is_none() && text_extent <= label_extent.max(70.0 * sizes.scale) && !has_quorum;
        let is_plain =
            samples.cells.iter().all(|(cell, _)| matches!(cell, StateCell::Value(item) if item.note.is_empty()));
        let anchor = if is_narrow && is_plain && !self.is_live { Anchor::Middle } else { Anchor::Start };
        ColumnPlan { column, heading, extent: text_extent.max(strip_extent).max(label_extent), strip, anchor }
    }

    /// The plan for a phone's table, which is under the now line and at most `room` high if that is possible.
    pub(crate) fn below(&self, width: f32, room: f32, names: ProcessNames<'_>) -> TablePlan {
        let line = |(process, pairs): &&(ProcessId, Pairs)| {
            let picture = pairs_picture(&unchanged(pairs), (width - 60.0, 3.0 * ENTRY_HEIGHT), self.sizes);
            (*process, picture.list.height.max(ENTRY_HEIGHT) + 4.0)
        };
        let pair_lines: Vec<(ProcessId, f32)> = self.pairs.iter().map(line).collect();
        let text_heights: Vec<f32> = self.columns.iter().map(|samples| self.text_height(samples, names)).collect();
        self.first_that_fits(room, MAIN_COLUMNS, |kept| {
            let plan = |max_length: u32| {
                let column = |index: &usize| self.column_below(&self.columns[*index], text_heights[*index], max_length);
                let columns: Vec<ColumnPlan> = kept.iter().map(column).collect();
                let rows = columns.iter().map(|column| HEADING_HEIGHT + column.extent);
                let extent = ROLE_HEIGHT + rows.chain(pair_lines.iter().map(|(_, height)| *height)).sum::<f32>();
                TablePlan { columns, pair_lines: pair_lines.clone(), extent }
            };
            [6, 4, 3].map(plan).into()
        })
    }

    fn text_height(&self, samples: &ColumnSamples, names: ProcessNames<'_>) -> f32 {
        let height = |(cell, _): &(StateCell, Option<StateCell>)| {
            let cell = TableCell { was: Some(StateCell::Blank), ..TableCell::new(cell.clone(), None) };
            let pictures = [36.0, 52.0, 66.0]
                .map(|height| cell_picture(&cell, "", (self.pitch - 2.0, height), self.sizes, Anchor::Middle, names));
            let is_list = cell.content.items().len() > 1;
            pictures
                .iter()
                .skip(usize::from(is_list))
                .find(|picture| !picture.is_cut)
                .map_or(66.0, |picture| picture.list.height)
        };
        samples.cells.iter().filter(|(cell, _)| !matches!(cell, StateCell::Log { .. })).map(height).fold(26.0, f32::max)
            + 2.0
    }

    fn column_below(&self, samples: &ColumnSamples, text_height: f32, max_length: u32) -> ColumnPlan {
        let is_log = samples.cells.iter().any(|(cell, _)| matches!(cell, StateCell::Log { .. }));
        let length = if self.is_live { LIVE_STRIP_LENGTH } else { samples.max_length };
        let heading = if self.has_live_log() { samples.column.short_heading } else { samples.column.heading };
        let strip = is_log.then_some((ItemForm::OneLine, ENTRY_HEIGHT, length.clamp(1, max_length)));
        let extent = strip.map_or(text_height, |(_, height, length)| height * length as f32 + 4.0);
        ColumnPlan { column: samples.column, heading, extent, strip, anchor: Anchor::Middle }
    }
}

fn has_short_values(samples: &ColumnSamples) -> bool {
    let single =
        samples.cells.iter().filter_map(|(cell, _)| if let StateCell::Value(item) = cell { Some(item) } else { None });
    samples.items.iter().chain(single).all(|item| item.value.chars().count() <= MAX_SHORT_CHARS)
}

fn unchanged(pairs: &Pairs) -> Vec<(&'static str, TableCell)> {
    let filled = pairs.iter().filter(|(_, cell)| *cell != StateCell::Blank);
    filled.map(|(name, cell)| (*name, TableCell::new(cell.clone(), None))).collect()
}
