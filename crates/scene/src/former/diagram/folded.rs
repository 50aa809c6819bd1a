//! Marks over quiet stretches that are folded.

use crate::scene::draw::display_list::{DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;

/// Draws a pale band over the lanes for each visible folded stretch, with its number of events.
pub fn draw(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, from: u32, to: u32) {
    let Some(folds) = input.time_scale().folds.as_deref() else { return };
    let (start, end) = geometry.extent();
    let s = geometry.scale;
    let font = Font::MARK.scaled(s);
    let first_index = folds.stretches.partition_point(|stretch| stretch.last < from);
    for stretch in folds.stretches[first_index..].iter().take_while(|stretch| stretch.first <= to) {
        let (a, b) = (folds.place(stretch.first) - 0.3, folds.place(stretch.last) + 0.3);
        let band = geometry.span(a, b, start, end - start);
        list.fill_rect(band, Fill::Solid(Tone::Raised));
        let count = format!("×{}", stretch.last - stretch.first + 1);
        let middle = geometry.along((a + b) / 2.0);
        let at = geometry.screen_point(middle, start - 8.0 * s);
        let width = input.measure.width(&count, font) + 6.0 * s;
        let pill = Rect::centred(at, width, 14.0 * s);
        list.rect(pill, 7.0 * s, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Ink2, 1.0)));
        list.text(Text::new(count, at + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle());
        let description = format!(
            "Steps {} to {} are collapsed. They contain {} local events and heartbeats. Click to expand them.",
            stretch.first,
            stretch.last,
            stretch.last - stretch.first + 1
        );
        list.hit(HitShape::Rect(pill), HitTarget::Fold(stretch.first), description);
    }
}
