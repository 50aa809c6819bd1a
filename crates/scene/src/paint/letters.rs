//! Outlines of letters for the native painters: a PNG and a PDF hold the shapes of the fonts, not their names.
//!
//! The fonts are those of `static/fonts`, with the weights that pictures use and without ligatures. Their letters are
//! as wide as [`FontTable`] says. They also include Latin Extended-A from the same families, and their Greek and
//! Cyrillic letters, each scaled to the width that the layout assumes for unknown letters.

use std::sync::OnceLock;

use ttf_parser::{Face, OutlineBuilder};

use crate::model::Set;
use crate::scene::draw::display_list::{DisplayList, DrawItem};
use crate::scene::draw::path::{Path, PathSegment, Point, Rect, pt};
use crate::scene::draw::text::{Font, FontTable, TextMeasure};

const FONT_FILES: [&[u8]; 6] = [
    include_bytes!("fonts/inter-400.ttf"),
    include_bytes!("fonts/inter-500.ttf"),
    include_bytes!("fonts/inter-600.ttf"),
    include_bytes!("fonts/inter-700.ttf"),
    include_bytes!("fonts/jetbrains-mono-400.ttf"),
    include_bytes!("fonts/jetbrains-mono-600.ttf"),
];

/// Index of the font's file in `FONT_FILES`.
pub fn font_file_index(font: Font) -> usize {
    match (font.mono, font.weight.value()) {
        (false, weight) => usize::from(weight / 100).clamp(4, 7) - 4,
        (true, weight) => 4 + usize::from(weight >= 600),
    }
}

fn faces() -> &'static [Option<Face<'static>>] {
    static FACES: OnceLock<Vec<Option<Face<'static>>>> = OnceLock::new();
    FACES.get_or_init(|| FONT_FILES.iter().map(|file| Face::parse(file, 0).ok()).collect())
}

/// Whether the fonts have this letter. What they lack is drawn as a box.
fn has_letter(letter: char, font: Font) -> bool {
    letter.is_whitespace()
        || letter == '†'
        || faces()[font_file_index(font)].as_ref().is_some_and(|face| face.glyph_index(letter).is_some())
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
    let known = faces()[font_file_index(font)].as_ref().and_then(|face| Some((face, face.glyph_index(letter)?)));
    let Some((face, glyph)) = known else {
        return match letter {
            '†' => dagger(font, at),
            _ if letter.is_whitespace() => Path::default(),
            _ => fallback_box(letter, font, at),
        };
    };
    let mut pen = OutlinePen { path: Path::default(), origin: at, scale: font.size / f32::from(face.units_per_em()) };
    // A space has no outline.
    let _ = face.outline_glyph(glyph, &mut pen);
    pen.path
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

struct OutlinePen {
    path: Path,
    origin: Point,
    scale: f32,
}

impl OutlinePen {
    fn to_picture(&self, x: f32, y: f32) -> Point {
        // The y axis of fonts points up.
        pt(self.origin.x + x * self.scale, self.origin.y - y * self.scale)
    }
}

impl OutlineBuilder for OutlinePen {
    fn move_to(&mut self, x: f32, y: f32) {
        self.path.0.push(PathSegment::Move(self.to_picture(x, y)));
    }

    fn line_to(&mut self, x: f32, y: f32) {
        self.path.0.push(PathSegment::Line(self.to_picture(x, y)));
    }

    fn quad_to(&mut self, x1: f32, y1: f32, x: f32, y: f32) {
        self.path.0.push(PathSegment::Quad(self.to_picture(x1, y1), self.to_picture(x, y)));
    }

    fn curve_to(&mut self, x1: f32, y1: f32, x2: f32, y2: f32, x: f32, y: f32) {
        self.path.0.push(PathSegment::Cubic(self.to_picture(x1, y1), self.to_picture(x2, y2), self.to_picture(x, y)));
    }

    fn close(&mut self) {
        self.path.0.push(PathSegment::Close);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::draw::text::FontWeight;

    #[test]
    fn letters_are_as_wide_as_the_layout_takes_them_for() {
        let weights = [FontWeight::Text, FontWeight::Label, FontWeight::Strong, FontWeight::Id];
        for font in weights
            .into_iter()
            .flat_map(|weight| [Font::new(1000.0), Font::new(1000.0).mono()].map(|font| font.weight(weight)))
        {
            let face = faces()[font_file_index(font)].as_ref().expect("a bundled font can be read");
            for letter in "AgW1→·éφЖŁőřŞğșľ".chars() {
                let glyph = face.glyph_index(letter).expect("a letter of the page");
                let advance = f32::from(face.glyph_hor_advance(glyph).unwrap_or(0));
                let (actual, expected) =
                    (advance * 1000.0 / f32::from(face.units_per_em()), FontTable.width(&letter.to_string(), font));
                assert!((actual - expected).abs() < 1.0, "{letter} {font:?}: {actual} {expected}");
            }
        }
    }

    #[test]
    fn a_missing_letter_is_drawn_as_a_box_and_detected() {
        assert!(text_outline("A", Font::BODY, pt(0.0, 0.0)).0.len() > 5);
        assert!(text_outline("漢", Font::BODY, pt(0.0, 0.0)).0.len() == 10);
        assert!(has_letter('é', Font::BODY) && !has_letter('漢', Font::BODY));
    }
}
