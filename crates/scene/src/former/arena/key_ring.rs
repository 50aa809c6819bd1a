//! Ring of keys beside a process in the arena.

use super::layouts::DetailAnchor;
use crate::model::{KeyRing, ProcessId};
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::{Hue, Tone};

/// Height and width of the ring, with the names around it, px.
pub(super) const HEIGHT: f32 = 72.0;

/// Greatest number of tokens that are labelled with their owner's name.
const MAX_NAMED_TOKENS: usize = 9;

/// Draws the ring as the process knows it: a stroke for each token, a thick arc where the process owns the keys, and a
/// dot for each key that it has. Returns its width.
pub(super) fn draw(
    list: &mut DisplayList,
    ring: &KeyRing,
    process: ProcessId,
    place: DetailAnchor,
    y: f32,
    scale: f32,
) -> f32 {
    let (radius, width) = (21.0 * scale, HEIGHT * scale);
    if width > place.room {
        return 0.0;
    }
    let centre = pt(place.start(width) + width / 2.0, y + width / 2.0 - 9.0 * scale);
    let to_turns = |at: u32| at as f32 / ring.places.max(1) as f32;
    let at = |place: u32, distance: f32| centre + Point::at_turn(to_turns(place)) * distance;
    list.circle(centre, radius, None, Some(Stroke::new(Tone::Ink2, 1.5)));
    let predecessors = ring.tokens.iter().cycle().skip(ring.tokens.len().saturating_sub(1));
    for ((token, owner), (previous_token, _)) in ring.tokens.iter().zip(predecessors) {
        if *owner == process {
            // A single token owns the whole ring.
            let range_length =
                if ring.tokens.len() == 1 { ring.places } else { (token + ring.places - previous_token) % ring.places };
            list.arc(
                centre,
                radius,
                to_turns(*previous_token),
                to_turns(range_length),
                Stroke::new(Tone::Hue(Hue::Green), 5.0 * scale),
            );
        }
    }
    let font = Font::MARK.scaled(scale);
    let shows_names = ring.tokens.len() <= MAX_NAMED_TOKENS;
    let (half_tick, weight) = if shows_names { (4.0 * scale, 1.5) } else { (2.5 * scale, 0.75) };
    for (token, owner) in &ring.tokens {
        list.line(at(*token, radius - half_tick), at(*token, radius + half_tick), Stroke::new(Tone::Ink0, weight));
        if shows_names {
            let name_at = at(*token, radius + 10.0 * scale) + pt(0.0, font.baseline_offset());
            list.text(Text::new(owner.to_string(), name_at, font, Tone::Ink1).middle());
        }
    }
    for key in &ring.keys {
        list.circle(at(*key, radius), 2.5 * scale, Some(Fill::Solid(Tone::Ink0)), Some(Stroke::new(Tone::Canvas, 1.0)));
    }
    width
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::arena::layouts::DetailSide;
    use crate::scene::draw::display_list::DrawItem;

    /// Start and length of the arcs that process 0 owns, in ring positions.
    fn owned_ranges(tokens: &[(u32, u16)]) -> Vec<(i32, i32)> {
        let tokens = tokens.iter().map(|(place, process)| (*place, ProcessId(*process))).collect();
        let ring = KeyRing { places: 100, tokens, keys: vec![5] };
        let place = DetailAnchor { edge: pt(0.0, 50.0), room: 90.0, depth: 90.0, side: DetailSide::Right, above: 0.5 };
        let mut list = DisplayList::new(100.0, 100.0);
        draw(&mut list, &ring, ProcessId(0), place, 10.0, 1.0);
        let to_positions = |turns: f32| (turns * 100.0).round() as i32;
        let arc = |item: &DrawItem| match item {
            DrawItem::Arc { start, sweep, .. } => Some((to_positions(*start), to_positions(*sweep))),
            _ => None,
        };
        list.items.iter().filter_map(arc).collect()
    }

    #[test]
    fn a_process_owns_the_range_before_each_of_its_tokens() {
        assert_eq!(owned_ranges(&[(10, 0), (40, 1), (70, 0)]), [(70, 40), (40, 30)], "also across the top");
        assert_eq!(owned_ranges(&[(30, 0)]), [(30, 100)], "a single token owns everything");
        assert_eq!(owned_ranges(&[(30, 1)]), []);
    }
}
