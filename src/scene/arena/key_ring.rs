//! Ring of keys beside a process in the arena.

use super::layouts::DetailAnchor;
use crate::model::{KeyRing, ProcessId};
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::{Hue, Tone};

/// Height of the ring with the names around it; it is as wide.
pub(super) const HEIGHT: f32 = 72.0;

/// Among more tokens there is no room for the names of their processes.
const MAX_NAMED_TOKENS: usize = 9;

/// Draws the ring as the process knows it: a stroke for each token, a thick arc where the process owns the keys, and a dot
/// for each key that it has. Returns its width.
pub(super) fn draw(
    list: &mut DisplayList,
    ring: &KeyRing,
    process: ProcessId,
    place: DetailAnchor,
    y: f32,
    s: f32,
) -> f32 {
    let (radius, width) = (21.0 * s, HEIGHT * s);
    if width > place.room {
        return 0.0;
    }
    let centre = pt(place.start(width) + width / 2.0, y + width / 2.0 - 9.0 * s);
    let turn = |at: u32| at as f32 / ring.places.max(1) as f32;
    let at = |place: u32, distance: f32| centre + Point::at_turn(turn(place)) * distance;
    list.circle(centre, radius, None, Some(Stroke::new(Tone::Ink2, 1.5)));
    let before = ring.tokens.iter().cycle().skip(ring.tokens.len().saturating_sub(1));
    for ((token, owner), (last, _)) in ring.tokens.iter().zip(before) {
        if *owner == process {
            // A single token owns the whole ring.
            let part = if ring.tokens.len() == 1 { ring.places } else { (token + ring.places - last) % ring.places };
            list.arc(centre, radius, turn(*last), turn(part), Stroke::new(Tone::Hue(Hue::Green), 5.0 * s));
        }
    }
    let font = Font::MARK.scaled(s);
    let named = ring.tokens.len() <= MAX_NAMED_TOKENS;
    let (half, weight) = if named { (4.0 * s, 1.5) } else { (2.5 * s, 0.75) };
    for (token, owner) in &ring.tokens {
        list.line(at(*token, radius - half), at(*token, radius + half), Stroke::new(Tone::Ink0, weight));
        if named {
            let beside = at(*token, radius + 10.0 * s) + pt(0.0, font.baseline_offset());
            list.text(Text::new(owner.to_string(), beside, font, Tone::Ink1).middle());
        }
    }
    for key in &ring.keys {
        list.circle(at(*key, radius), 2.5 * s, Some(Fill::Solid(Tone::Ink0)), Some(Stroke::new(Tone::Canvas, 1.0)));
    }
    width
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::arena::layouts::DetailSide;
    use crate::scene::draw::display_list::DrawItem;

    /// Start and length of the arcs that process 0 owns, in places.
    fn own_parts(tokens: &[(u32, u16)]) -> Vec<(i32, i32)> {
        let tokens = tokens.iter().map(|(place, process)| (*place, ProcessId(*process))).collect();
        let ring = KeyRing { places: 100, tokens, keys: vec![5] };
        let place = DetailAnchor { edge: pt(0.0, 50.0), room: 90.0, depth: 90.0, side: DetailSide::Right, above: 0.5 };
        let mut list = DisplayList::new(100.0, 100.0);
        draw(&mut list, &ring, ProcessId(0), place, 10.0, 1.0);
        let places = |turns: f32| (turns * 100.0).round() as i32;
        let arc = |item: &DrawItem| match item {
            DrawItem::Arc { start, sweep, .. } => Some((places(*start), places(*sweep))),
            _ => None,
        };
        list.items.iter().filter_map(arc).collect()
    }

    #[test]
    fn a_process_owns_the_part_before_each_of_its_tokens() {
        assert_eq!(own_parts(&[(10, 0), (40, 1), (70, 0)]), [(70, 40), (40, 30)], "also across the top");
        assert_eq!(own_parts(&[(30, 0)]), [(30, 100)], "a single token owns everything");
        assert_eq!(own_parts(&[(30, 1)]), []);
    }
}
