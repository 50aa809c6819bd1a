//! Pictures as the pages of a PDF file: outlines that stay sharp in print, and text that can be searched and copied.
//!
//! Letters are drawn by the file itself (a font of “type 3” is a list of drawings), so it looks the same everywhere.

use super::colours::Colours;
use super::flat::{Ink, LineStyle, Surface, paint};
use super::letters::{accented_letters, font_file_index, text_outline, text_width};
use super::pdf_file::{PdfFile, Reference, utf16_digits};
use super::svg_number;
use crate::model::Set;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::path::{Path, PathSegment, Point, pt};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::Tone;

/// PDF points per pixel of the picture: an inch has 72 points and 96 pixels.
const POINTS_PER_PX: f32 = 0.75;
/// Side of the square in which letters are drawn.
const EM: f32 = 1000.0;
/// Maximum number of letters in one PDF font: each is encoded as a byte other than 0.
const LETTERS_PER_FONT: usize = 255;
/// The format allows this many entries in one block of a font's map to Unicode.
const LETTERS_PER_BLOCK: usize = 100;

/// A PDF file that is written one page at a time. Its pages share their fonts.
#[derive(Default)]
pub struct PdfPages {
    file: PdfFile,
    painter: Painter,
    /// The drawing of each page, and its width and height in points.
    written: Vec<(Reference, [f32; 2])>,
}

impl PdfPages {
    /// Adds a page of the picture's size.
    pub fn add(&mut self, list: &DisplayList, colours: &Colours, background: Option<Tone>) {
        // From the upper left corner down, in pixels.
        let size = [list.width, list.height].map(|length| length * POINTS_PER_PX);
        write(&mut self.painter.content, &[POINTS_PER_PX, 0.0, 0.0, -POINTS_PER_PX, 0.0, size[1]], "cm");
        paint(list, colours, background, &mut self.painter);
        let content = self.file.add_compressed_stream(&std::mem::take(&mut self.painter.content));
        self.written.push((content, size));
    }

    /// The bytes of the file, which has this title.
    pub fn finish(self, title: &str) -> Vec<u8> {
        let PdfPages { mut file, painter, written } = self;
        let font = |(index, (font, letters)): (usize, &(Font, Vec<String>))| {
            format!("/F{index} {} ", add_font(&mut file, *font, letters))
        };
        let fonts: String = painter.fonts.iter().enumerate().map(font).collect();
        let opacity = |value: &u16| format!("/O{value} << /CA {0} /ca {0} >> ", thousandths(*value));
        let opacities: String = painter.opacities.iter().map(opacity).collect();
        let resources = file.add(format!("<< /Font << {fonts}>> /ExtGState << {opacities}>> >>"));

        // The tree lists the pages, and each page names the tree.
        let tree = file.add("");
        let mut pages = String::new();
        for (content, size) in &written {
            let [width, height] = size.map(svg_number);
            let entries = format!("/MediaBox [0 0 {width} {height}] /Resources {resources} /Contents {content}");
            pages += &format!("{} ", file.add(format!("<< /Type /Page /Parent {tree} {entries} >>")));
        }
        file.replace(tree, format!("<< /Type /Pages /Kids [{pages}] /Count {} >>", written.len()));
        file.finish(tree, title)
    }
}

#[derive(Default)]
struct Painter {
    /// The instructions that draw the current page.
    content: String,
    /// Letters in use, each with its accents, by their font, in the order in which they were first written.
    fonts: Vec<(Font, Vec<String>)>,
    /// Opacities in use, in thousandths.
    opacities: Set<u16>,
}

/// Appends an instruction, which follows its numbers.
fn write(content: &mut String, numbers: &[f32], instruction: &str) {
    for number in numbers {
        content.push_str(&svg_number(*number));
        content.push(' ');
    }
    content.push_str(instruction);
    content.push('\n');
}

/// Colors and opacities need one more decimal than positions.
fn thousandths(value: u16) -> String {
    format!("{}.{:03}", value / 1000, value % 1000)
}

fn trace_path(content: &mut String, path: &Path) {
    let mut current_point = Point::default();
    for segment in &path.0 {
        match *segment {
            PathSegment::Move(p) => write(content, &[p.x, p.y], "m"),
            PathSegment::Line(p) => write(content, &[p.x, p.y], "l"),
            // PDF has no quadratic curves: write the equivalent cubic.
            PathSegment::Quad(a, p) => {
                let [first, second] = [current_point, p].map(|end| end.lerp(a, 2.0 / 3.0));
                write(content, &[first.x, first.y, second.x, second.y, p.x, p.y], "c");
            }
            PathSegment::Cubic(a, b, p) => write(content, &[a.x, a.y, b.x, b.y, p.x, p.y], "c"),
            PathSegment::Close => write(content, &[], "h"),
        }
        match *segment {
            PathSegment::Move(p) | PathSegment::Line(p) | PathSegment::Quad(_, p) | PathSegment::Cubic(_, _, p) => {
                current_point = p
            }
            PathSegment::Close => {}
        }
    }
}

impl Painter {
    /// Calls `draw` with this colour and opacity, then restores the graphics state.
    fn with_ink(&mut self, ink: Ink, draw: impl FnOnce(&mut String)) {
        let color = ink.colour.map(|part| thousandths((f32::from(part) / 0.255).round() as u16)).join(" ");
        self.content += &format!("q {color} rg {color} RG\n");
        let opacity = (ink.opacity * 1000.0).round() as u16;
        if opacity < 1000 {
            self.opacities.insert(opacity);
            self.content += &format!("/O{opacity} gs\n");
        }
        draw(&mut self.content);
        self.content += "Q\n";
    }

    /// Index of a letter's font in the file, and its byte in that font. A new letter is added.
    fn encode_letter(&mut self, letter: &str, font: Font) -> (usize, u8) {
        let is_same_font = |entry: &(Font, Vec<String>)| font_file_index(entry.0) == font_file_index(font);
        for (font_index, entry) in self.fonts.iter().enumerate().filter(|(_, entry)| is_same_font(entry)) {
            if let Some(index) = entry.1.iter().position(|known| known == letter) {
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
        letters.push(letter.to_owned());
        (font_index, letters.len() as u8)
    }
}

/// Writes the drawings of some letters as a font of the file.
fn add_font(file: &mut PdfFile, font: Font, letters: &[String]) -> Reference {
    let [mut names, mut drawings, mut widths] = [const { String::new() }; 3];
    for (letter, code) in letters.iter().zip(1..) {
        let path = text_outline(letter, font, pt(0.0, 0.0)).map(|point| pt(point.x, -point.y));
        let area = path.bounds();
        let width = text_width(letter, font);
        let mut shape = String::new();
        write(&mut shape, &[width, 0.0, area.x, area.y, area.right(), area.bottom()], "d1");
        if !path.0.is_empty() {
            trace_path(&mut shape, &path);
            shape += "f\n";
        }
        names += &format!("/g{code} ");
        drawings += &format!("/g{code} {} ", file.add_stream(&shape));
        widths += &format!("{} ", svg_number(width));
    }
    let unicode = file.add_stream(&unicode_map(letters));
    file.add(format!(
        "<< /Type /Font /Subtype /Type3 /FontBBox [0 0 0 0] /FontMatrix [0.001 0 0 0.001 0 0] \
         /CharProcs << {drawings}>> /Encoding << /Type /Encoding /Differences [1 {names}] >> \
         /FirstChar 1 /LastChar {} /Widths [{widths}] /ToUnicode {unicode} /Resources << >> >>",
        letters.len()
    ))
}

/// Says which letter each byte of a font stands for, so that the text can be searched and copied.
fn unicode_map(letters: &[String]) -> String {
    let entry = |(letter, code): (&String, u16)| format!("<{code:02X}> <{}>\n", utf16_digits(letter));
    let entries: Vec<String> = letters.iter().zip(1..).map(entry).collect();
    let block = |entries: &[String]| format!("{} beginbfchar\n{}endbfchar\n", entries.len(), entries.concat());
    let blocks: String = entries.chunks(LETTERS_PER_BLOCK).map(block).collect();
    format!(
        "/CIDInit /ProcSet findresource begin\n12 dict begin\nbegincmap\n\
         /CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def\n\
         /CMapName /Letters def\n/CMapType 2 def\n1 begincodespacerange\n<00> <FF>\nendcodespacerange\n\
         {blocks}endcmap\nCMapName currentdict /CMap defineresource pop\nend\nend"
    )
}

impl Surface for Painter {
    fn fill(&mut self, path: &Path, ink: Ink) {
        if !path.0.is_empty() {
            self.with_ink(ink, |content| {
                trace_path(content, path);
                write(content, &[], "f");
            });
        }
    }

    fn stroke(&mut self, path: &Path, line: LineStyle, ink: Ink) {
        if path.0.is_empty() {
            return;
        }
        self.with_ink(ink, |content| {
            write(content, &[line.width], if line.has_round_caps { "w 1 J 1 j" } else { "w" });
            if let Some(lengths) = line.dash {
                content.push('[');
                write(content, &lengths, "] 0 d");
            }
            trace_path(content, path);
            write(content, &[], "S");
        });
    }

    fn push_clip(&mut self, path: &Path) {
        // An empty outline has no inside.
        self.content += if path.0.is_empty() { "q 0 0 0 0 re\n" } else { "q\n" };
        trace_path(&mut self.content, path);
        self.content += "W n\n";
    }

    fn pop_clip(&mut self) {
        self.content += "Q\n";
    }

    fn draw_text(&mut self, text: &str, font: Font, at: Point, ink: Ink) {
        // Each span has the index of its font, its position, and its bytes as hexadecimal digits.
        let mut spans: Vec<(usize, f32, String)> = Vec::new();
        let mut x = at.x;
        for letter in accented_letters(text) {
            let (font_index, byte) = self.encode_letter(letter, font);
            match spans.last_mut().filter(|(last, ..)| *last == font_index) {
                Some((.., digits)) => *digits += &format!("{byte:02X}"),
                None => spans.push((font_index, x, format!("{byte:02X}"))),
            }
            x += text_width(letter, font);
        }
        self.with_ink(ink, |content| {
            for (font_index, x, digits) in &spans {
                *content += &format!("BT /F{font_index} {} Tf\n", svg_number(font.size));
                write(content, &[1.0, 0.0, 0.0, -1.0, *x, at.y], &format!("Tm <{digits}> Tj ET"));
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::paint::pdf::pdf;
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
        assert!(text.contains("/FontBBox [0 0 0 0]"), "any other box would have to enclose every letter");
    }

    #[test]
    fn a_letter_and_its_accents_are_one_drawing_that_maps_to_all_of_them() {
        let mut list = DisplayList::new(100.0, 50.0);
        list.text(Text::new("e\u{302}\u{303}e", pt(4.0, 20.0), Font::BODY, Tone::Ink0));
        let file = pdf(&list, &Colours::of(Theme::Light), None, "Accents");
        let text = String::from_utf8_lossy(&file);
        assert!(text.contains("<01> <006503020303>\n<02> <0065>\n"), "{text}");
    }

    #[test]
    fn more_letters_than_a_font_can_have_take_a_second_one() {
        let mut page = Painter::default();
        let letters = ('\u{4e00}'..).take(300);
        let numbers: Vec<(usize, u8)> =
            letters.map(|letter| page.encode_letter(&letter.to_string(), Font::BODY)).collect();
        assert_eq!((numbers[0], numbers[254], numbers[255]), ((0, 1), (0, 255), (1, 1)));
        assert_eq!(page.encode_letter("\u{4e00}", Font::MARK), (0, 1), "of every size");
    }
}
