//! Small badges: an arrow back, and a rhombus with a number.

use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Path, Point, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;

/// An arrow back, over the top from right to left: ↶.
pub(crate) fn draw_backwards_sign(list: &mut DisplayList, at: Point, scale: f32, tone: Tone) {
    list.circle(at, 8.0 * scale, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(tone, 1.25)));
    let (centre, radius) = (at + pt(0.0, 1.5 * scale), 3.8 * scale);
    list.stroke_path(Path::arc(centre, radius, 0.25, -0.5), Stroke::new(tone, 1.5));
    let tip = centre + pt(-radius, 2.2 * scale);
    let head = [tip, tip + pt(-2.6, -3.4) * scale, tip + pt(2.6, -3.4) * scale];
    list.fill_path(Path::polygon(&head), Fill::Solid(tone));
}

/// A rhombus with a number or a sign in it.
pub(crate) fn draw_diamond(list: &mut DisplayList, at: Point, radius: f32, sign: Option<&str>, scale: f32) {
    let (side, up) = (pt(radius, 0.0), pt(0.0, radius));
    let path = Path::polygon(&[at - up, at + side, at + up, at - side]);
    list.path(path, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Ink0, 1.5)));
    if let Some(sign) = sign {
        let font = Font::new(if radius > 7.0 * scale { 10.0 } else { 8.0 }).weight(FontWeight::Id).scaled(scale);
        list.text(Text::new(sign, pt(at.x, at.y + font.baseline_offset()), font, Tone::Ink0).middle());
    }
}
