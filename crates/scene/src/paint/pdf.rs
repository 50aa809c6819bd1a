//! A picture as a PDF file of one page: outlines that stay sharp in print, and text that can be searched and copied.
//!
//! Letters are drawn by the file itself (a font of “type 3” is a list of drawings), so it looks the same everywhere.

use miniz_oxide::deflate::compress_to_vec_zlib;

use pdf_writer::types::{LineCapStyle, LineJoinStyle, SystemInfo, UnicodeCmap};
use pdf_writer::{Content, Filter, Finish, Name, Pdf, Rect, Ref, Str, TextStr};

use super::colours::Colours;
use super::flat::{Ink, LineStyle, Surface, paint};
use super::letters::{font_file_index, letter_outline};
use crate::model::Map;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::path::{Path, PathSegment, Point, pt};
use crate::scene::draw::text::{Font, FontTable, TextMeasure};
use crate::scene::draw::theme::Tone;

/// PDF points per pixel of the picture: an inch has 72 points and 96 pixels.
const POINTS_PER_PX: f32 = 0.75;
/// Side of the square in which letters are drawn.
const EM: f32 = 1000.0;
/// Maximum number of letters in one PDF font: each is encoded as a byte other than 0.
const LETTERS_PER_FONT: usize = 255;
const COMPRESSION_LEVEL: u8 = 9;

/// Bytes of a PDF file with the picture, which has this title. Without a background it is transparent.
pub fn pdf(list: &DisplayList, colours: &Colours, background: Option<Tone>, title: &str) -> Vec<u8> {
    let mut page = Page::new();
    // From the upper left corner down, in pixels.
    page.content.save_state().transform([POINTS_PER_PX, 0.0, 0.0, -POINTS_PER_PX, 0.0, list.height * POINTS_PER_PX]);
    paint(list, colours, background, &mut page);
    page.content.restore_state();
    page.into_pdf(list.width * POINTS_PER_PX, list.height * POINTS_PER_PX, title)
}

struct Page {
    content: Content,
    /// Letters in use, by their font, in the order in which they were first written.
    fonts: Vec<(Font, Vec<char>)>,
    /// Opacities in use, in thousandths, each with the index of its graphics state in the file.
    opacities: Map<u16, usize>,
}

fn trace_path(content: &mut Content, path: &Path) {
    let mut current_point = Point::default();
    for segment in &path.0 {
        match *segment {
            PathSegment::Move(p) => _ = content.move_to(p.x, p.y),
            PathSegment::Line(p) => _ = content.line_to(p.x, p.y),
            // PDF has no quadratic curves: write the equivalent cubic.
            PathSegment::Quad(a, p) => {
                let (control_1, control_2) = (current_point.lerp(a, 2.0 / 3.0), p.lerp(a, 2.0 / 3.0));
                content.cubic_to(control_1.x, control_1.y, control_2.x, control_2.y, p.x, p.y);
            }
            PathSegment::Cubic(a, b, p) => _ = content.cubic_to(a.x, a.y, b.x, b.y, p.x, p.y),
            PathSegment::Close => _ = content.close_path(),
        }
        match *segment {
            PathSegment::Move(p) | PathSegment::Line(p) | PathSegment::Quad(_, p) | PathSegment::Cubic(_, _, p) => {
                current_point = p
            }
            PathSegment::Close => {}
        }
    }
}

impl Page {
    fn new() -> Page {
        Page { content: Content::new(), fonts: Vec::new(), opacities: Map::new() }
    }

    /// Calls `draw` with this colour and opacity, then restores the graphics state.
    fn with_ink(&mut self, ink: Ink, draw: impl FnOnce(&mut Content)) {
        let [red, green, blue] = ink.colour.map(|part| f32::from(part) / 255.0);
        self.content.save_state();
        let thousandths = (ink.opacity * 1000.0).round() as u16;
        if thousandths < 1000 {
            let next_index = self.opacities.len();
            let index = *self.opacities.get_or_insert_with(thousandths, || next_index);
            self.content.set_parameters(Name(format!("O{index}").as_bytes()));
        }
        self.content.set_fill_rgb(red, green, blue).set_stroke_rgb(red, green, blue);
        draw(&mut self.content);
        self.content.restore_state();
    }

    /// Index of a letter's font in the file, and its byte in that font. A new letter is added.
    fn encode_letter(&mut self, letter: char, font: Font) -> (usize, u8) {
        let is_same_font = |entry: &(Font, Vec<char>)| font_file_index(entry.0) == font_file_index(font);
        for (font_index, entry) in self.fonts.iter().enumerate().filter(|(_, entry)| is_same_font(entry)) {
            if let Some(index) = entry.1.iter().position(|known| *known == letter) {
                return (font_index, index as u8 + 1);
            }
        }
        let font_with_space =
            self.fonts.iter().position(|entry| is_same_font(entry) && entry.1.len() < LETTERS_PER_FONT);
        let font_index = font_with_space.unwrap_or_else(|| {
            self.fonts.push((Font { size: EM, ..font }, Vec::new()));
            self.fonts.len() - 1
        });
        let letters = &mut self.fonts[font_index].1;
        letters.push(letter);
        (font_index, letters.len() as u8)
    }

    fn into_pdf(self, width: f32, height: f32, title: &str) -> Vec<u8> {
        let mut numbers = (1..).map(Ref::new);
        let mut next_ref = || numbers.next().unwrap_or(Ref::new(1));
        let [catalog, pages, page, content, info] = [(); 5].map(|()| next_ref());
        let mut pdf = Pdf::new();
        pdf.catalog(catalog).pages(pages);
        pdf.pages(pages).kids([page]).count(1);
        let fonts: Vec<Ref> = self.fonts.iter().map(|_| next_ref()).collect();
        let mut page_writer = pdf.page(page);
        page_writer.media_box(Rect::new(0.0, 0.0, width, height)).parent(pages).contents(content);
        let mut resources = page_writer.resources();
        let mut dictionary = resources.fonts();
        for (index, font) in fonts.iter().enumerate() {
            dictionary.pair(Name(format!("F{index}").as_bytes()), *font);
        }
        dictionary.finish();
        let mut dictionary = resources.ext_g_states();
        for (thousandths, index) in self.opacities.iter() {
            let alpha = f32::from(*thousandths) / 1000.0;
            let name = format!("O{index}");
            let mut state = dictionary.insert(Name(name.as_bytes())).start::<pdf_writer::writers::ExtGraphicsState>();
            state.stroking_alpha(alpha).non_stroking_alpha(alpha);
        }
        dictionary.finish();
        resources.finish();
        page_writer.finish();
        let compressed = compress_to_vec_zlib(&self.content.finish(), COMPRESSION_LEVEL);
        pdf.stream(content, &compressed).filter(Filter::FlateDecode);
        for ((font, letters), id) in self.fonts.iter().zip(fonts) {
            write_font(&mut pdf, id, *font, letters, &mut next_ref);
        }
        pdf.document_info(info).title(TextStr(title)).creator(TextStr("Orrery"));
        pdf.finish()
    }
}

/// Writes the drawings of some letters as a font of the file.
fn write_font(pdf: &mut Pdf, id: Ref, font: Font, letters: &[char], next_ref: &mut impl FnMut() -> Ref) {
    let (last_code, width) =
        (letters.len() as u8, |letter: &char| FontTable.width(letter.encode_utf8(&mut [0; 4]), font));
    let names: Vec<String> = (1..=last_code).map(|code| format!("g{code}")).collect();
    let drawings: Vec<Ref> = letters.iter().map(|_| next_ref()).collect();
    let cmap_ref = next_ref();
    let mut font_writer = pdf.type3_font(id);
    font_writer.bbox(Rect::new(0.0, -EM / 2.0, 2.0 * EM, 1.5 * EM)).matrix([1.0 / EM, 0.0, 0.0, 1.0 / EM, 0.0, 0.0]);
    let mut char_procs = font_writer.char_procs();
    for (name, drawing) in names.iter().zip(&drawings) {
        char_procs.pair(Name(name.as_bytes()), *drawing);
    }
    char_procs.finish();
    font_writer.encoding_custom().differences().consecutive(1, names.iter().map(|name| Name(name.as_bytes())));
    font_writer.first_char(1).last_char(last_code).widths(letters.iter().map(width)).to_unicode(cmap_ref);
    font_writer.resources().finish();
    font_writer.finish();
    let system = SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"UCS"), supplement: 0 };
    let mut cmap = UnicodeCmap::<u8>::new(Name(b"Letters"), system);
    for ((code, letter), drawing) in (1..=last_code).zip(letters).zip(drawings) {
        cmap.pair(code, *letter);
        let path = letter_outline(*letter, font, pt(0.0, 0.0)).map(|point| pt(point.x, -point.y));
        let area = path.bounds();
        let mut shape = Content::new();
        shape.start_shape_glyph(width(letter), area.x, area.y, area.right(), area.bottom());
        if !path.0.is_empty() {
            trace_path(&mut shape, &path);
            shape.fill_nonzero();
        }
        pdf.stream(drawing, &shape.finish());
    }
    pdf.stream(cmap_ref, &cmap.finish());
}

impl Surface for Page {
    fn fill(&mut self, path: &Path, ink: Ink) {
        if !path.0.is_empty() {
            self.with_ink(ink, |content| {
                trace_path(content, path);
                content.fill_nonzero();
            });
        }
    }

    fn stroke(&mut self, path: &Path, line: LineStyle, ink: Ink) {
        if path.0.is_empty() {
            return;
        }
        self.with_ink(ink, |content| {
            content.set_line_width(line.width);
            if line.has_round_caps {
                content.set_line_cap(LineCapStyle::RoundCap).set_line_join(LineJoinStyle::RoundJoin);
            }
            if let Some(lengths) = line.dash {
                content.set_dash_pattern(lengths, 0.0);
            }
            trace_path(content, path);
            content.stroke();
        });
    }

    fn push_clip(&mut self, path: &Path) {
        self.content.save_state();
        // An empty outline has no inside.
        if path.0.is_empty() {
            self.content.rect(0.0, 0.0, 0.0, 0.0);
        }
        trace_path(&mut self.content, path);
        self.content.clip_nonzero().end_path();
    }

    fn pop_clip(&mut self) {
        self.content.restore_state();
    }

    fn draw_text(&mut self, text: &str, font: Font, at: Point, ink: Ink) {
        let (mut spans, mut x): (Vec<(usize, f32, Vec<u8>)>, f32) = (Vec::new(), at.x);
        for letter in text.chars() {
            let (font_index, byte) = self.encode_letter(letter, font);
            match spans.last_mut().filter(|(last, ..)| *last == font_index) {
                Some((.., bytes)) => bytes.push(byte),
                None => spans.push((font_index, x, vec![byte])),
            }
            x += FontTable.width(letter.encode_utf8(&mut [0; 4]), font);
        }
        self.with_ink(ink, |content| {
            content.begin_text();
            for (font_index, x, bytes) in &spans {
                content.set_font(Name(format!("F{font_index}").as_bytes()), font.size);
                content.set_text_matrix([1.0, 0.0, 0.0, -1.0, *x, at.y]).show(Str(bytes));
            }
            content.end_text();
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::draw::display_list::Text;
    use crate::scene::draw::theme::Theme;

    #[test]
    fn letters_are_defined_once_and_map_to_unicode() {
        let mut list = DisplayList::new(100.0, 50.0);
        for y in [20.0, 40.0] {
            list.text(Text::new("write x=1", pt(4.0, y), Font::BODY, Tone::Ink0));
        }
        let file = pdf(&list, &Colours::of(Theme::Light), Some(Tone::Canvas), "Two writes");
        let text = String::from_utf8_lossy(&file);
        assert!(text.starts_with("%PDF-") && text.contains("/MediaBox [0 0 75 37.5]") && text.contains("(Two writes)"));
        assert_eq!((text.matches("/Type3").count(), text.matches(" d1").count()), (1, 9));
        assert!(text.contains(&format!("<{:04X}>", u32::from('w'))), "{text}");
    }

    #[test]
    fn more_letters_than_a_font_can_have_take_a_second_one() {
        let mut page = Page::new();
        let letters = ('\u{4e00}'..).take(300);
        let numbers: Vec<(usize, u8)> = letters.map(|letter| page.encode_letter(letter, Font::BODY)).collect();
        assert_eq!((numbers[0], numbers[254], numbers[255]), ((0, 1), (0, 255), (1, 1)));
        assert_eq!(page.encode_letter('\u{4e00}', Font::MARK), (0, 1), "of every size");
    }
}
