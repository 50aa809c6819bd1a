//! The narration above an exported picture, and the process names in a sentence.

use super::options::Screen;
use super::rich_text::{Span, TextBlock};
use super::sizes::Sizes;
use crate::scene::draw::display_list::{Anchor, DisplayList};
use crate::scene::draw::path::pt;
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;

/// Splits a text into pieces, and says for each whether it is one of these process names.
pub fn split_names<'a>(text: &'a str, names: &[String]) -> Vec<(&'a str, bool)> {
    let is_part_of_word = |character: char| character.is_alphanumeric() || matches!(character, '-' | '_');
    // A dot or a colon joins the parts of an identifier, such as “A.1”.
    let joiners = ['.', ':'];
    let (mut pieces, mut start) = (Vec::new(), 0);
    for (index, _) in text.char_indices() {
        let is_whole_word = |name: &&String| {
            !name.is_empty()
                && text[index..]
                    .strip_prefix(name.as_str())
                    .is_some_and(|rest| !rest.trim_start_matches(joiners).starts_with(is_part_of_word))
        };
        if index >= start
            && !text[..index].trim_end_matches(joiners).ends_with(is_part_of_word)
            && let Some(name) = names.iter().filter(is_whole_word).max_by_key(|name| name.len())
        {
            pieces.extend([(&text[start..index], false), (&text[index..index + name.len()], true)]);
            start = index + name.len();
        }
    }
    pieces.push((&text[start..], false));
    pieces.retain(|(piece, _)| !piece.is_empty());
    pieces
}

/// Draws a title, a headline, and a second line. The height is the same for all usual texts, so a video doesn't jump.
pub fn heading([title, headline, reason]: [&str; 3], names: &[String], screen: Screen, width: f32) -> DisplayList {
    let sizes = Sizes::of(screen);
    let (title_size, headline_size, reason_size, min_height) = match screen {
        Screen::Room => (22.0, 34.0, 24.0, 160.0),
        Screen::Laptop => (14.0, 25.0, 16.0, 112.0),
        Screen::Phone | Screen::Card => (12.0, 18.0, 14.0, 150.0),
    };
    let room = width - 2.0 * sizes.margin;
    let reason = split_names(reason, names).into_iter().map(|(piece, is_name)| match is_name {
        true => Span::new(piece, Font::new(reason_size).weight(FontWeight::Id), Tone::Ink0),
        false => Span::new(piece, Font::new(reason_size), Tone::Ink1),
    });
    let blocks = [
        TextBlock::wrapped(&[Span::new(title, Font::new(title_size), Tone::Ink1)], room),
        TextBlock::wrapped(
            &[Span::new(headline, Font::new(headline_size).weight(FontWeight::Strong), Tone::Ink0)],
            room,
        ),
        TextBlock::wrapped(&reason.collect::<Vec<_>>(), room),
    ];
    let mut list = DisplayList::new(width, 0.6 * title_size);
    for block in blocks {
        let top = pt(sizes.margin, list.height);
        block.draw(&mut list, top, Anchor::Start);
        list.height += block.height() + 0.3 * title_size;
    }
    list.height = (list.height + 0.4 * title_size).max(min_height).ceil();
    list
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_words_are_process_names() {
        let names = ["A", "C", "E", "node 1"].map(str::to_owned);
        let pieces = split_names("C rejects A’s ACK-E and ACCEPT from node 1.", &names);
        let found: Vec<&str> = pieces.iter().filter(|(_, is_name)| *is_name).map(|(piece, _)| *piece).collect();
        assert_eq!(found, ["C", "A", "node 1"]);
        assert_eq!(
            pieces.iter().map(|(piece, _)| *piece).collect::<String>(),
            "C rejects A’s ACK-E and ACCEPT from node 1."
        );
    }
}
