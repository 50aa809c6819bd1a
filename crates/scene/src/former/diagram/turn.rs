//! Turning the diagram: between time that runs right and time that runs down, and time that runs up for paper.

use crate::scene::draw::display_list::{DisplayList, DrawItem};
use crate::scene::draw::flip::map_points;
use crate::scene::draw::path::Point;
use crate::scene::input::geometry::DiagramGeometry;

pub use crate::scene::draw::flip::upward;

#[doc(hidden)]
pub use crate::former::items::diagram_turn::*;

/// A diagram and its geometry.
pub type DrawnDiagram<'a> = (&'a DisplayList, &'a DiagramGeometry);

/// Duration of the rotation between the layouts, ms.
pub const DURATION_MS: f32 = 450.0;
/// Share of the animation during which text fades out, and again fades in at the end.
const TEXT_FADE_SHARE: f32 = 0.27;

/// A frame of the animation from `horizontal`, in which time runs right, to `vertical`, in which it runs down: text
/// fades out, everything moves, text fades in. `progress` is from 0 to 1.
pub fn turning(horizontal: DrawnDiagram<'_>, vertical: DrawnDiagram<'_>, progress: f32) -> DisplayList {
    if progress < TEXT_FADE_SHARE {
        return with_text_opacity(horizontal.0, 1.0 - progress / TEXT_FADE_SHARE);
    }
    if progress > 1.0 - TEXT_FADE_SHARE {
        return with_text_opacity(vertical.0, (progress - 1.0 + TEXT_FADE_SHARE) / TEXT_FADE_SHARE);
    }
    let progress = (progress - TEXT_FADE_SHARE) / (1.0 - 2.0 * TEXT_FADE_SHARE);
    let eased = progress * progress * (3.0 - 2.0 * progress);
    let interpolate = |at: Point| {
        let (position, lane) = horizontal.1.position(at);
        at.lerp(vertical.1.screen_point(vertical.1.along(position), vertical.1.across_at(lane)), eased)
    };
    let mut list = DisplayList::new(horizontal.0.width, horizontal.0.height);
    let parts = |item: &DrawItem| {
        [hatch_background(item).and_then(|item| map_points(&item, &interpolate)), map_points(item, &interpolate)]
    };
    list.items = horizontal.0.items.iter().flat_map(parts).flatten().collect();
    list
}

/// The picture with its text at this opacity, and without hit areas.
fn with_text_opacity(picture: &DisplayList, opacity: f32) -> DisplayList {
    let mut list = DisplayList::new(picture.width, picture.height);
    for item in &picture.items {
        match item {
            DrawItem::Text(text) => list.faded(opacity, |list| list.text(text.clone())),
            other => list.items.push(other.clone()),
        }
    }
    list
}

/// The background of hatched boxes, as a separate item.
fn hatch_background(item: &DrawItem) -> Option<DrawItem> {
    let DrawItem::Boxes { rects, ground: Some(ground), .. } = item else { return None };
    Some(DrawItem::Boxes { rects: rects.clone(), ground: None, fill: *ground })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::draw::display_list::{Stroke, Text};
    use crate::scene::draw::text::Font;
    use crate::scene::draw::theme::Tone;
    use crate::scene::input::geometry::Viewport;

    fn sample_diagram(vertical: bool) -> (DisplayList, DiagramGeometry) {
        let geometry = DiagramGeometry::new(Viewport { first: 4.0, per_step: 20.0, vertical }, 600.0, 500.0, 4, 1.0);
        let mut list = DisplayList::new(600.0, 500.0);
        list.line(geometry.point(5.0, 0), geometry.point(9.0, 3), Stroke::new(Tone::Ink0, 1.0));
        list.text(Text::new("A", geometry.point(6.0, 1), Font::LANE, Tone::Ink0));
        (list, geometry)
    }

    #[test]
    fn the_rotation_begins_horizontal_and_ends_vertical() {
        let (horizontal, vertical) = (sample_diagram(false), sample_diagram(true));
        let frame_at = |progress| turning((&horizontal.0, &horizontal.1), (&vertical.0, &vertical.1), progress);
        assert_eq!(frame_at(0.0).items, horizontal.0.items);
        assert_eq!(frame_at(1.0).items, vertical.0.items);
        let Some(DrawItem::Line { from, to, .. }) = frame_at(1.0 - TEXT_FADE_SHARE - 1.0e-4).items.first().cloned()
        else {
            panic!("a line")
        };
        let Some(DrawItem::Line { from: a, to: b, .. }) = vertical.0.items.first().cloned() else { panic!("a line") };
        assert!(from.distance(a) < 0.1 && to.distance(b) < 0.1, "events land where they stand");
        assert!(frame_at(0.5).items.iter().all(|item| !matches!(item, DrawItem::Text(_))), "words do not fly");
    }

    #[test]
    fn flipping_twice_restores_the_picture() {
        let (list, _) = sample_diagram(true);
        let again = upward(&upward(&list));
        let (Some(DrawItem::Text(text)), Some(DrawItem::Text(original))) = (again.items.last(), list.items.last())
        else {
            panic!("a line and a word")
        };
        assert!(text.at.distance(original.at) < 0.001, "{:?} is not {:?}", text.at, original.at);
        assert_eq!(again.items[0], list.items[0]);
    }
}
