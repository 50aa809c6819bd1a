//! Captions at the edge of the diagram, each under what it is about.

use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, fit};
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;

/// A caption: a sentence, and a symbol that sums it up.
#[derive(Clone, Debug, PartialEq)]
pub struct EdgeCaption {
    /// Position on the time axis that the caption refers to, px.
    pub along: f32,
    /// The symbol, in large type; may be empty.
    pub sign: String,
    pub text: String,
    /// Colour of the caption's border.
    pub edge: Tone,
}

/// Draws the captions stacked, the first one lowest.
pub fn draw(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, captions: &[EdgeCaption]) {
    let s = geometry.scale;
    let (sign_font, font) = (Font::new(22.0).mono().weight(FontWeight::Strong).scaled(s), Font::BODY.scaled(s));
    let plot = geometry.plot();
    let (left, right) = (plot.x.max(0.0) + 8.0 * s, geometry.width - 8.0 * s);
    // The logical axis and the axis of local clocks have a footnote there.
    let mut bottom = geometry.height - if input.time_scale().axis.is_shared() { 4.0 } else { 20.0 } * s;
    for caption in captions {
        let available_width = right - left - 24.0 * s;
        let sign_width = input.measure.width(&caption.sign, sign_font);
        let gap = if caption.sign.is_empty() || caption.text.is_empty() { 0.0 } else { 10.0 * s };
        let text = fit(input.measure, &caption.text, font, available_width - sign_width - gap);
        let width = sign_width + gap + input.measure.width(&text, font) + 20.0 * s;
        let height = if caption.sign.is_empty() { 22.0 } else { 30.0 } * s;
        let middle = if geometry.view.vertical { (left + right) / 2.0 } else { caption.along };
        let x = (middle - width / 2.0).min(right - width).max(left);
        let frame = Rect::new(x, bottom - height, width, height);
        list.rect(frame, 6.0 * s, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(caption.edge, 2.0)));
        let start = pt(x + 10.0 * s, frame.centre().y);
        list.text(Text::new(
            caption.sign.as_str(),
            start + pt(0.0, sign_font.baseline_offset()),
            sign_font,
            Tone::Ink0,
        ));
        list.text(Text::new(text, start + pt(sign_width + gap, font.baseline_offset()), font, Tone::Ink0));
        bottom -= height + 4.0 * s;
    }
}
