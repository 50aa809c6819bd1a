//! Draws one cell of the state table, or a row of named values, as a small picture that fits a given room.

use std::borrow::Cow;

use crate::sim::long_lists::entry_count;

use super::model::TableCell;
use crate::model::ProcessNames;
use crate::scene::draw::display_list::{Anchor, Dash, DisplayList, DrawItem, Fill, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::run_view::geometry::MAX_LANES;
use crate::scene::run_view::rich_text::{Span, TextBlock, text_width};
use crate::scene::run_view::sizes::Sizes;
use crate::sim::{CellItem, StateCell};

/// The room between a cell's content and the edge of its highlight.
pub(crate) const PADDING: Point = pt(6.0, 3.0);
/// A value up to this many characters long is set in large type, unless it's a word of more than this many letters.
const MAX_LARGE_CHARS: usize = 7;
const MAX_LARGE_LETTERS: usize = 3;
/// An old value that is longer than this is left to the popover.
const MAX_WAS_CHARS: usize = 18;
/// The distance between a quorum's discs, and the extra room for the line at its threshold.
const DISC_PITCH: f32 = 22.0;
const LINE_GAP: f32 = 7.0;

/// The width and height that a picture may take.
pub(crate) type Room = (f32, f32);

/// A drawn cell. Its size includes the padding.
#[derive(Default)]
pub(crate) struct CellPicture {
    pub list: DisplayList,
    /// Whether some of the content had to be left out.
    pub is_cut: bool,
}

impl CellPicture {
    fn of_text(block: &TextBlock, anchor: Anchor) -> CellPicture {
        let mut list = DisplayList::new(block.width() + 2.0 * PADDING.x, block.height() + 2.0 * PADDING.y);
        let x = if anchor == Anchor::Middle { 0.5 * list.width } else { PADDING.x };
        block.draw(&mut list, pt(x, PADDING.y), anchor);
        CellPicture { list, is_cut: block.is_cut }
    }

    /// Puts the yellow of a change, or the outline of a comparison, behind the content.
    pub(crate) fn marked(mut self, is_changed: bool, is_compared: bool) -> CellPicture {
        if is_changed || is_compared {
            let rect = Rect::new(0.0, 0.0, self.list.width, self.list.height);
            let (fill, stroke) = (
                is_changed.then_some(Fill::Solid(Tone::Selection)),
                is_compared.then_some(Stroke::new(Tone::Ink0, 2.0)),
            );
            self.list.items.insert(0, DrawItem::Rect { rect, radius: 5.0, fill, stroke });
        }
        self
    }
}

/// Draws any cell but a log, slots, or a queue as boxes; those it writes as text. `name` goes before the value.
pub(crate) fn cell_picture(
    cell: &TableCell,
    name: &str,
    room: Room,
    sizes: &Sizes,
    anchor: Anchor,
    names: ProcessNames<'_>,
) -> CellPicture {
    let picture = match &cell.content {
        StateCell::Blank => return CellPicture::default(),
        StateCell::Quorum { .. } if name.is_empty() => quorum(cell, room, sizes, names),
        StateCell::Gauge(item, percent) if name.is_empty() => gauge(item, *percent, room, sizes),
        StateCell::Versions(items) if name.is_empty() && !items.is_empty() => Some(versions(cell, room, sizes)),
        _ => None,
    };
    let picture = picture.unwrap_or_else(|| text(cell, name, room, sizes, anchor));
    picture.marked(cell.was.is_some(), !cell.compared.is_empty())
}

/// "was 0", if the old content is short enough.
pub(crate) fn was_text(cell: &TableCell) -> Option<String> {
    let was = match cell.was.as_ref()? {
        StateCell::Blank | StateCell::Quorum { .. } => return None,
        StateCell::Slots(items) if items.iter().any(|item| matches!(&*item.value, "" | "–")) => return None,
        StateCell::Value(item) | StateCell::Gauge(item, _) => item.value.clone(),
        // A note such as “needs A1” would run into the word “was”.
        StateCell::Queue(items) if items.len() == 1 && cell.content.items().len() != 1 => items[0].value.clone(),
        other => other.to_string(),
    };
    let is_same_value =
        matches!(&cell.content, StateCell::Value(item) if item.value == was) || cell.content.to_string() == was;
    (!was.is_empty() && !is_same_value && was.chars().count() <= MAX_WAS_CHARS).then(|| format!("was {was}"))
}

/// Whether a value only stands for the lack of one.
pub(super) fn is_placeholder(item: &CellItem) -> bool {
    matches!(item.value.as_str(), "none" | "empty")
}

/// A quorum's count, such as "2 of 3" or "2, needs 2".
fn count_text(cell: &TableCell) -> String {
    let StateCell::Quorum { members, needed, total, .. } = &cell.content else { return String::new() };
    if cell.states_threshold && *needed > 0 {
        format!("{}, needs {needed}", members.len())
    } else {
        format!("{} of {total}", members.len())
    }
}

/// A value and its note.
fn item_spans(item: &CellItem, font: Font, sizes: &Sizes) -> [Span; 2] {
    let is_faint = item.is_pending || is_placeholder(item) || item.value == "lost";
    let (font, tone) =
        if is_faint { (Font::new(font.size.min(sizes.body().size)), Tone::Ink1) } else { (font, Tone::Ink0) };
    let value = if item.value.is_empty() { String::new() } else { format!("{} ", item.value) };
    let note = if item.note.is_empty() { String::new() } else { format!("{} ", item.note) };
    [Span { is_struck: item.is_struck, ..Span::new(value, font, tone) }, Span::new(note, sizes.small(), Tone::Ink1)]
}

fn content_spans(content: &StateCell, font: Font, sizes: &Sizes) -> Vec<Span> {
    match content {
        StateCell::Value(item) | StateCell::Gauge(item, _) => item_spans(item, font, sizes).into(),
        StateCell::Queue(items) | StateCell::Versions(items) | StateCell::Log { entries: items, .. }
            if !items.is_empty() =>
        {
            let listed = |(index, item): (usize, &CellItem)| {
                let mut item = item.clone();
                if index + 1 < items.len() {
                    if item.note.is_empty() { &mut item.value } else { &mut item.note }.push(',');
                }
                item_spans(&item, font, sizes)
            };
            items.iter().enumerate().flat_map(listed).collect()
        }
        other => item_spans(&CellItem::new(other), font, sizes).into(),
    }
}

/// Wraps text so that a key stays with its value, as in “C: 20,” unless the two are wider than a line.
fn wrapped_by_entry(spans: &[Span], width: f32) -> TextBlock {
    let plain = TextBlock::wrapped(spans, width);
    if plain.line_count() <= 1 {
        return plain;
    }
    let tie = |span: &Span| Span { text: span.text.replace(": ", ":\u{a0}").replace(" = ", "\u{a0}=\u{a0}"), ..*span };
    let tied = TextBlock::wrapped(&spans.iter().map(tie).collect::<Vec<_>>(), width);
    if tied.is_cut { plain } else { tied }
}

/// Writes the cell in the largest type that fits, with its old value under it or after it if there is room.
fn text(cell: &TableCell, name: &str, room: Room, sizes: &Sizes, anchor: Anchor) -> CellPicture {
    let inner = (room.0 - 2.0 * PADDING.x, room.1 - 2.0 * PADDING.y);
    let weight = if cell.was.is_some() { FontWeight::Strong } else { FontWeight::Label };
    let is_short = matches!(&cell.content, StateCell::Value(item) if item.value.chars().count() <= MAX_LARGE_CHARS
        && item.value.bytes().filter(u8::is_ascii_lowercase).count() <= MAX_LARGE_LETTERS
        && text_width(&item.value, sizes.value().weight(weight)) <= inner.0 + 0.01);
    let fonts = [is_short.then(|| sizes.value()), Some(sizes.body()), Some(sizes.small())];
    let written = match &cell.content {
        StateCell::Quorum { subject, .. } => {
            Cow::Owned(StateCell::Value(CellItem::new(count_text(cell)).note(subject.clone())))
        }
        content => Cow::Borrowed(content),
    };
    let spans = |font: Font| {
        let name = (!name.is_empty()).then(|| Span::new(format!("{name}  "), sizes.label(), Tone::Ink1));
        name.into_iter().chain(content_spans(&written, font.weight(weight), sizes)).collect::<Vec<Span>>()
    };
    // Right after the new value or its note, the old one needs parentheses, or they would read as one phrase.
    let has_note = matches!(&cell.content, StateCell::Value(item) if !item.note.is_empty());
    let was = |is_enclosed: bool| -> Vec<Span> {
        let text = was_text(cell).map(|was| if is_enclosed { format!("({was})") } else { was });
        text.map(|text| Span::new(text, sizes.small(), Tone::Ink0)).into_iter().collect()
    };
    let content = |font: Font| {
        let (spans, wrapped) = (spans(font), |spans: &[Span]| wrapped_by_entry(spans, inner.0));
        let (block, (count, subject)) = (wrapped(&spans), spans.split_at(spans.len().saturating_sub(1)));
        // A tally breaks before its subject, so that “term 2” stays in one piece.
        let is_broken_tally = matches!(cell.content, StateCell::Quorum { .. }) && block.line_count() > 1;
        if is_broken_tally { wrapped(count).above(wrapped(subject)) } else { block }
    };
    let with_was = fonts.into_iter().flatten().flat_map(|font| {
        let under = content(font).above(wrapped_by_entry(&was(has_note), inner.0));
        [under, wrapped_by_entry(&[spans(font), was(true)].concat(), inner.0)]
    });
    let without_was = fonts.into_iter().flatten().map(content);
    let fits = |block: &TextBlock| !block.is_cut && (block.height() <= inner.1 || block.line_count() == 1);
    let block = with_was.chain(without_was).find(fits).unwrap_or_else(|| abridged(cell, name, inner, sizes));
    CellPicture::of_text(&block, anchor)
}

/// As much of a cell as fits. A list says how many of its entries are missing, and a value gives up its note first.
fn abridged(cell: &TableCell, name: &str, inner: Room, sizes: &Sizes) -> TextBlock {
    let block = |content: &StateCell, more: usize| {
        let name =
            Span::new(if name.is_empty() { String::new() } else { format!("{name}  ") }, sizes.small(), Tone::Ink1);
        let more =
            Span::new(if more == 0 { String::new() } else { format!("+{more} more") }, sizes.small(), Tone::Ink1);
        wrapped_by_entry(&[vec![name], content_spans(content, sizes.small(), sizes), vec![more]].concat(), inner.0)
    };
    let items = cell.content.items();
    let shorter: Vec<TextBlock> = match &cell.content {
        StateCell::Value(item) | StateCell::Gauge(item, _) => vec![block(&StateCell::value(&item.value), 0)],
        StateCell::Quorum { members, total, .. } => {
            let counts = [count_text(cell), format!("{} of {total}", members.len())];
            counts.map(|count| block(&StateCell::value(count), 0)).into()
        }
        _ => {
            let first =
                |count: usize| block(&StateCell::queue(items[..count].iter().cloned()), entry_count(&items[count..]));
            let earlier = if let StateCell::Log { first, .. } = cell.content { first.saturating_sub(1) } else { 0 };
            let count = block(&StateCell::value(format!("{} entries", earlier as usize + entry_count(items))), 0);
            (1..items.len().min(12)).rev().map(first).chain([count]).collect()
        }
    };
    let fits = |block: &TextBlock| !block.is_cut && (block.height() <= inner.1 || block.line_count() == 1);
    shorter.into_iter().find(fits).unwrap_or_else(|| block(&cell.content, 0).cut_to(inner))
}

/// Versions on top of each other, the newest first.
fn versions(cell: &TableCell, room: Room, sizes: &Sizes) -> CellPicture {
    let items = cell.content.items();
    let inner = (room.0 - 2.0 * PADDING.x, room.1 - 2.0 * PADDING.y);
    let stacked = |count: usize, font: Font| {
        let line = |(index, item): (usize, &CellItem)| {
            let mut spans = item_spans(item, font.weight(FontWeight::Label), sizes).to_vec();
            if index + 1 == count && count < items.len() {
                spans.push(Span::new(format!("+{} more", entry_count(&items[count..])), sizes.small(), Tone::Ink1));
            }
            wrapped_by_entry(&spans, inner.0)
        };
        items[..count].iter().enumerate().map(line).fold(TextBlock::default(), TextBlock::above)
    };
    let mut blocks =
        (1..=items.len().min(4)).rev().flat_map(|count| [sizes.body(), sizes.small()].map(|font| stacked(count, font)));
    let block = blocks.find(|block| !block.is_cut && (block.height() <= inner.1 || block.line_count() == 1));
    let block = block.unwrap_or_else(|| stacked(1, sizes.small()).cut_to(inner));
    // An old version that is still in the stack needs no mention.
    let is_replaced = cell
        .was
        .as_ref()
        .is_some_and(|was| was.items().first().is_none_or(|old| items.iter().all(|item| item.value != old.value)));
    let was = was_text(cell).filter(|_| is_replaced).map(|was| Span::new(was, sizes.small(), Tone::Ink0));
    let with_was = block.clone().above(TextBlock::line(was));
    CellPicture::of_text(
        if with_was.height() <= inner.1 && with_was.width() <= inner.0 { &with_was } else { &block },
        Anchor::Start,
    )
}

/// The width of a quorum's discs, if it has any in a cell that is this wide.
pub(crate) fn discs_width(cell: &TableCell, room: f32, names: ProcessNames<'_>) -> Option<f32> {
    let StateCell::Quorum { members, needed, total, .. } = &cell.content else { return None };
    let width = f32::from(*total) * DISC_PITCH + if (1..*total).contains(needed) { LINE_GAP } else { 0.0 } - 3.0;
    let has_short_names = members.iter().chain(&cell.awaited).all(|process| names.of(process).to_string().len() == 1);
    (usize::from(*total) <= MAX_LANES && has_short_names && width + 2.0 * PADDING.x <= room).then_some(width)
}

/// One disc for each reply, with a line at the threshold. Returns `None` if there is no room for discs.
fn quorum(cell: &TableCell, room: Room, sizes: &Sizes, names: ProcessNames<'_>) -> Option<CellPicture> {
    let StateCell::Quorum { members, needed, total, subject } = &cell.content else { return None };
    let (radius, line_gap) = (9.5, if (1..*total).contains(needed) { LINE_GAP } else { 0.0 });
    let discs_width = discs_width(cell, room.0, names).filter(|_| !sizes.is_projector())?;
    let count = count_text(cell);
    let with_subject = if subject.is_empty() { count.clone() } else { format!("{subject}: {count}") };
    // A completed tally can be slightly wider than those that the column was sized for.
    let has_room = |caption: &TextBlock| {
        2.0 * (radius + PADDING.y) + caption.height() + 2.0 <= room.1 && caption.width() + PADDING.x <= room.0
    };
    let texts = [with_subject].into_iter().chain(cell.states_threshold.then_some(count));
    let mut captions = texts.map(|text| TextBlock::line([Span::new(text, sizes.small(), Tone::Ink1)]));
    let caption = captions.find(has_room).unwrap_or_default();
    let height = 2.0 * (radius + PADDING.y) + caption.height() + 2.0;
    let mut list = DisplayList::new((discs_width.max(caption.width()) + 2.0 * PADDING.x).min(room.0), height);
    let fill = if *needed > 0 && members.len() >= usize::from(*needed) { Hue::Green } else { Hue::Slate };
    let font = Font::new(11.0).weight(FontWeight::Id);
    let mut replying = members.iter().chain(&cell.awaited);
    for index in 0..*total {
        let x = PADDING.x + radius + f32::from(index) * DISC_PITCH + if index >= *needed { line_gap } else { 0.0 };
        let (center, is_member) = (pt(x, PADDING.y + radius + 1.0), usize::from(index) < members.len());
        let name = replying.next();
        let edge = Stroke::new(Tone::Ink2, 1.0).dash(if name.is_some() { Dash::Of(2.5, 2.0) } else { Dash::None });
        list.circle(center, radius, is_member.then_some(Fill::Solid(Tone::Hue(fill))), (!is_member).then_some(edge));
        if let Some(name) = name {
            let tone = if is_member { Tone::OnHue(fill) } else { Tone::Ink1 };
            list.text(
                Text::new(names.of(name).to_string(), center + pt(0.0, font.baseline_offset()), font, tone).middle(),
            );
        }
        if index == *needed && line_gap > 0.0 {
            let x = x - radius - 5.0;
            list.line(pt(x, PADDING.y - 1.0), pt(x, PADDING.y + 2.0 * radius + 3.0), Stroke::new(Tone::Ink0, 1.5));
        }
    }
    caption.draw(&mut list, pt(PADDING.x, PADDING.y + 2.0 * radius + 3.0), Anchor::Start);
    Some(CellPicture { list, is_cut: false })
}

/// A value over a bar, with its note above it if there is room.
fn gauge(item: &CellItem, percent: u8, room: Room, sizes: &Sizes) -> Option<CellPicture> {
    let (bar_width, bar_height) = ((64.0 * sizes.scale).min(room.0 - 2.0 * PADDING.x), 4.0 * sizes.scale);
    let value = Span::new(format!("{} ", item.value), sizes.label(), Tone::Ink0);
    let note = Span::new(item.note.clone(), sizes.small(), Tone::Ink1);
    let forms = [
        TextBlock::line([note.clone()]).above(TextBlock::line([value.clone()])),
        TextBlock::line([value.clone(), note]),
        TextBlock::line([value]),
    ];
    let fits = |block: &TextBlock| {
        block.width() + 2.0 * PADDING.x <= room.0 && block.height() + bar_height + 2.0 * PADDING.y <= room.1
    };
    let mut picture = CellPicture::of_text(&forms.into_iter().find(fits)?, Anchor::Start);
    let bar = Rect::new(PADDING.x, picture.list.height - PADDING.y + 1.0, bar_width, bar_height);
    picture.list.rect(bar, 2.0, Some(Fill::Solid(Tone::Hairline)), None);
    picture.list.rect(
        Rect { w: bar.w * f32::from(percent.min(100)) / 100.0, ..bar },
        2.0,
        Some(Fill::Solid(Tone::Ink1)),
        None,
    );
    picture.list.width = picture.list.width.max(bar_width + 2.0 * PADDING.x);
    picture.list.height += bar_height;
    Some(picture)
}

/// Named values side by side, on as many lines as the room allows.
pub(crate) fn pairs_picture(pairs: &[(&str, TableCell)], room: Room, sizes: &Sizes) -> CellPicture {
    let line_height = 1.2 * sizes.body().size + 2.0 * PADDING.y;
    let attempt = |room_for_each: Room, shows_was: bool| {
        let draw = |(name, cell): &(&str, TableCell)| {
            let was = cell.was.clone().map(|was| if shows_was { was } else { StateCell::Blank });
            let picture = text(&TableCell { was, ..cell.clone() }, name, room_for_each, sizes, Anchor::Start);
            picture.marked(cell.was.is_some(), !cell.compared.is_empty())
        };
        flow(pairs.iter().map(draw).collect(), room, sizes)
    };
    let (one_line, equal_share) = ((room.0, line_height), (room.0 / pairs.len() as f32 - 4.0 * sizes.scale, room.1));
    let attempts = [(room, true), (one_line, true), (one_line, false), (equal_share, true)];
    let mut pictures = attempts.into_iter().map(|(room_for_each, shows_was)| attempt(room_for_each, shows_was));
    pictures.find(|picture| !picture.is_cut).unwrap_or_else(|| attempt(one_line, false))
}

/// Places pictures like words. Those that don't fit are left out.
fn flow(pictures: Vec<CellPicture>, room: Room, sizes: &Sizes) -> CellPicture {
    let mut lines: Vec<Vec<CellPicture>> = Vec::new();
    let (gap, mut used) = (4.0 * sizes.scale, f32::INFINITY);
    for picture in pictures {
        if used + picture.list.width > room.0 + 0.5 {
            lines.push(Vec::new());
            used = 0.0;
        }
        used += picture.list.width + gap;
        if let Some(line) = lines.last_mut() {
            line.push(picture);
        }
    }
    let mut flowed = CellPicture::default();
    for line in lines {
        let (top, height) = (flowed.list.height, line.iter().map(|picture| picture.list.height).fold(0.0, f32::max));
        if top > 0.0 && top + height > room.1 + 0.5 {
            return CellPicture { is_cut: true, ..flowed };
        }
        let mut x = 0.0;
        for picture in line {
            let (at, width) = (pt(x, top + 0.5 * (height - picture.list.height)), picture.list.width);
            flowed.is_cut |= picture.is_cut;
            flowed.list.place(picture.list, at);
            flowed.list.width = flowed.list.width.max(x + width);
            x += width + gap;
        }
        flowed.list.height += height;
    }
    flowed
}
