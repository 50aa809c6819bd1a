//! What all kinds of state picture share: their type, and the look of each style.

use crate::model::state_picture::Part;

use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, ItemGroup, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::network::parts::look::style_hue;
use crate::scene::run_view::rich_text::{Span, TextBlock, text_width};
use crate::sim::PartStyle;

/// The parts to draw, and their size.
pub(crate) struct Pen<'a> {
    pub parts: Vec<&'a Part>,
    /// The parts as they were one step earlier, if changes are highlighted.
    pub before: Option<&'a [Part]>,
    /// The type size, of which all distances are multiples.
    pub em: f32,
    /// The smallest type size that the screen allows.
    pub least_em: f32,
}

impl Pen<'_> {
    /// The main text of a part.
    pub(super) fn strong(&self, text: &str, style: PartStyle, width: f32) -> TextBlock {
        let font = Font::new(self.em);
        match style {
            PartStyle::Faint => wrap(Span::new(text, font, Tone::Ink1), width),
            _ => wrap(Span::new(text, font.weight(FontWeight::Strong), Tone::Ink0), width),
        }
    }

    /// A heading, a label, or a detail.
    pub(super) fn small(&self, text: &str, width: f32) -> TextBlock {
        wrap(Span::new(text, Font::new((0.85 * self.em).round().max(self.least_em)), Tone::Ink0), width)
    }

    pub(super) fn has_changed(&self, part: &Part) -> bool {
        self.before.is_some_and(|before| !before.contains(part))
    }

    /// Draws the box of a cell, a node, or a bar.
    pub(crate) fn draw_box(&self, list: &mut DisplayList, area: Rect, part: &Part) {
        if self.has_changed(part) {
            list.rect(area.inflate(0.25 * self.em), 0.5 * self.em, Some(Fill::Solid(Tone::Selection)), None);
        }
        self.draw_style(list, area, part.style);
    }

    pub(crate) fn draw_style(&self, list: &mut DisplayList, area: Rect, style: PartStyle) {
        self.draw_shape(list, area, style, false);
    }

    /// Draws a bar that is still growing, which has no right edge.
    pub(super) fn draw_open_bar(&self, list: &mut DisplayList, area: Rect, style: PartStyle) {
        self.draw_shape(list, area, style, true);
    }

    fn draw_shape(&self, list: &mut DisplayList, area: Rect, style: PartStyle, is_open: bool) {
        let fill = Fill::Solid(style_hue(style).map_or(Tone::Canvas, Tone::Tint));
        let symbol = match style {
            PartStyle::Good => Some(GlyphKind::IconTick),
            PartStyle::Bad => Some(GlyphKind::IconClose),
            _ => None,
        };
        let line = self.stroke(style);
        let outline = if symbol.is_some() { Stroke::new(line.tone, 1.25) } else { line };
        let radius = (0.3 * self.em).min(0.5 * area.w);
        if is_open {
            let margin = outline.width;
            let visible = Rect { w: area.w + margin, ..area.inflate(margin) };
            let longer = Rect { w: area.w + radius + margin, ..area };
            list.group(ItemGroup::Clip(visible), |list| list.rect(longer, radius, Some(fill), Some(outline)));
        } else {
            list.rect(area, radius, Some(fill), Some(outline));
        }
        if let Some(symbol) = symbol {
            let corner = pt(area.right() - (0.45 * self.em).min(0.5 * area.w), area.y);
            list.circle(corner, 0.42 * self.em, Some(Fill::Solid(Tone::Canvas)), Some(outline));
            list.glyph(Glyph::new(symbol, corner, line.tone).size(0.7 * self.em));
        }
    }

    pub(super) fn stroke(&self, style: PartStyle) -> Stroke {
        let (width, dash) = match style {
            PartStyle::Active => (2.25, Dash::None),
            PartStyle::Good => (3.5, Dash::None),
            PartStyle::Bad => (2.25, Dash::Slow),
            PartStyle::Waiting => (1.75, Dash::Candidate),
            PartStyle::Faint => (1.0, Dash::Dots),
            _ => (1.0, Dash::None),
        };
        Stroke::new(style_hue(style).map_or(Tone::Ink2, Tone::Hue), width * (self.em / 16.0).max(1.0)).dash(dash)
    }
}

/// Breaks a text into lines of this width, or of the width of its longest word.
fn wrap(span: Span, width: f32) -> TextBlock {
    let longest = span.text.split(' ').map(|word| text_width(word, span.font)).fold(0.0, f32::max);
    let width = width.max(longest.min(16.0 * span.font.size));
    TextBlock::wrapped(&[span], width)
}

/// Draws a label on a patch of background, so that no line runs through it.
pub(crate) fn draw_label(list: &mut DisplayList, label: &TextBlock, center: Point) {
    if label.line_count() > 0 {
        list.fill_rect(Rect::centred(center, label.width() + 4.0, label.height()), Fill::Solid(Tone::Canvas));
        label.draw_centered(list, center);
    }
}

/// The position of a name in a list, to which it is added if it's new.
pub(super) fn index_in<'a>(names: &mut Vec<&'a str>, name: &'a str) -> usize {
    names.iter().position(|known| *known == name).unwrap_or_else(|| {
        names.push(name);
        names.len() - 1
    })
}

/// The greatest width and the greatest height of these texts.
pub(super) fn extent(texts: &[TextBlock]) -> Point {
    texts.iter().fold(pt(0.0, 0.0), |most, text| pt(most.x.max(text.width()), most.y.max(text.height())))
}
