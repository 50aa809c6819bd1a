//! A display list as an SVG document that stands alone: colours and hatches are in it, fonts are named.
//!
//! Its element ids are unique to the picture, so that several pictures can be embedded in one page.

use super::colours::Colours;
use super::{HALO_WIDTH, font_family, path_data, svg_number};
use crate::model::{Map, Set, digest_of};
use crate::scene::draw::display_list::{
    Anchor, DisplayList, DrawItem, Fill, Glyph, Hatch, HitShape, ItemGroup, Stroke, Text,
};
use crate::scene::draw::glyph::{EDGE_DASH, GLYPH_SIZE, GlyphInk, GlyphKind, GlyphOutline};
use crate::scene::draw::path::{Path, Rect};
use crate::scene::draw::theme::{Theme, Tone};
use std::fmt::Write;

/// Options of an SVG document: its title, description, background and styles.
#[derive(Clone, Copy, Debug, Default)]
pub struct SvgOptions<'a> {
    pub title: &'a str,
    /// Description for screen readers.
    pub description: &'a str,
    /// Background colour; `None` is transparent, for a slide or a paper.
    pub background: Option<Tone>,
    /// CSS that is added to the document, such as `@font-face` rules.
    pub style: &'a str,
    /// Whether every hit area becomes a transparent shape with its label as a tooltip.
    pub tooltips: bool,
}

/// SVG document of a picture in the colours of a theme.
pub fn svg(list: &DisplayList, theme: Theme, options: &SvgOptions) -> String {
    svg_in(list, &Colours::of(theme), options)
}

/// The layout measured the text without kerning; that is a property of CSS only, not an attribute.
const NO_KERNING_STYLE: &str = " style=\"font-kerning:none\"";

/// SVG of a picture as an element of a page whose content security policy forbids attributes of style; the page's own
/// styles must switch kerning off.
pub fn element(list: &DisplayList, colours: &Colours, options: &SvgOptions) -> String {
    svg_in(list, colours, options).replacen(NO_KERNING_STYLE, "", 1)
}

/// Placeholder for the suffix of ids, which is known only when the picture is complete. No text has this character.
const ID_SUFFIX: char = '\u{1}';

/// SVG document of a picture in the given colours.
pub fn svg_in(list: &DisplayList, colours: &Colours, options: &SvgOptions) -> String {
    let mut painter =
        Painter { colours, body: String::new(), glyphs: Set::new(), hatches: Set::new(), clip_ids: Map::new() };
    painter.write_items(&list.items);
    if options.tooltips {
        painter.write_tooltips(list);
    }
    let (w, h) = (svg_number(list.width), svg_number(list.height));
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" xmlns:xlink=\"http://www.w3.org/1999/xlink\" width=\"{w}\" height=\"{h}\" viewBox=\"0 0 {w} {h}\" role=\"img\"{NO_KERNING_STYLE}>\n"
    );
    for (tag, text) in [("title", options.title), ("desc", options.description)] {
        if !text.is_empty() {
            let _ = writeln!(out, "<{tag}>{}</{tag}>", escape(text));
        }
    }
    if !options.style.is_empty() {
        let _ = writeln!(out, "<style>{}</style>", escape(options.style));
    }
    let mut definitions = String::new();
    painter.write_definitions(&mut definitions);
    out.push_str(&definitions);
    if let Some(tone) = options.background {
        let _ = writeln!(out, "<rect width=\"{w}\" height=\"{h}\" fill=\"{}\"/>", colours.get(tone));
    }
    out.push_str(&painter.body);
    out.push_str("</svg>\n");
    // The suffix is a digest, so only equal pictures share ids, which is harmless.
    let suffix = format!("-{:08x}", digest_of(&(definitions, painter.body)) as u32);
    out.replace(ID_SUFFIX, &suffix)
}

/// Text that is safe in an element or an attribute. XML has no way to write most control characters.
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\t' | '\n' => out.push(c),
            c if c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}') => {}
            c => out.push(c),
        }
    }
    out
}

struct Painter<'a> {
    colours: &'a Colours,
    body: String,
    /// Glyphs in use: each is defined once, by kind, background and hollowness.
    glyphs: Set<(GlyphKind, Tone, bool)>,
    hatches: Set<(Hatch, Tone)>,
    /// Id of each clip path, by the text of its `rect` tag.
    clip_ids: Map<String, usize>,
}

impl Painter<'_> {
    fn write_items(&mut self, items: &[DrawItem]) {
        let mut open_groups = 0;
        for item in items {
            match item {
                DrawItem::Line { from, to, stroke } => {
                    let data = path_data(&Path::polyline(&[*from, *to]));
                    self.write_shape(&format!("path d=\"{data}\""), None, Some(stroke));
                }
                DrawItem::Polyline { points, stroke } => {
                    let data = path_data(&Path::polyline(points));
                    self.write_shape(&format!("path d=\"{data}\""), None, Some(stroke));
                }
                DrawItem::Path { path, fill, stroke } => {
                    self.write_shape(&format!("path d=\"{}\"", path_data(path)), *fill, stroke.as_ref());
                }
                DrawItem::Rect { rect, radius, fill, stroke } => {
                    let radius_attribute =
                        if *radius > 0.0 { format!(" rx=\"{}\"", svg_number(*radius)) } else { String::new() };
                    self.write_shape(&format!("{}{radius_attribute}", rect_tag(rect)), *fill, stroke.as_ref());
                }
                DrawItem::Boxes { rects, ground: background, fill } => {
                    for fill in background.iter().chain([fill]) {
                        rects.iter().for_each(|rect| self.write_shape(&rect_tag(rect), Some(*fill), None));
                    }
                }
                DrawItem::Circle { centre, radius, fill, stroke } => {
                    let (x, y, r) = (svg_number(centre.x), svg_number(centre.y), svg_number(*radius));
                    self.write_shape(&format!("circle cx=\"{x}\" cy=\"{y}\" r=\"{r}\""), *fill, stroke.as_ref());
                }
                DrawItem::Arc { centre, radius, start: tag_start, sweep, stroke } => {
                    let data = path_data(&Path::arc(*centre, *radius, *tag_start, *sweep));
                    self.write_shape(&format!("path d=\"{data}\""), None, Some(stroke));
                }
                DrawItem::Glyph(glyph) => self.write_glyph(glyph),
                DrawItem::Text(text) => self.write_text(text),
                DrawItem::Push(group) => {
                    open_groups += 1;
                    self.open_group(group);
                }
                DrawItem::Pop => {
                    // A pop too many is the layout's bug; it must not make the document unreadable.
                    debug_assert!(open_groups > 0, "a pop without a push");
                    if open_groups > 0 {
                        open_groups -= 1;
                        self.body.push_str("</g>\n");
                    }
                }
            }
        }
        debug_assert!(open_groups == 0, "a push without a pop");
        self.body.push_str(&"</g>\n".repeat(open_groups));
    }

    fn open_group(&mut self, group: &ItemGroup) {
        let _ = match group {
            ItemGroup::Clip(rect) => {
                let next_id = self.clip_ids.len();
                let id = *self.clip_ids.get_or_insert_with(rect_tag(rect), || next_id);
                writeln!(self.body, "<g clip-path=\"url(#clip-{id}{ID_SUFFIX})\">")
            }
            ItemGroup::Opacity(opacity) => writeln!(self.body, "<g opacity=\"{}\">", svg_number(*opacity)),
            ItemGroup::Shift(offset) => {
                writeln!(self.body, "<g transform=\"translate({} {})\">", svg_number(offset.x), svg_number(offset.y))
            }
        };
    }

    fn write_shape(&mut self, tag_start: &str, fill: Option<Fill>, stroke: Option<&Stroke>) {
        let fill = match fill {
            None => "none".into(),
            Some(Fill::Solid(tone)) => self.colours.get(tone).to_owned(),
            Some(Fill::Hatch(hatch, tone)) => {
                self.hatches.insert((hatch, tone));
                format!("url(#{})", hatch_id(hatch, tone))
            }
        };
        let _ = write!(self.body, "<{tag_start} fill=\"{fill}\"");
        if let Some(stroke) = stroke {
            let stroke_scale = self.colours.stroke;
            let colour = self.colours.get(stroke.tone);
            let width = svg_number(stroke.width * stroke_scale);
            let _ = write!(self.body, " stroke=\"{colour}\" stroke-width=\"{width}\"");
            if let Some([on, off]) = stroke.dash.pattern() {
                let _ = write!(
                    self.body,
                    " stroke-dasharray=\"{} {}\"",
                    svg_number(on * stroke_scale),
                    svg_number(off * stroke_scale)
                );
            }
            if stroke.round {
                self.body.push_str(ROUND_STROKE);
            }
        }
        self.body.push_str("/>\n");
    }

    fn write_glyph(&mut self, glyph: &Glyph) {
        let Glyph { kind, centre, size, tone, ground: background, flip, turn, hollow } = *glyph;
        self.glyphs.insert((kind, background, hollow));
        let mut transform = format!("translate({} {})", svg_number(centre.x), svg_number(centre.y));
        if turn != 0.0 {
            let _ = write!(transform, " rotate({})", svg_number(turn * 360.0));
        }
        // A factor needs more decimals than a coordinate: 14 of 16 is 0.875.
        let scale = libm::round(f64::from(size / GLYPH_SIZE) * 1e4) / 1e4;
        if flip {
            let _ = write!(transform, " scale({scale} {})", -scale);
        } else if scale != 1.0 {
            let _ = write!(transform, " scale({scale})");
        }
        let id = glyph_id(kind, background, hollow);
        let colour = self.colours.get(tone);
        // `xlink:href`, because Inkscape before 1.3 does not follow a plain `href`.
        let _ = writeln!(self.body, "<use xlink:href=\"#{id}\" transform=\"{transform}\" color=\"{colour}\"/>");
    }

    /// A text with a halo is written twice, first its outline and then its letters: programs that do not know
    /// `paint-order`, such as LibreOffice, would paint the outline over the letters.
    fn write_text(&mut self, text: &Text) {
        let Text { text, at, face, tone, anchor, halo, strike } = text;
        let mut face = format!(
            " font-family=\"{}\" font-size=\"{}\" font-weight=\"{}\"",
            font_family(face.mono),
            svg_number(face.size),
            face.weight.value()
        );
        face.push_str(match anchor {
            Anchor::Start => "",
            Anchor::Middle => " text-anchor=\"middle\"",
            Anchor::End => " text-anchor=\"end\"",
        });
        let strike = if *strike { " text-decoration=\"line-through\"" } else { "" };
        let tag_start = format!("<text x=\"{}\" y=\"{}\"{strike}", svg_number(at.x), svg_number(at.y));
        let fill = self.colours.get(*tone);
        let escaped = escape(text);
        let _ = match halo {
            None => writeln!(self.body, "{tag_start}{face} fill=\"{fill}\">{escaped}</text>"),
            Some(background) => {
                let (colour, width) = (self.colours.get(*background), svg_number(HALO_WIDTH));
                writeln!(
                    self.body,
                    "<g{face}>{tag_start} fill=\"none\" stroke=\"{colour}\" stroke-width=\"{width}\" stroke-linejoin=\"round\">{escaped}</text>\
                     {tag_start} fill=\"{fill}\">{escaped}</text></g>"
                )
            }
        };
    }

    fn write_tooltips(&mut self, list: &DisplayList) {
        for hit in list.hits.iter().filter(|hit| !hit.label.is_empty()) {
            let shape = match &hit.shape {
                HitShape::Rect(rect) => format!("<{} fill-opacity=\"0\">", rect_tag(rect)),
                HitShape::Circle(centre, radius) => {
                    let (x, y, r) = (svg_number(centre.x), svg_number(centre.y), svg_number(radius.max(12.0)));
                    format!("<circle cx=\"{x}\" cy=\"{y}\" r=\"{r}\" fill-opacity=\"0\">")
                }
                HitShape::Segment(a, b) => {
                    let data = path_data(&Path::polyline(&[*a, *b]));
                    format!("<path d=\"{data}\" stroke=\"#000\" stroke-opacity=\"0\" stroke-width=\"12\">")
                }
            };
            let tag = shape[1..].split(' ').next().unwrap_or("path");
            let _ = writeln!(self.body, "{shape}<title>{}</title></{tag}>", escape(&hit.label));
        }
    }

    fn write_definitions(&self, out: &mut String) {
        if self.glyphs.is_empty() && self.hatches.is_empty() && self.clip_ids.is_empty() {
            return;
        }
        out.push_str("<defs>\n");
        for &(hatch, tone) in &self.hatches {
            self.define_hatch(out, hatch, tone);
        }
        for (rect, id) in self.clip_ids.iter() {
            let _ = writeln!(out, "<clipPath id=\"clip-{id}{ID_SUFFIX}\"><{rect}/></clipPath>");
        }
        for &(kind, background, hollow) in &self.glyphs {
            self.define_glyph(out, kind, background, hollow);
        }
        out.push_str("</defs>\n");
    }

    fn define_hatch(&self, out: &mut String, hatch: Hatch, tone: Tone) {
        let (id, side, colour) = (hatch_id(hatch, tone), svg_number(hatch.pitch()), self.colours.get(tone));
        let rotation = if hatch.is_turned() { " patternTransform=\"rotate(45)\"" } else { "" };
        let paint = match hatch {
            Hatch::Dots => format!("fill=\"{colour}\""),
            Hatch::Diagonal | Hatch::Cross => {
                format!("fill=\"none\" stroke=\"{colour}\" stroke-width=\"{}\"", svg_number(hatch.weight()))
            }
        };
        let data = path_data(&hatch.tile());
        let _ = writeln!(
            out,
            "<pattern id=\"{id}\" width=\"{side}\" height=\"{side}\" patternUnits=\"userSpaceOnUse\"{rotation}>\
             <path d=\"{data}\" {paint}/></pattern>"
        );
    }

    fn define_glyph(&self, out: &mut String, kind: GlyphKind, background: Tone, hollow: bool) {
        let layers = if hollow { kind.hollow_layers() } else { kind.layers() };
        let colour = |ink: GlyphInk| match ink {
            GlyphInk::Current => "currentColor",
            other => self.colours.get(other.tone(Tone::Ink0, background)),
        };
        let _ = write!(out, "<g id=\"{}\">", glyph_id(kind, background, hollow));
        for layer in layers {
            let fill = layer.fill.map_or("none", colour);
            let _ = write!(out, "<path d=\"{}\" fill=\"{fill}\"", path_data(&layer.path));
            if let Some(GlyphOutline { ink, width, round, dashed }) = layer.edge {
                let _ = write!(out, " stroke=\"{}\" stroke-width=\"{}\"", colour(ink), svg_number(width));
                if dashed {
                    let [on, off] = EDGE_DASH;
                    let _ = write!(out, " stroke-dasharray=\"{} {}\"", svg_number(on), svg_number(off));
                }
                if round {
                    out.push_str(ROUND_STROKE);
                }
            }
            out.push_str("/>");
        }
        out.push_str("</g>\n");
    }
}

const ROUND_STROKE: &str = " stroke-linecap=\"round\" stroke-linejoin=\"round\"";

fn rect_tag(rect: &Rect) -> String {
    let Rect { x, y, w, h } = *rect;
    let (w, h) = (w.max(0.0), h.max(0.0));
    format!(
        "rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"",
        svg_number(x),
        svg_number(y),
        svg_number(w),
        svg_number(h)
    )
}

fn glyph_id(kind: GlyphKind, background: Tone, hollow: bool) -> String {
    let hollow = if hollow { "-hollow" } else { "" };
    format!("{kind:?}-{}{hollow}{ID_SUFFIX}", background.property().trim_start_matches("--"))
}

fn hatch_id(hatch: Hatch, tone: Tone) -> String {
    format!("{hatch:?}-{}{ID_SUFFIX}", tone.property().trim_start_matches("--"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::draw::display_list::HitTarget;
    use crate::scene::draw::path::pt;
    use crate::scene::draw::text::Font;

    #[test]
    fn text_is_escaped_and_the_document_says_what_it_is() {
        let mut list = DisplayList::new(10.0, 10.0);
        list.text(Text::new("a<b & \"c\"\u{7}", pt(0.0, 0.0), Font::BODY, Tone::Ink0));
        list.hit(HitShape::Circle(pt(5.0, 5.0), 2.0), HitTarget::Event(0), "A sends <m>");
        let options = SvgOptions { title: "T & U", description: "D", tooltips: true, ..SvgOptions::default() };
        let text = svg(&list, Theme::Light, &options);
        assert!(text.contains(">a&lt;b &amp; &quot;c&quot;</text>"));
        assert!(text.contains("<title>T &amp; U</title>\n<desc>D</desc>"));
        assert!(text.contains("<title>A sends &lt;m&gt;</title></circle>"));
    }

    #[test]
    fn groups_are_closed_and_shared_things_are_defined_once() {
        let mut list = DisplayList::new(10.0, 10.0);
        for _ in 0..2 {
            list.group(ItemGroup::Clip(Rect::new(0.0, 0.0, 5.0, 5.0)), |list| {
                list.glyph(Glyph::new(GlyphKind::Star, pt(2.0, 2.0), Tone::Ink0));
                list.fill_rect(Rect::new(0.0, 0.0, 4.0, 4.0), Fill::CROSS);
            });
        }
        let text = svg(&list, Theme::Dark, &SvgOptions::default());
        for (what, times) in [("<clipPath", 1), ("<pattern", 1), ("id=\"Star", 1), ("<g clip", 2), ("</g>", 3)] {
            assert_eq!(text.matches(what).count(), times, "{what}");
        }
    }

    #[test]
    fn pictures_in_one_page_share_no_ids() {
        let picture = |side: f32| {
            let mut list = DisplayList::new(side, side);
            list.group(ItemGroup::Clip(Rect::new(0.0, 0.0, side, side)), |list| {
                list.glyph(Glyph::new(GlyphKind::Star, pt(2.0, 2.0), Tone::Ink0));
                list.fill_rect(Rect::new(0.0, 0.0, 4.0, 4.0), Fill::CROSS);
            });
            list
        };
        let text = |side, theme| svg(&picture(side), theme, &SvgOptions::default());
        let names = |text: &str| -> Set<String> {
            let names = |prefix: &str, end: char| -> Vec<String> {
                text.split(prefix).skip(1).map(|rest| rest.split(end).next().unwrap_or_default().to_owned()).collect()
            };
            let (defined, used) = (names(" id=\"", '"'), [names("url(#", ')'), names("href=\"#", '"')].concat());
            assert!(defined.len() == 3 && used.iter().all(|name| defined.contains(name)), "{defined:?} {used:?}");
            defined.into_iter().collect()
        };
        let all =
            [text(10.0, Theme::Light), text(20.0, Theme::Light), text(10.0, Theme::Dark)].map(|text| names(&text));
        for (first, second) in [(0, 1), (0, 2), (1, 2)] {
            assert!(all[first].iter().all(|name| !all[second].contains(name)), "{all:?}");
        }
    }

    #[test]
    fn lines_are_heavier_in_the_projector_theme() {
        let mut list = DisplayList::new(10.0, 10.0);
        list.line(pt(0.0, 0.0), pt(1.0, 1.0), Stroke::new(Tone::Ink0, 2.0));
        assert!(svg(&list, Theme::Projector, &SvgOptions::default()).contains("stroke-width=\"3\""));
    }
}
