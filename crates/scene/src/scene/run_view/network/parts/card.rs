//! Stacks a process's caption and parts in the slot beside its disc.

use crate::model::process_parts::{PartForm, ProcessPart};

use super::cast::is_beside;
use super::slots::Slot;
use super::{cells, gauge, queue, tally};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Anchor, DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::network::Network;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::scene::run_view::sizes::Sizes;
use crate::scene::run_view::table::model::StateTable;
use crate::sim::{PartItem, PartSymbol};

/// The height of one row of cells, and the gap between two parts, on a laptop.
pub(super) const ROW_HEIGHT: f32 = 26.0;
const GAP: f32 = 5.0;
/// How much larger than usual the marks in a roomy slot can get, and how far ahead of those in the tightest one.
const MAX_ZOOM: f32 = 2.0;
const MAX_ZOOM_GAP: f32 = 0.5;
/// The opacity of the parts of a crashed process.
const DOWN_OPACITY: f32 = 0.7;
const LEFT_OUT_NOTE: &str = "Some values don’t fit beside their processes.";

/// What drawing one part needs besides the part itself.
#[derive(Clone, Copy)]
pub(crate) struct Pen<'a> {
    pub sizes: &'static Sizes,
    /// How much larger than usual the marks are.
    pub unit: f32,
    /// The part's items before the process's latest step, while that step is marked.
    pub before: Option<&'a [PartItem]>,
    pub progress: f32,
    pub glow: f32,
}

impl Pen<'_> {
    /// The font for the text of an item.
    pub(crate) fn font(&self) -> Font {
        Font::new((14.0 * self.unit).round().max(self.sizes.small().size)).weight(FontWeight::Strong)
    }

    /// The font for the second line of a cell.
    pub(crate) fn small_font(&self) -> Font {
        let small = self.sizes.small();
        Font { size: (8.0 * self.unit).round().max(small.size), ..small }
    }

    /// Whether the latest step has added or changed this item.
    pub(crate) fn is_new(&self, items: &[PartItem], index: usize) -> bool {
        let count = |among: &[PartItem]| among.iter().filter(|other| **other == items[index]).count();
        self.before.is_some_and(|before| count(before) < count(&items[..=index]))
    }

    /// Draws the yellow mark behind something that has just changed.
    pub(crate) fn mark(&self, list: &mut DisplayList, area: Rect, radius: f32) {
        let reach = self.sizes.type_scale() * (3.5 + 5.0 * (1.0 - self.progress));
        list.faded(self.glow, |list| {
            let edge = Stroke::new(Tone::Halo, 2.0);
            list.rect(area.inflate(reach), radius + reach, Some(Fill::Solid(Tone::Selection)), Some(edge));
        });
    }

    /// Small words on one line, or on two if there is room for that.
    pub(crate) fn words(&self, text: &str, room: Point) -> TextBlock {
        let font = self.sizes.label();
        TextBlock::wrapped(&[Span::new(text, font, Tone::Ink1)], room.x).cut_to((room.x, room.y.min(2.5 * font.size)))
    }
}

/// A text as a picture of its own size.
pub(super) fn sketch_of(text: &TextBlock) -> DisplayList {
    let mut list = DisplayList::new(text.width(), text.height());
    text.draw(&mut list, pt(0.0, 0.0), Anchor::Start);
    list
}

impl Network<'_> {
    /// Draws the trays and the cards.
    pub(in crate::scene::run_view::network) fn draw_parts(&mut self, list: &mut DisplayList, table: &StateTable) {
        let cast = self.cast;
        for (process, area) in self.layout.trays.clone() {
            let first = cast.parts(process).iter().find(|part| is_beside(part));
            if let Some(part) = first.filter(|part| matches!(part.form, PartForm::Queue { .. })) {
                list.faded(self.opacity_of_process(process), |list| {
                    let drawn = queue::draw_tray(list, part, area, self.pen(process, part, 1.0));
                    self.labels.block(drawn);
                });
            } else {
                // The links end at the mouth, so a line has to lead on from there.
                let middle = area.centre().y;
                list.line(pt(area.x, middle), pt(area.right(), middle), Stroke::new(Tone::Hairline, 1.4));
            }
        }
        for slot in self.layout.slots.clone() {
            list.faded(self.opacity_of_process(slot.process), |list| self.draw_card(list, slot, table));
        }

        // Say what the marks mean, and what the picture leaves out.
        for process in ProcessId::all(self.input.process_count()) {
            let is_drawn = self.layout.has_slot(process) || self.layout.tray(process).is_some();
            for part in cast.parts(process).iter().filter(|part| is_beside(part) && !part.items.is_empty()) {
                if is_drawn {
                    self.explain_part(part);
                } else if self.is_whole {
                    self.explain(Symbol::Note(LEFT_OUT_NOTE.to_owned()));
                }
            }
        }
        let mut rows = ProcessId::all(self.input.process_count()).filter_map(|process| cast.row(process));
        if rows.any(|row| row.column.is_some() && row.items.iter().any(|item| item.symbol == Some(PartSymbol::Check))) {
            self.symbols.insert(0, Symbol::Fill(PartItem::new("committed").symbol(PartSymbol::Check)));
        }
        if let Some(failure) = cast.failure() {
            self.symbols.insert(0, Symbol::Note(failure.to_owned()));
        }
    }

    fn explain_part(&mut self, part: &ProcessPart) {
        match part.form {
            PartForm::Tally { needs: 1.. } => self.explain(Symbol::Threshold),
            PartForm::Queue { .. } if part.marked > 0 => {
                self.explain(Symbol::Queued(PartItem::new("timed out").aged(1, 1)));
            }
            _ => {}
        }
        if matches!(part.form, PartForm::Queue { capacity: Some(_) }) {
            self.explain(Symbol::Line(queue::CAPACITY_LINE, "capacity"));
        }
        if part.items.iter().any(|item| item.is_round) {
            self.explain(Symbol::Queued(PartItem::new("retry").round(true)));
        }
    }

    fn pen<'p>(&'p self, process: ProcessId, part: &ProcessPart, zoom: f32) -> Pen<'p> {
        let change = self.cast.change(process);
        let before = change.map(|change| {
            // Several parts can have one label.
            let is_namesake = |other: &&ProcessPart| {
                other.label == part.label && is_beside(other) && !matches!(other.form, PartForm::Hidden { .. })
            };
            let rank = self.cast.parts(process).iter().filter(is_namesake).position(|it| std::ptr::eq(it, part));
            let same = rank.and_then(|rank| change.before.parts.iter().filter(is_namesake).nth(rank));
            same.map_or(&[][..], |same| &same.items)
        });
        let (progress, glow) = change.map_or((1.0, 0.0), |change| (change.progress, change.glow));
        Pen { sizes: self.sizes, unit: zoom * self.sizes.type_scale(), before, progress, glow }
    }

    /// The number of parts that a process has declared for its slot.
    fn declared_count(&self, process: ProcessId) -> usize {
        self.cast.needs(process).part_count.saturating_sub(usize::from(self.layout.tray(process).is_some()))
    }

    fn draw_card(&mut self, list: &mut DisplayList, slot: Slot, table: &StateTable) {
        let (process, area, scale) = (slot.process, slot.area, self.sizes.type_scale());
        let in_tray = usize::from(self.layout.tray(process).is_some());
        let mut beside = self.cast.parts(process).iter().filter(|part| is_beside(part)).peekable();
        beside.next_if(|first| in_tray > 0 && matches!(first.form, PartForm::Queue { .. }));
        let parts: Vec<&ProcessPart> = beside.filter(|part| is_visible(part)).collect();
        let heading =
            self.heading(process, table, (area.w, (area.h - 44.0 * scale * parts.len() as f32).min(54.0 * scale)));

        // The size of the marks depends on the declared parts, so that it's the same for all members of a group.
        let cards = self.layout.slots.iter().map(|other| (other, self.declared_count(other.process).min(3)));
        let cards = cards.filter(|(_, count)| *count > 0);
        let peers = cards.clone().filter(|(other, _)| other.least == slot.least);
        let declared = peers.map(|(_, count)| count).min().unwrap_or(1).max(parts.len()) as f32;
        let zooms = cards.map(|(other, count)| fitting_zoom(other, count as f32, scale));
        let zoom = fitting_zoom(&slot, declared, scale).min(zooms.fold(MAX_ZOOM, f32::min) + MAX_ZOOM_GAP);
        let is_inline = (area.h / scale - 20.0) / declared < 46.0 && area.w >= 160.0 * scale;

        // Each part may take what the later ones don't need. The heading goes first if there is no room for both.
        let least = |zoom: f32| (ROW_HEIGHT * zoom + GAP + if is_inline { 0.0 } else { 16.0 }) * scale;
        let has_heading = parts.is_empty() || heading.height() + least(zoom) <= area.h + GAP * scale;
        let mut sketches: Vec<DisplayList> = has_heading.then(|| sketch_of(&heading)).into_iter().collect();
        // Under a disc, the parts keep their place when its heading comes or goes.
        if let Some(blank) =
            sketches.first_mut().filter(|it| it.height == 0.0 && slot.side.y > 0.0 && !parts.is_empty())
        {
            blank.height = TextBlock::line([Span::new("A", self.sizes.body(), Tone::Ink0)]).height();
        }
        let is_down = self.input.world.host(process).is_some_and(|host| host.state.is_none());
        let mut left = area.h - sketches.first().map_or(0.0, |heading| heading.height + 2.0);
        for (index, part) in parts.iter().enumerate() {
            let later = least(zoom) * (parts.len() - index - 1) as f32;
            let room = pt(area.w, (left - later).max(least(zoom) - GAP * scale));
            let sketch = self.sketch(process, part, (room, zoom), (is_inline, slot.side));
            if sketch.height > left + 3.0 {
                self.explain(Symbol::Note(LEFT_OUT_NOTE.to_owned()));
                break;
            }
            left -= sketch.height + GAP * scale;
            sketches.push(if is_down { faded(sketch) } else { sketch });
        }
        sketches.retain(|sketch| sketch.height > 0.0);
        self.stack(list, slot, sketches);
    }

    /// Puts sketches on top of each other, as close to the disc as the slot allows.
    fn stack(&mut self, list: &mut DisplayList, slot: Slot, sketches: Vec<DisplayList>) {
        let (area, at, gap) = (slot.area, self.layout.place(slot.process), GAP * self.sizes.type_scale());
        let height: f32 = sketches.iter().map(|sketch| sketch.height + gap).sum::<f32>() - gap;
        let mut y = match slot.side.y {
            0.0 => (at.y - 0.5 * height).min(area.bottom() - height).max(area.y),
            1.0 => area.y,
            _ => area.bottom() - height,
        };
        for sketch in sketches {
            let x = match slot.side.x {
                0.0 => (at.x - 0.5 * sketch.width).min(area.right() - sketch.width).max(area.x),
                1.0 => area.x,
                _ => area.right() - sketch.width,
            };
            let taken = Rect::new(x, y, sketch.width, sketch.height);
            if self.labels.is_on_line(taken) {
                list.faded(0.85, |list| list.rect(taken.inflate(1.0), 4.0, Some(Fill::Solid(Tone::Canvas)), None));
            }
            self.labels.block(taken.inflate(2.0));
            y += sketch.height + gap;
            list.place(sketch, pt(taken.x, taken.y));
        }
    }

    /// A part with its label, as a picture of its own size.
    fn sketch(
        &self,
        process: ProcessId,
        part: &ProcessPart,
        (room, zoom): (Point, f32),
        (is_inline, side): (bool, Point),
    ) -> DisplayList {
        let pen = self.pen(process, part, zoom);
        match part.form {
            PartForm::Gauge { .. } => return gauge::sketch(part, room, pen),
            PartForm::Clock { reading, .. } => return self.sketch_offset(reading, room, pen),
            _ => {}
        }

        let separator = if part.label.is_empty() || part.subject.is_empty() { "" } else { " · " };
        let words = format!("{}{separator}{}", part.label, part.subject);
        let spare_height = room.y - ROW_HEIGHT * pen.unit - 3.0;
        let label_room =
            if is_inline { pt(0.45 * room.x, ROW_HEIGHT * pen.unit + 6.0) } else { pt(room.x, spare_height) };
        let label = sketch_of(&pen.words(&words, label_room));
        let taken = match label.width {
            0.0 => pt(0.0, 0.0),
            _ if is_inline => pt(label.width + 6.0, 0.0),
            _ => pt(0.0, label.height + 3.0),
        };
        let body = match part.form {
            PartForm::Queue { .. } => queue::sketch(part, room - taken, side.x <= 0.0, pen),
            PartForm::Tally { needs } => tally::sketch(part, needs, room - taken, pen),
            _ => cells::sketch(part, room - taken, pen),
        };

        // Above a part, its label keeps to the side that the disc is on.
        let mut list =
            DisplayList::new(label.width.max(taken.x + body.width), (taken.y + body.height).max(label.height));
        let width = list.width;
        let indent = |own: f32| if is_inline { 0.0 } else { 0.5 * (1.0 - side.x) * (width - own) };
        let label_at = pt(indent(label.width), if is_inline { 0.5 * (list.height - label.height) } else { 0.0 });
        let body_at =
            pt(taken.x + indent(body.width), if is_inline { 0.5 * (list.height - body.height) } else { taken.y });
        // The label goes on top, so that the mark of a change can't cover it.
        list.place(body, body_at);
        list.place(label, label_at);
        list
    }
}

/// How much larger than usual the marks of this many parts can be in a slot, in steps of a quarter.
fn fitting_zoom(slot: &Slot, part_count: f32, scale: f32) -> f32 {
    let each = (slot.least.y / scale - 18.0) / part_count;
    let fitting = (slot.least.x / scale / 120.0).min((each - 23.0) / 33.0);
    (0.25 * (4.0 * fitting).floor()).clamp(1.0, MAX_ZOOM)
}

fn faded(sketch: DisplayList) -> DisplayList {
    let mut list = DisplayList::new(sketch.width, sketch.height);
    list.faded(DOWN_OPACITY, |list| list.items.extend(sketch.items));
    list
}

/// An empty queue still has its tray, but other empty parts draw nothing.
fn is_visible(part: &ProcessPart) -> bool {
    match part.form {
        PartForm::Queue { .. } | PartForm::Clock { .. } => true,
        PartForm::Hidden { .. } | PartForm::Column(_) => false,
        _ => !part.items.is_empty(),
    }
}
