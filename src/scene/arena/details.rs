//! Details beside a process in the arena: its log strip, its dots and its notes.

use super::key_ring;
use super::layouts::{DetailAnchor, DetailSide};
use crate::model::{LogCell, ProcessId, ProcessSummary, QuorumProgress, Set};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, Hatch, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, ROOM, fit};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, tint_of};

/// Contents of the details of a process.
pub struct DetailRows<'a> {
    /// Summary of its state.
    pub portrait: &'a ProcessSummary,
    pub process: ProcessId,
    /// Rows of dots that messages in flight will fill, each with the sender of the message.
    pub coming: Set<(u8, ProcessId)>,
    /// Entries of its log that the newest step has taken out.
    pub erased: Vec<LogCell>,
}

/// Draws the rows that fit, with a limit on the number of notes, and returns the area that they take.
pub fn details(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    about: &DetailRows<'_>,
    place: DetailAnchor,
    notes: usize,
) -> Rect {
    let (s, summary) = (input.scale, about.portrait);
    let notes = notes.min(summary.notes.len());
    let cells_high = if summary.cells.is_empty() { 0.0 } else { 25.0 };
    let vector_high = if summary.vector.is_empty() { 0.0 } else { VECTOR };
    let ring_high = if summary.ring.is_none() { 0.0 } else { key_ring::HEIGHT };
    let height = cells_high + vector_high + ring_high + 17.0 * summary.pips.len() as f32 + 15.0 * notes as f32;
    let height = height * s;
    // The first row is centred at `y`, so half of it lies above.
    let y = place.edge.y - height * place.above + 9.0 * s;
    let lowest = if place.side == DetailSide::Under { y } else { list.height - height + 6.0 * s };
    let top = y.min(lowest).max(17.0 * s);
    let bottom = (place.edge.y + place.depth).min(list.height);
    let (mut y, mut widest) = (top, 0.0_f32);
    let mut row = |list: &mut DisplayList, high: f32, draw: &mut dyn FnMut(&mut DisplayList, f32) -> f32| {
        if y + high * 0.5 * s <= bottom {
            widest = widest.max(draw(list, y));
            y += high * s;
        }
    };
    if !summary.cells.is_empty() {
        row(list, 25.0, &mut |list, y| cells(list, input, about, place, y, s));
    }
    if !summary.vector.is_empty() {
        row(list, VECTOR, &mut |list, y| vector(list, input, about, place, y, s));
    }
    if let Some(keys) = &summary.ring {
        row(list, key_ring::HEIGHT, &mut |list, y| key_ring::draw(list, keys, about.process, place, y, s));
    }
    for (each, number) in summary.pips.iter().zip(0..) {
        let coming = about.coming.iter().filter(|(row, _)| *row == number).count() as u16;
        row(list, 17.0, &mut |list, y| pips(list, input, (each, coming), place, y, s));
    }
    let font = Font::MARK.scaled(s);
    for (name, value) in summary.notes.iter().take(notes) {
        row(list, 15.0, &mut |list, y| {
            let text = fit(input.measure, &format!("{name} {}", value.to_phrase()), font, place.room).into_owned();
            let width = input.measure.width(&text, font);
            let x = place.start(width);
            list.text(Text::new(text, pt(x, y + font.baseline_offset()), font, Tone::Ink1).halo(Tone::Canvas));
            width
        });
    }
    Rect::new(place.start(widest), top - 11.0 * s, widest, y - top)
}

fn cells(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    about: &DetailRows<'_>,
    place: DetailAnchor,
    y: f32,
    s: f32,
) -> f32 {
    let (summary, held) = (about.portrait, about.portrait.cells.len());
    let all: Vec<&LogCell> = summary.cells.iter().chain(&about.erased).collect();
    let font = Font::SECONDARY.mono().scaled(s);
    let gap = 3.0 * s;
    let width_of = |text: &str| (input.measure.width(text, font) + 8.0 * s).max(22.0 * s);
    // As many of the newest cells as there is room for, and a sign that there are more.
    let widths: Vec<f32> = all.iter().map(|cell| width_of(&cell.text)).collect();
    let whole: f32 = widths.iter().map(|width| width + gap).sum::<f32>() - gap;
    let sign = if whole > place.room { 14.0 * s } else { 0.0 };
    let (mut first, mut used) = (widths.len(), sign);
    while first > 0 && used + widths[first - 1] <= place.room {
        first -= 1;
        used += widths[first] + gap;
    }
    if first == widths.len() {
        return 0.0;
    }
    let mut x = place.start(used - gap);
    if first > 0 {
        list.text(Text::new("…", pt(x, y + font.baseline_offset()), font, Tone::Ink1).halo(Tone::Canvas));
        x += sign;
    }
    for (number, (cell, width)) in all.iter().zip(&widths).enumerate().skip(first) {
        let rect = Rect::new(x, y - 11.0 * s, *width, 22.0 * s);
        let standing = match number {
            _ if number >= held => EntryProgress::Erased,
            _ if number < summary.applied as usize => EntryProgress::Applied,
            _ if cell.settled => EntryProgress::Settled,
            _ => EntryProgress::Open,
        };
        frame(list, rect, standing, cell.tint, s);
        let text = Text::new(&*cell.text, rect.centre() + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle();
        list.text(if standing == EntryProgress::Erased { text.strike() } else { text });
        x += width + gap;
    }
    used - gap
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

/// Cell without its text: dashed while it is open, a star when it is settled, a bar under it when it is applied;
/// hatched and crossed out when it is no longer there.
pub fn frame(list: &mut DisplayList, rect: Rect, standing: EntryProgress, tint: u32, s: f32) {
    let (family, hatched) = tint_of(tint);
    let fill = if tint == 0 { Tone::Panel } else { Tone::Tint(family) };
    if standing == EntryProgress::Erased {
        let edge = Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots);
        list.rect(rect, 3.0 * s, Some(Fill::Solid(Tone::Canvas)), Some(edge));
        list.faded(0.6, |list| list.rect(rect, 3.0 * s, Some(Fill::Hatch(Hatch::Diagonal, Tone::Ink2)), None));
        let corner = pt(rect.right() - s, rect.y);
        list.glyph(Glyph::new(GlyphKind::Erased, corner, Tone::Ink0).size(13.0 * s));
        return;
    }
    let dash = if standing == EntryProgress::Open { Dash::Tentative } else { Dash::None };
    list.rect(rect, 3.0 * s, Some(Fill::Solid(fill)), Some(Stroke::new(Tone::Ink0, 1.5).dash(dash)));
    if hatched {
        list.faded(0.3, |list| list.rect(rect, 3.0 * s, Some(Fill::hatched(family)), None));
    }
    if standing != EntryProgress::Open {
        let corner = pt(rect.right() - 1.0, rect.y);
        list.glyph(Glyph::new(GlyphKind::Star, corner, Tone::Hue(Hue::Green)).size(11.0 * s));
    }
    if standing == EntryProgress::Applied {
        let y = rect.bottom() + 3.0 * s;
        list.line(pt(rect.x + s, y), pt(rect.right() - s, y), Stroke::new(Tone::Ink0, 2.0));
    }
}

/// The height of a vector's columns with their numbers and names.
const VECTOR: f32 = 42.0;

/// A vector as columns: the number over each, whose it is under it, its own one boxed.
fn vector(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    about: &DetailRows<'_>,
    place: DetailAnchor,
    y: f32,
    s: f32,
) -> f32 {
    let counts = &about.portrait.vector;
    let font = Font::MARK.mono().scaled(s);
    let widest = counts.iter().map(|count| input.measure.width(&count.number.to_string(), font)).fold(0.0, f32::max);
    let each = (widest + 4.0 * s).max(15.0 * s);
    let width = each * counts.len() as f32;
    if width > place.room {
        let numbers: Vec<String> = counts.iter().map(|count| count.number.to_string()).collect();
        let text = fit(input.measure, &format!("[{}]", numbers.join(", ")), font, place.room).into_owned();
        let width = input.measure.width(&text, font);
        let at = pt(place.start(width), y + font.baseline_offset());
        list.text(Text::new(text, at, font, Tone::Ink1).halo(Tone::Canvas));
        return width;
    }
    let most = counts.iter().map(|count| count.number).max().unwrap_or(0).max(1);
    let (start, foot) = (place.start(width), y + 18.0 * s);
    let small = if s >= ROOM { 1.0 } else { 0.82 };
    for (count, process) in counts.iter().zip(ProcessId::all(u16::MAX)) {
        let x = start + each * (f32::from(process.0) + 0.5);
        let high = 14.0 * s * count.number as f32 / most as f32;
        let tone = if count.news { Tone::Hue(Hue::Green) } else { Tone::Ink1 };
        if process == about.process {
            let own = Rect::new(x - each / 2.0, y - 10.0 * s, each, 40.0 * s);
            list.rect(own, 3.0 * s, Some(Fill::Solid(Tone::Panel)), Some(Stroke::new(Tone::Ink0, 1.25)));
        }
        list.rect(Rect::new(x - 3.0 * s, foot - high, 6.0 * s, high), 0.0, Some(Fill::Solid(tone)), None);
        list.line(pt(x - 4.5 * s, foot), pt(x + 4.5 * s, foot), Stroke::new(Tone::Ink2, 1.0));
        // News is told by weight as well.
        let weight = if count.news { FontWeight::Strong } else { FontWeight::Text };
        let number = Text::new(
            count.number.to_string(),
            pt(x, y - 3.0 * s + font.baseline_offset()),
            font.weight(weight),
            Tone::Ink0,
        );
        list.text(number.middle());
        let name = Text::new(process.to_string(), pt(x, foot + 10.0 * s), font.scaled(small), Tone::Ink1);
        list.text(name.middle());
    }
    width
}

fn pips(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    (row, coming): (&QuorumProgress, u16),
    place: DetailAnchor,
    y: f32,
    s: f32,
) -> f32 {
    let font = Font::MARK.scaled(s);
    let shown = row.of.min(12);
    let (each, gap) = (13.0 * s, 7.0 * s);
    let dots = f32::from(shown) * each;
    if dots > place.room {
        return 0.0;
    }
    let label = fit(input.measure, &row.label, font, (place.room - dots - gap).max(0.0)).into_owned();
    let written = input.measure.width(&label, font);
    let width = dots + if written > 0.0 { gap + written } else { 0.0 };
    // The dots next to the process, the label beyond them.
    let start = place.start(width);
    let (x, beside) = match place.side {
        DetailSide::Left => (place.edge.x - dots, start),
        DetailSide::Right | DetailSide::Under => (start, start + dots + gap),
    };
    for pip in 0..shown {
        let kind = match pip {
            _ if pip < row.have => GlyphKind::PipHave,
            _ if pip < row.have + coming => GlyphKind::PipWay,
            _ => GlyphKind::PipNot,
        };
        let centre = pt(x + (f32::from(pip) + 0.5) * each, y);
        list.glyph(Glyph::new(kind, centre, Tone::Hue(Hue::Green)).size(16.0 * s));
    }
    if row.enough > 0 && row.enough < shown {
        let bar = pt(x + f32::from(row.enough) * each, y);
        list.line(bar - pt(0.0, 7.0 * s), bar + pt(0.0, 7.0 * s), Stroke::new(Tone::Ink0, 1.5));
    }
    list.text(Text::new(label, pt(beside, y + font.baseline_offset()), font, Tone::Ink1).halo(Tone::Canvas));
    width
}
