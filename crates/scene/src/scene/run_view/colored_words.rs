//! The words that have a color in the picture, so that a sentence can give them the same one.

use super::network::parts::cast::{MAX_CARDS, PartsReader};
use super::network::parts::look::hue_of;
use super::outline::Outline;
use crate::model::ProcessId;
use crate::scene::draw::theme::Hue;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::generic::message_name;

/// The names come from this many of the newest messages.
const MAX_MESSAGES_READ: u32 = 100;
/// A shorter text, such as a value, would be found in sentences that aren't about it.
const MIN_CHARS: usize = 3;

/// The names of recent messages, and with `has_fills` also the words of the fills, each with its color.
pub fn colored_words(input: &SceneInput<'_>, outline: &Outline, has_fills: bool) -> Vec<(String, Hue)> {
    let (recording, palette, sent) = (input.recording, Palette::of(input), input.world.serials());
    let mut words: Vec<(String, Hue)> = Vec::new();

    // A reply has the color of its request, so the step's own message decides, or else the newest of its kind.
    let recent = (sent.saturating_sub(MAX_MESSAGES_READ)..sent).rev().filter_map(|serial| recording.message(serial));
    let has_colors = !has_fills || !outline.samples.parts.has_colors;
    for row in input.newest_message().into_iter().chain(recent).filter(|row| has_colors || row.forged) {
        let is_lie = row.forged && has_fills && input.viewpoint().is_none();
        let name = message_name(&**recording.algorithm(), row.kind);
        if words.iter().all(|(known, _)| known != name) {
            words.push((name.to_owned(), if is_lie { Hue::Red } else { palette.color(row) }));
        }
    }

    // A word that the picture draws in several colors, such as "replica", has none of its own.
    let message_count = words.len();
    let reader = PartsReader { input, outline };
    let processes = input.acting_process().into_iter().chain(ProcessId::all(input.process_count()).take(MAX_CARDS));
    for process in processes.filter(|_| has_fills) {
        let fill = reader.shown(process, input.world.true_time(), false);
        let Some(fill) = fill.and_then(|data| data.fill) else { continue };
        let Some(color) = hue_of(&fill) else { continue };
        match words.iter().position(|(known, _)| *known == fill.text) {
            None => words.push((fill.text, color)),
            Some(index) if index >= message_count && words[index].1 != color => words[index].1 = Hue::Slate,
            Some(_) => {}
        }
    }
    words.retain(|(word, color)| *color != Hue::Slate && word.chars().count() >= MIN_CHARS);
    words
}
