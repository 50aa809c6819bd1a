//! The released legend and texts around an exported picture.

use super::legend::{LegendEntry, SAMPLE_SIZE};
use crate::scene::draw::display_list::{DisplayList, Text};
use crate::scene::draw::path::pt;
use crate::scene::draw::text::{Font, FontTable, FontWeight, TextMeasure, wrap};
use crate::scene::draw::theme::Tone;
use crate::scene::overview::page_frame::{MARGIN, RUN_VIEW_MARGIN};

/// The legend under the pictures, in as many rows as it needs.
pub fn foot(entries: &[LegendEntry], width: f32, scale: f32) -> DisplayList {
    let mut list = DisplayList::new(width, 0.0);
    let (margin, font) = (MARGIN * scale, Font::SECONDARY.scaled(scale));
    let (mut x, mut y) = (margin, 0.0);
    let row_height = 20.0 * scale;
    for LegendEntry { mark, words } in entries {
        let entry_width = SAMPLE_SIZE.0 + 6.0 * scale + FontTable.width(words, font);
        if x > margin && x + entry_width > width - margin {
            (x, y) = (margin, y + row_height);
        }
        list.place(mark.sample(), pt(x, y + (row_height - SAMPLE_SIZE.1) / 2.0));
        let at = pt(x + SAMPLE_SIZE.0 + 6.0 * scale, y + row_height / 2.0 + font.baseline_offset());
        list.text(Text::new(words.clone(), at, font, Tone::Ink0));
        x += entry_width + 18.0 * scale;
    }
    if !entries.is_empty() {
        list.height = y + row_height + margin * 0.6;
    }
    list
}

/// A small line of this size in pixels, and a large sentence under it, as the calm view has them.
pub fn headline(line: &str, sentence: &str, width: f32, font_size: f32) -> DisplayList {
    let mut list = DisplayList::new(width, 0.7 * font_size);
    append_text(&mut list, line, Font::new(font_size), Tone::Ink1);
    append_text(&mut list, sentence, Font::new(1.7 * font_size).weight(FontWeight::Strong), Tone::Ink0);
    list.height += font_size;
    list
}

/// Paragraphs in type of this size in pixels.
pub fn paragraphs(texts: &[String], width: f32, font_size: f32) -> DisplayList {
    let mut list = DisplayList::new(width, 0.0);
    for text in texts {
        append_text(&mut list, text, Font::new(font_size), Tone::Ink0);
        list.height += 0.7 * font_size;
    }
    list
}

/// Writes wrapped text at the bottom of the picture, which grows by its height.
fn append_text(list: &mut DisplayList, text: &str, font: Font, tone: Tone) {
    for line in wrap(&FontTable, text, font, list.width - 2.0 * RUN_VIEW_MARGIN) {
        list.height += 1.35 * font.size;
        list.text(Text::new(line, pt(RUN_VIEW_MARGIN, list.height), font, tone));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::overview::legend::LegendMark;

    #[test]
    fn the_legend_keeps_to_its_width() {
        let entries = LegendMark::ALL.map(|mark| LegendEntry { mark, words: mark.words().to_owned() });
        let list = foot(&entries, 400.0, 1.0);
        let rows = list.height / 20.0;
        assert!(rows > 7.0, "{rows}");
        assert_eq!(foot(&[], 400.0, 1.0).height, 0.0);
    }
}
