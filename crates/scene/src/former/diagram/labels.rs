//! Labels of the diagram. They are drawn last, over everything, each where it covers the least.

use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, LabelPlacer};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;

/// Kind of a label. Earlier kinds are placed first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabelKind {
    /// A request, a cut.
    Act,
    /// Loss or failure.
    Loss,
    /// A new term, a new speed.
    Lane,
    /// The name of a message.
    Message,
    /// Timestamp of a clock.
    Stamp,
}

/// A label and the areas in which it may be placed, the best first.
struct PendingLabel {
    kind: LabelKind,
    text: String,
    /// The replaced text, drawn struck through before `text`; may be empty.
    old_text: String,
    /// A vector clock to draw instead of the text: its components, the index of the process's own, and whether numbers
    /// are shown.
    vector: Option<(Vec<u32>, usize, bool)>,
    candidates: Vec<Rect>,
    /// Whether it is a shorter form of the label before it, and is only drawn if no longer form fits.
    is_fallback: bool,
}

/// The width of a column without a number.
const COLUMN_WIDTH: f32 = 6.0;

/// Draws a vector clock as columns, scaled to its greatest component.
fn draw_vector(
    list: &mut DisplayList,
    area: Rect,
    values: &[u32],
    own_index: usize,
    (shows_numbers, scale): (bool, f32),
) {
    let column_width = area.w / values.len().max(1) as f32;
    let max_value = values.iter().copied().max().unwrap_or(1).max(1);
    let (base_y, max_height) = (area.bottom(), 9.0 * scale);
    let font = Font::new(9.5).mono().scaled(scale);
    list.rect(area.inflate(1.0), 2.0, Some(Fill::Solid(Tone::Canvas)), None);
    for (index, value) in values.iter().enumerate() {
        let x = area.x + column_width * index as f32;
        let height = (max_height * *value as f32 / max_value as f32).max(if *value > 0 { 1.5 } else { 0.0 });
        let tone = if index == own_index { Tone::Hue(Hue::Blue) } else { Tone::Ink2 };
        list.fill_rect(Rect::new(x + 1.0, base_y - height, column_width - 2.0, height), Fill::Solid(tone));
        if shows_numbers {
            let at = pt(x + column_width / 2.0, area.y + 6.0 * scale + font.baseline_offset());
            list.text(Text::new(value.to_string(), at, font, Tone::Ink0).middle());
        }
        if index == own_index {
            list.rect(Rect::new(x, area.y, column_width, area.h), 1.5, None, Some(Stroke::new(Tone::Ink0, 1.0)));
        }
    }
}

/// The labels of one diagram.
pub struct LabelLayout<'a> {
    input: &'a SceneInput<'a>,
    /// Area that labels must stay in.
    bounds: Rect,
    placer: LabelPlacer,
    pending: Vec<PendingLabel>,
}

impl<'a> LabelLayout<'a> {
    pub fn new(input: &'a SceneInput<'a>, bounds: Rect) -> LabelLayout<'a> {
        LabelLayout { input, bounds, placer: LabelPlacer::new(1.0), pending: Vec::new() }
    }

    /// Keeps labels off a mark.
    pub fn block(&mut self, at: Point, size: f32) {
        self.placer.block(Rect::centred(at, size, size));
    }

    /// Keeps labels off an area.
    pub fn keep_off(&mut self, area: Rect) {
        self.placer.block(area);
    }

    /// Keeps labels off a line, if possible.
    pub fn avoid(&mut self, from: Point, to: Point) {
        self.placer.avoid(from, to);
    }

    /// Adds a label to the right of a point or, failing that, to its left.
    pub fn add_beside(&mut self, kind: LabelKind, text: String, at: Point) {
        let y_offsets = [0.0, 14.0, -14.0].map(|shift| shift * self.input.scale);
        self.add_label(kind, (String::new(), text), at, 10.0, &y_offsets, false);
    }

    /// Writes beside a point a text that was replaced, struck through, and the text in its place.
    pub fn add_replacement(&mut self, old_text: String, new_text: String, at: Point) {
        let y_offsets = [0.0, 14.0, -14.0].map(|shift| shift * self.input.scale);
        self.add_label(LabelKind::Loss, (old_text, new_text), at, 10.0, &y_offsets, false);
    }

    /// Adds a label at one of two vertical offsets from a point, clear of the lane's rail and background.
    pub fn add_off_lane(&mut self, kind: LabelKind, text: String, at: Point, y_offsets: [f32; 2]) {
        self.add_label(kind, (String::new(), text), at, 3.0, &y_offsets, true);
    }

    /// Adds a timestamp under or over a point, or beside it in the vertical layout.
    pub fn stamp(&mut self, text: String, at: Point, is_vertical: bool) {
        let font = self.font(LabelKind::Stamp);
        let size = (self.input.measure.width(&text, font), font.size * 1.1);
        let old_text = String::new();
        self.add_around(
            PendingLabel {
                kind: LabelKind::Stamp,
                text,
                old_text,
                vector: None,
                candidates: Vec::new(),
                is_fallback: false,
            },
            at,
            size,
            is_vertical,
        );
    }

    /// Adds a vector clock as small columns, with the process's own one boxed.
    pub fn columns(&mut self, values: Vec<u32>, own_index: usize, shows_numbers: bool, at: Point, is_vertical: bool) {
        let s = self.input.scale;
        let digits = values
            .iter()
            .map(|value| {
                if *value > 99 {
                    3
                } else if *value > 9 {
                    2
                } else {
                    1
                }
            })
            .max()
            .unwrap_or(1);
        let column_width = if shows_numbers { 3.0 + 5.6 * digits as f32 } else { COLUMN_WIDTH };
        let size = (values.len() as f32 * column_width * s, if shows_numbers { 21.0 } else { 13.0 } * s);
        let (text, old_text, columns) = (String::new(), String::new(), Some((values, own_index, shows_numbers)));
        let label = PendingLabel {
            kind: LabelKind::Stamp,
            text,
            old_text,
            vector: columns,
            candidates: Vec::new(),
            is_fallback: false,
        };
        self.add_around(label, at, size, is_vertical);
    }

    fn add_around(&mut self, label: PendingLabel, at: Point, (w, h): (f32, f32), is_vertical: bool) {
        let s = self.input.scale;
        let dy = 10.0 * s + h / 2.0;
        let dx = 11.0 * s + w / 2.0;
        let below = [pt(0.0, dy), pt(0.0, -dy), pt(dx, dy), pt(-dx, dy), pt(dx, -dy), pt(-dx, -dy)];
        let beside = [pt(dx, 0.0), pt(-dx, 0.0), pt(dx, dy), pt(-dx, dy), pt(dx, -dy), pt(-dx, -dy)];
        let centres = if is_vertical { beside } else { below };
        let areas = centres.map(|by| Rect::centred(at + by, w, h));
        let Rect { x, y, w, h } = self.bounds;
        let is_inside = |area: &Rect| area.x >= x && area.right() <= x + w && area.y >= y && area.bottom() <= y + h;
        self.pending.push(PendingLabel { candidates: areas.into_iter().filter(is_inside).collect(), ..label });
    }

    fn font(&self, kind: LabelKind) -> Font {
        let font = match kind {
            LabelKind::Lane => Font::MARK.mono().weight(FontWeight::Strong),
            LabelKind::Message | LabelKind::Stamp => Font::MARK.mono(),
            LabelKind::Act | LabelKind::Loss => Font::MARK.weight(FontWeight::Label),
        };
        font.scaled(self.input.scale)
    }

    /// Adds a label whose candidates lie right and left of `at`, at each of the `y_offsets`. With `by_row`, both sides
    /// are tried before the next offset.
    fn add_label(
        &mut self,
        kind: LabelKind,
        (old_text, text): (String, String),
        at: Point,
        gap: f32,
        y_offsets: &[f32],
        by_row: bool,
    ) {
        let font = self.font(kind);
        let width =
            self.input.measure.width(&text, font) + self.input.old_text_width(&old_text, font, self.input.scale);
        let gap = gap * self.input.scale;
        let Rect { x, y, w, h } = self.bounds;
        let mut candidates = Vec::new();
        for attempt in 0..2 * y_offsets.len() {
            let (y_offset, is_left) = if by_row {
                (y_offsets[attempt / 2], attempt % 2 == 1)
            } else {
                (y_offsets[attempt % y_offsets.len()], attempt >= y_offsets.len())
            };
            let start = if is_left { at.x - gap - width } else { at.x + gap };
            let area = Rect::new(start, at.y + y_offset - font.size * 0.55, width, font.size * 1.1);
            let is_inside = area.x >= x && area.right() <= x + w && area.y >= y && area.bottom() <= y + h;
            if is_inside {
                candidates.push(area);
            }
        }
        self.pending.push(PendingLabel { kind, text, old_text, vector: None, candidates, is_fallback: false });
    }

    /// Draws the labels that fit.
    pub fn write(mut self, list: &mut DisplayList) {
        let pending = std::mem::take(&mut self.pending);
        for kind in [LabelKind::Act, LabelKind::Loss, LabelKind::Lane, LabelKind::Message, LabelKind::Stamp] {
            let of_kind: Vec<&PendingLabel> = pending.iter().filter(|label| label.kind == kind).collect();
            for forms in of_kind.chunk_by(|_, next| next.is_fallback) {
                let placed = forms.iter().find_map(|label| Some((label, self.placer.place_clear(&label.candidates)?)));
                let Some((label, index)) = placed else { continue };
                let font = self.font(kind);
                let tone = match kind {
                    LabelKind::Loss => Tone::TextHue(Hue::Red),
                    LabelKind::Lane | LabelKind::Stamp => Tone::Ink0,
                    LabelKind::Act | LabelKind::Message => Tone::Ink1,
                };
                let area = label.candidates[index];
                if let Some((values, own_index, shows_numbers)) = &label.vector {
                    draw_vector(list, area, values, *own_index, (*shows_numbers, self.input.scale));
                    continue;
                }
                let mut at = pt(area.x, area.centre().y + font.baseline_offset());
                if !label.old_text.is_empty() {
                    list.text(Text::new(label.old_text.as_str(), at, font, Tone::Ink1).halo(Tone::Canvas).strike());
                    at.x += self.input.old_text_width(&label.old_text, font, self.input.scale);
                }
                list.text(Text::new(label.text.as_str(), at, font, tone).halo(Tone::Canvas));
            }
        }
    }
}
