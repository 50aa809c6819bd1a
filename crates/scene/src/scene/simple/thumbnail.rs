//! The small drawn run on a card of Explore: it stops at its question.

use super::options::{Options, Screen};
use crate::scene::draw::display_list::{DisplayList, Text};
use crate::scene::draw::path::pt;
use crate::scene::draw::text::{Font, FontTable, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::trace::Recording;

/// The run up to the event of its question, followed by a question mark. It has no labels or hit areas, so that a page
/// can hold a hundred.
pub fn thumbnail(recording: &Recording, event: u32, width: f32, height: f32) -> DisplayList {
    let input = SceneInput::at(recording, event, &FontTable);
    let options = Options { screen: Screen::Card, question: Some(input.event), ..Options::default() };
    let mut list = super::simple(&input, &options, width, height);
    list.hits.clear();
    let font = Font::new(0.36 * height).weight(FontWeight::Strong);
    list.text(Text::new("?", pt(0.875 * width, height / 2.0 + font.baseline_offset()), font, Tone::Ink2).middle());
    list
}
