//! An entry of the legend as it is drawn: a message has the color of its kind.

use super::legend::{LegendEntry, LegendMark, SAMPLE_SIZE, arrow_spec};
use crate::scene::draw::display_list::{DisplayList, Text};
use crate::scene::draw::path::pt;
use crate::scene::draw::text::{Font, FontTable, TextMeasure};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::overview::page_frame::MARGIN;
use crate::scene::symbols::arrow::{ArrowFamily, colored_arrow};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendItem {
    pub mark: LegendMark,
    /// The shape and the color of the arrow, if the entry is about messages.
    pub arrow: Option<(ArrowFamily, Hue)>,
    pub words: String,
}

impl From<LegendEntry> for LegendItem {
    fn from(LegendEntry { mark, words }: LegendEntry) -> LegendItem {
        LegendItem { mark, arrow: None, words }
    }
}

impl LegendItem {
    pub fn sample(&self) -> DisplayList {
        let Some((family, hue)) = self.arrow else { return self.mark.sample() };
        let mut list = DisplayList::new(SAMPLE_SIZE.0, SAMPLE_SIZE.1);
        colored_arrow(&mut list, &arrow_spec(family), Tone::Hue(hue));
        list
    }
}

/// The legend under an exported picture, in as many rows as it needs.
pub fn legend_rows(items: &[LegendItem], width: f32, scale: f32) -> DisplayList {
    let mut list = DisplayList::new(width, 0.0);
    let (margin, font) = (MARGIN * scale, Font::SECONDARY.scaled(scale));
    let (mut x, mut y) = (margin, 0.0);
    let row_height = 20.0 * scale;
    for item @ LegendItem { words, .. } in items {
        let entry_width = SAMPLE_SIZE.0 + 6.0 * scale + FontTable.width(words, font);
        if x > margin && x + entry_width > width - margin {
            (x, y) = (margin, y + row_height);
        }
        list.place(item.sample(), pt(x, y + (row_height - SAMPLE_SIZE.1) / 2.0));
        let at = pt(x + SAMPLE_SIZE.0 + 6.0 * scale, y + row_height / 2.0 + font.baseline_offset());
        list.text(Text::new(words.clone(), at, font, Tone::Ink0));
        x += entry_width + 18.0 * scale;
    }
    if !items.is_empty() {
        list.height = y + row_height + margin * 0.6;
    }
    list
}
