//! Outlines of letters for the painters of files: a PNG and a PDF hold the shapes of the fonts, not their names.
//!
//! The fonts are those of `static/fonts`, with the weights that pictures use and without ligatures. Their letters are
//! as wide as [`FontTable`] says. They also include Latin Extended-A from the same families, and their Greek and
//! Cyrillic letters, each scaled to the width that the layout assumes for unknown letters.

use super::truetype::FontFile;
use crate::model::Set;
use crate::scene::draw::display_list::{DisplayList, DrawItem};
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::text::{Font, FontTable, TextMeasure};

#[cfg(not(target_arch = "wasm32"))]
const FONT_FILES: [&[u8]; 6] = [
    include_bytes!("fonts/inter-400.ttf"),
    include_bytes!("fonts/inter-500.ttf"),
    include_bytes!("fonts/inter-600.ttf"),
    include_bytes!("fonts/inter-700.ttf"),
    include_bytes!("fonts/jetbrains-mono-400.ttf"),
    include_bytes!("fonts/jetbrains-mono-600.ttf"),
];

/// To keep its download small, the page has half of the files, and each stands in for the next heavier one.
#[cfg(target_arch = "wasm32")]
const FONT_FILES: [&[u8]; 3] = [
    include_bytes!("fonts/inter-400.ttf"),
    include_bytes!("fonts/inter-600.ttf"),
    include_bytes!("fonts/jetbrains-mono-400.ttf"),
];

/// Index of the font among the six that pictures use.
pub fn font_file_index(font: Font) -> usize {
    match (font.mono, font.weight.value()) {
        (false, weight) => usize::from(weight / 100).clamp(4, 7) - 4,
        (true, weight) => 4 + usize::from(weight >= 600),
    }
}

fn file_of(font: Font) -> FontFile {
    FontFile(FONT_FILES[font_file_index(font) * FONT_FILES.len() / 6])
}

/// Whether the fonts have this letter. What they lack is drawn as a box.
fn has_letter(letter: char, font: Font) -> bool {
    letter.is_whitespace() || letter == '†' || file_of(font).glyph(letter).is_some()
}

/// Letters of a picture that the fonts lack.
pub fn missing_letters(list: &DisplayList) -> Set<char> {
    let texts = list.items.iter().filter_map(|item| match item {
        DrawItem::Text(text) => Some(text),
        _ => None,
    });
    texts.flat_map(|text| text.text.chars().filter(move |letter| !has_letter(*letter, text.face))).collect()
}

/// Outline of a text whose baseline begins at a point.
pub fn text_outline(text: &str, font: Font, at: Point) -> Path {
    let (mut path, mut x) = (Path::default(), at.x);
    for letter in text.chars() {
        path.0.extend(letter_outline(letter, font, pt(x, at.y)).0);
        x += FontTable.width(letter.encode_utf8(&mut [0; 4]), font);
    }
    path
}

/// Outline of a letter at a point of the baseline.
pub fn letter_outline(letter: char, font: Font, at: Point) -> Path {
    match file_of(font).outline(letter) {
        // The y axis of fonts points up.
        Some(outline) => outline.map(|point| at + pt(point.x, -point.y) * font.size),
        None if letter == '†' => dagger(font, at),
        None if letter.is_whitespace() => Path::default(),
        None => fallback_box(letter, font, at),
    }
}

/// The fonts lack the dagger that marks a death certificate, so it is built from two bars.
fn dagger(font: Font, at: Point) -> Path {
    let (size, middle) = (font.size, at.x + 0.5 * FontTable.width("†", font));
    let stem = Rect::centred(pt(middle, at.y - 0.32 * size), 0.09 * size, 0.84 * size);
    Path::boxes(&[stem, Rect::centred(pt(middle, at.y - 0.5 * size), 0.44 * size, 0.09 * size)])
}

/// Box for a letter that no font has.
fn fallback_box(letter: char, font: Font, at: Point) -> Path {
    let (width, height, line_width) =
        (FontTable.width(letter.encode_utf8(&mut [0; 4]), font), font.size * 0.72, font.size * 0.07);
    let outer = Rect::new(at.x + line_width, at.y - height, width - 2.0 * line_width, height);
    let inner = outer.inflate(-line_width);
    let (left, right, top, bottom) = (inner.x, inner.right(), inner.y, inner.bottom());
    // Opposite winding, so that the inside is not filled.
    let hole = Path::polygon(&[pt(left, top), pt(left, bottom), pt(right, bottom), pt(right, top)]);
    Path([Path::boxes(&[outer]).0, hole.0].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_letter_is_drawn_as_a_box_and_detected() {
        assert!(text_outline("A", Font::BODY, pt(0.0, 0.0)).0.len() > 5);
        assert!(text_outline("漢", Font::BODY, pt(0.0, 0.0)).0.len() == 10);
        assert!(has_letter('é', Font::BODY) && !has_letter('漢', Font::BODY));
    }
}
