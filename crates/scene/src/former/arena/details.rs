//! Details beside a process in the arena: its log strip, its quorum dots and its notes.

use super::key_ring;
use super::layouts::{DetailAnchor, DetailSide};
use crate::model::{LogCell, ProcessId, ProcessSummary, QuorumProgress, Set};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, Hatch, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, PRESENTING_SCALE, fit};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, tint_of};

#[doc(hidden)]
pub use crate::former::items::arena_details::*;

/// Contents of the details of a process.
pub struct DetailRows<'a> {
    /// Read it by [`DetailRows::summary`].
    #[doc(hidden)]
    pub portrait: &'a ProcessSummary,
    pub process: ProcessId,
    /// Rows of dots that messages in flight will fill, each with the sender of the message.
    pub coming: Set<(u8, ProcessId)>,
    /// Entries of its log that the newest step has taken out.
    pub erased: Vec<LogCell>,
}

impl<'a> DetailRows<'a> {
    /// Summary of the process's state.
    pub fn summary(&self) -> &'a ProcessSummary {
        self.portrait
    }
}

/// Draws the rows that fit, with a limit on the number of notes, and returns the area that they take.
pub fn details(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    rows: &DetailRows<'_>,
    anchor: DetailAnchor,
    max_notes: usize,
) -> Rect {
    let (scale, summary) = (input.scale, rows.summary());
    let max_notes = max_notes.min(summary.notes.len());
    let cells_height = if summary.cells.is_empty() { 0.0 } else { 25.0 };
    let vector_height = if summary.vector.is_empty() { 0.0 } else { VECTOR_HEIGHT };
    let ring_height = if summary.ring.is_none() { 0.0 } else { key_ring::HEIGHT };
    let height =
        cells_height + vector_height + ring_height + 17.0 * summary.pips.len() as f32 + 15.0 * max_notes as f32;
    let height = height * scale;
    // The first row is centred at `y`, so half of it lies above.
    let y = anchor.edge.y - height * anchor.above + 9.0 * scale;
    let max_top = if anchor.side == DetailSide::Under { y } else { list.height - height + 6.0 * scale };
    let top = y.min(max_top).max(17.0 * scale);
    let bottom = (anchor.edge.y + anchor.depth).min(list.height);
    let (mut y, mut widest) = (top, 0.0_f32);
    let mut add_row = |list: &mut DisplayList, row_height: f32, draw: &mut dyn FnMut(&mut DisplayList, f32) -> f32| {
        if y + row_height * 0.5 * scale <= bottom {
            widest = widest.max(draw(list, y));
            y += row_height * scale;
        }
    };
    if !summary.cells.is_empty() {
        add_row(list, 25.0, &mut |list, y| draw_log_cells(list, input, rows, anchor, y, scale));
    }
    if !summary.vector.is_empty() {
        add_row(list, VECTOR_HEIGHT, &mut |list, y| draw_vector(list, input, rows, anchor, y, scale));
    }
    if let Some(keys) = &summary.ring {
        add_row(list, key_ring::HEIGHT, &mut |list, y| key_ring::draw(list, keys, rows.process, anchor, y, scale));
    }
    for (quorum, quorum_index) in summary.pips.iter().zip(0..) {
        let in_flight_count = rows.coming.iter().filter(|(add_row, _)| *add_row == quorum_index).count() as u16;
        add_row(list, 17.0, &mut |list, y| draw_quorum_dots(list, input, (quorum, in_flight_count), anchor, y, scale));
    }
    let font = Font::MARK.scaled(scale);
    for (name, value) in summary.notes.iter().take(max_notes) {
        add_row(list, 15.0, &mut |list, y| {
            let text = fit(input.measure, &format!("{name} {}", value.to_phrase()), font, anchor.room).into_owned();
            let width = input.measure.width(&text, font);
            let x = anchor.start(width);
            list.text(Text::new(text, pt(x, y + font.baseline_offset()), font, Tone::Ink1).halo(Tone::Canvas));
            width
        });
    }
    Rect::new(anchor.start(widest), top - 11.0 * scale, widest, y - top)
}

fn draw_log_cells(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    rows: &DetailRows<'_>,
    anchor: DetailAnchor,
    y: f32,
    scale: f32,
) -> f32 {
    let (summary, held_count) = (rows.summary(), rows.summary().cells.len());
    let cells: Vec<&LogCell> = summary.cells.iter().chain(&rows.erased).collect();
    let font = Font::SECONDARY.mono().scaled(scale);
    let gap = 3.0 * scale;
    let width_of = |text: &str| (input.measure.width(text, font) + 8.0 * scale).max(22.0 * scale);
    // As many of the newest cells as fit, after an ellipsis if there are more.
    let widths: Vec<f32> = cells.iter().map(|cell| width_of(&cell.text)).collect();
    let total_width: f32 = widths.iter().map(|width| width + gap).sum::<f32>() - gap;
    let ellipsis_width = if total_width > anchor.room { 14.0 * scale } else { 0.0 };
    let (mut first_shown, mut used_width) = (widths.len(), ellipsis_width);
    while first_shown > 0 && used_width + widths[first_shown - 1] <= anchor.room {
        first_shown -= 1;
        used_width += widths[first_shown] + gap;
    }
    if first_shown == widths.len() {
        return 0.0;
    }
    let mut x = anchor.start(used_width - gap);
    if first_shown > 0 {
        list.text(Text::new("…", pt(x, y + font.baseline_offset()), font, Tone::Ink1).halo(Tone::Canvas));
        x += ellipsis_width;
    }
    for (index, (cell, width)) in cells.iter().zip(&widths).enumerate().skip(first_shown) {
        let rect = Rect::new(x, y - 11.0 * scale, *width, 22.0 * scale);
        let progress = match index {
            _ if index >= held_count => EntryProgress::Erased,
            _ if index < summary.applied as usize => EntryProgress::Applied,
            _ if cell.settled => EntryProgress::Settled,
            _ => EntryProgress::Open,
        };
        draw_cell_frame(list, rect, progress, cell.tint, scale);
        let text = Text::new(&*cell.text, rect.centre() + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle();
        list.text(if progress == EntryProgress::Erased { text.strike() } else { text });
        x += width + gap;
    }
    used_width - gap
}

/// Progress of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryProgress {
    Open,
    Settled,
    Applied,
    /// No longer there since the newest step.
    Erased,
}

/// Draws a log cell without its text: dashed while unsettled, with a star when settled, underlined when applied,
/// hatched and crossed out when erased.
pub fn draw_cell_frame(list: &mut DisplayList, rect: Rect, progress: EntryProgress, tint: u32, scale: f32) {
    let (hue, hatched) = tint_of(tint);
    let fill = if tint == 0 { Tone::Panel } else { Tone::Tint(hue) };
    if progress == EntryProgress::Erased {
        let edge = Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots);
        list.rect(rect, 3.0 * scale, Some(Fill::Solid(Tone::Canvas)), Some(edge));
        list.faded(0.6, |list| list.rect(rect, 3.0 * scale, Some(Fill::Hatch(Hatch::Diagonal, Tone::Ink2)), None));
        let corner = pt(rect.right() - scale, rect.y);
        list.glyph(Glyph::new(GlyphKind::Erased, corner, Tone::Ink0).size(13.0 * scale));
        return;
    }
    let dash = if progress == EntryProgress::Open { Dash::Tentative } else { Dash::None };
    list.rect(rect, 3.0 * scale, Some(Fill::Solid(fill)), Some(Stroke::new(Tone::Ink0, 1.5).dash(dash)));
    if hatched {
        list.faded(0.3, |list| list.rect(rect, 3.0 * scale, Some(Fill::hatched(hue)), None));
    }
    if progress != EntryProgress::Open {
        let corner = pt(rect.right() - 1.0, rect.y);
        list.glyph(Glyph::new(GlyphKind::Star, corner, Tone::Hue(Hue::Green)).size(11.0 * scale));
    }
    if progress == EntryProgress::Applied {
        let y = rect.bottom() + 3.0 * scale;
        list.line(pt(rect.x + scale, y), pt(rect.right() - scale, y), Stroke::new(Tone::Ink0, 2.0));
    }
}

/// The height of a vector's columns with their numbers and names.
const VECTOR_HEIGHT: f32 = 42.0;

/// Draws a vector as columns, each with its number above and its process below; the process's own column is boxed.
/// Returns the width.
fn draw_vector(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    rows: &DetailRows<'_>,
    anchor: DetailAnchor,
    y: f32,
    scale: f32,
) -> f32 {
    let counts = &rows.summary().vector;
    let font = Font::MARK.mono().scaled(scale);
    let widest = counts.iter().map(|count| input.measure.width(&count.number.to_string(), font)).fold(0.0, f32::max);
    let column_width = (widest + 4.0 * scale).max(15.0 * scale);
    let width = column_width * counts.len() as f32;
    if width > anchor.room {
        let numbers: Vec<String> = counts.iter().map(|count| count.number.to_string()).collect();
        let text = fit(input.measure, &format!("[{}]", numbers.join(", ")), font, anchor.room).into_owned();
        let width = input.measure.width(&text, font);
        let at = pt(anchor.start(width), y + font.baseline_offset());
        list.text(Text::new(text, at, font, Tone::Ink1).halo(Tone::Canvas));
        return width;
    }
    let max_count = counts.iter().map(|count| count.number).max().unwrap_or(0).max(1);
    let (start, base_y) = (anchor.start(width), y + 18.0 * scale);
    let name_scale = if scale >= PRESENTING_SCALE { 1.0 } else { 0.82 };
    for (count, process) in counts.iter().zip(ProcessId::all(u16::MAX)) {
        let x = start + column_width * (f32::from(process.0) + 0.5);
        let bar_height = 14.0 * scale * count.number as f32 / max_count as f32;
        let tone = if count.news { Tone::Hue(Hue::Green) } else { Tone::Ink1 };
        if process == rows.process {
            let own_frame = Rect::new(x - column_width / 2.0, y - 10.0 * scale, column_width, 40.0 * scale);
            list.rect(own_frame, 3.0 * scale, Some(Fill::Solid(Tone::Panel)), Some(Stroke::new(Tone::Ink0, 1.25)));
        }
        list.rect(
            Rect::new(x - 3.0 * scale, base_y - bar_height, 6.0 * scale, bar_height),
            0.0,
            Some(Fill::Solid(tone)),
            None,
        );
        list.line(pt(x - 4.5 * scale, base_y), pt(x + 4.5 * scale, base_y), Stroke::new(Tone::Ink2, 1.0));
        // A new value is bold as well as coloured.
        let weight = if count.news { FontWeight::Strong } else { FontWeight::Text };
        let number = Text::new(
            count.number.to_string(),
            pt(x, y - 3.0 * scale + font.baseline_offset()),
            font.weight(weight),
            Tone::Ink0,
        );
        list.text(number.middle());
        let name = Text::new(process.to_string(), pt(x, base_y + 10.0 * scale), font.scaled(name_scale), Tone::Ink1);
        list.text(name.middle());
    }
    width
}

fn draw_quorum_dots(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    (quorum, in_flight_count): (&QuorumProgress, u16),
    anchor: DetailAnchor,
    y: f32,
    scale: f32,
) -> f32 {
    let font = Font::MARK.scaled(scale);
    let dot_count = quorum.of.min(12);
    let (dot_pitch, gap) = (13.0 * scale, 7.0 * scale);
    let dots_width = f32::from(dot_count) * dot_pitch;
    if dots_width > anchor.room {
        return 0.0;
    }
    let label = fit(input.measure, &quorum.label, font, (anchor.room - dots_width - gap).max(0.0)).into_owned();
    let label_width = input.measure.width(&label, font);
    let width = dots_width + if label_width > 0.0 { gap + label_width } else { 0.0 };
    // The dots next to the process, the label beyond them.
    let start = anchor.start(width);
    let (x, label_x) = match anchor.side {
        DetailSide::Left => (anchor.edge.x - dots_width, start),
        DetailSide::Right | DetailSide::Under => (start, start + dots_width + gap),
    };
    for dot in 0..dot_count {
        let kind = match dot {
            _ if dot < quorum.have => GlyphKind::PipHave,
            _ if dot < quorum.have + in_flight_count => GlyphKind::PipWay,
            _ => GlyphKind::PipNot,
        };
        let centre = pt(x + (f32::from(dot) + 0.5) * dot_pitch, y);
        list.glyph(Glyph::new(kind, centre, Tone::Hue(Hue::Green)).size(16.0 * scale));
    }
    if quorum.enough > 0 && quorum.enough < dot_count {
        let bar = pt(x + f32::from(quorum.enough) * dot_pitch, y);
        list.line(bar - pt(0.0, 7.0 * scale), bar + pt(0.0, 7.0 * scale), Stroke::new(Tone::Ink0, 1.5));
    }
    list.text(Text::new(label, pt(label_x, y + font.baseline_offset()), font, Tone::Ink1).halo(Tone::Canvas));
    width
}
