//! A picture in pixels, as a PNG file.

use miniz_oxide::deflate::compress_to_vec_zlib;
use rawzip::crc32;
use tiny_skia::{Color, FillRule, LineCap, LineJoin, Mask, Paint, PathBuilder, Pixmap, Stroke, StrokeDash, Transform};

use super::colours::Colours;
use super::flat::{Ink, LineStyle, Surface, paint};
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::path::{Path, PathSegment};
use crate::scene::draw::theme::Tone;

/// Maximum number of pixels in a file: 400 MB of memory.
const MAX_PIXELS: f32 = 1e8;

/// Level of compression at which a picture is written quickly and is little larger than at the best.
const COMPRESSION_LEVEL: u8 = 6;

/// Pixel density at a pixel ratio of 1: 96 to an inch.
const PIXELS_PER_METRE: u32 = 3780;

/// Bytes of a PNG file with the picture, `pixel_ratio` device pixels to one of the picture's. Without a background it
/// is transparent. `None` for a picture without any pixel, or with more than a hundred million.
pub fn png(list: &DisplayList, colours: &Colours, background: Option<Tone>, pixel_ratio: u32) -> Option<Vec<u8>> {
    let [width, height] = [list.width, list.height].map(|side| (side * pixel_ratio as f32).ceil());
    if width * height > MAX_PIXELS {
        return None;
    }
    let pixels = Pixmap::new(width as u32, height as u32)?;
    let mut surface = PixelSurface {
        pixels,
        scale: Transform::from_scale(pixel_ratio as f32, pixel_ratio as f32),
        clips: Vec::new(),
    };
    paint(list, colours, background, &mut surface);
    Some(encode_png(&surface.pixels, background.is_none(), pixel_ratio))
}

struct PixelSurface {
    pixels: Pixmap,
    scale: Transform,
    /// Clip masks, innermost last.
    clips: Vec<Mask>,
}

impl PixelSurface {
    fn to_skia_path(path: &Path) -> Option<tiny_skia::Path> {
        let mut outline = PathBuilder::new();
        for segment in &path.0 {
            match *segment {
                PathSegment::Move(p) => outline.move_to(p.x, p.y),
                PathSegment::Line(p) => outline.line_to(p.x, p.y),
                PathSegment::Quad(a, p) => outline.quad_to(a.x, a.y, p.x, p.y),
                PathSegment::Cubic(a, b, p) => outline.cubic_to(a.x, a.y, b.x, b.y, p.x, p.y),
                PathSegment::Close => outline.close(),
            }
        }
        outline.finish()
    }
}

fn to_paint(ink: Ink) -> Paint<'static> {
    let ([red, green, blue], mut paint) = (ink.colour, Paint::default());
    let alpha = (ink.opacity * 255.0).round() as u8;
    paint.set_color(Color::from_rgba8(red, green, blue, alpha));
    paint
}

impl Surface for PixelSurface {
    fn fill(&mut self, path: &Path, ink: Ink) {
        let Some(path) = PixelSurface::to_skia_path(path) else { return };
        self.pixels.fill_path(&path, &to_paint(ink), FillRule::Winding, self.scale, self.clips.last());
    }

    fn stroke(&mut self, path: &Path, line: LineStyle, ink: Ink) {
        let Some(path) = PixelSurface::to_skia_path(path) else { return };
        let (line_cap, line_join) =
            if line.has_round_caps { (LineCap::Round, LineJoin::Round) } else { (LineCap::Butt, LineJoin::Miter) };
        let dash = line.dash.and_then(|lengths| StrokeDash::new(lengths.to_vec(), 0.0));
        let stroke = Stroke { width: line.width, line_cap, line_join, dash, ..Stroke::default() };
        self.pixels.stroke_path(&path, &to_paint(ink), &stroke, self.scale, self.clips.last());
    }

    fn push_clip(&mut self, path: &Path) {
        let (path, empty_mask) =
            (PixelSurface::to_skia_path(path), Mask::new(self.pixels.width(), self.pixels.height()));
        let Some(mut mask) = empty_mask else { return };
        // Without an outline nothing is inside.
        if let Some(path) = path {
            match self.clips.last() {
                Some(outer) => {
                    mask = outer.clone();
                    mask.intersect_path(&path, FillRule::Winding, true, self.scale);
                }
                None => mask.fill_path(&path, FillRule::Winding, true, self.scale),
            }
        }
        self.clips.push(mask);
    }

    fn pop_clip(&mut self) {
        self.clips.pop();
    }
}

/// Encodes pixels as a PNG file: the signature, and the chunks IHDR, pHYs, IDAT and IEND.
fn encode_png(pixels: &Pixmap, has_alpha: bool, pixel_ratio: u32) -> Vec<u8> {
    let (width, height) = (pixels.width(), pixels.height());
    let channels = if has_alpha { 4 } else { 3 };
    let row_bytes = width as usize * channels;
    let mut raw = Vec::with_capacity((row_bytes + 1) * height as usize);
    let mut above = vec![0u8; row_bytes];
    for line in pixels.pixels().chunks(width as usize) {
        let mut row = Vec::with_capacity(row_bytes);
        for pixel in line {
            let pixel = pixel.demultiply();
            let rgba = [pixel.red(), pixel.green(), pixel.blue(), pixel.alpha()];
            row.extend_from_slice(&rgba[..channels]);
        }
        // Filter type 2, "Up": each byte as its difference from the one above, which is mostly 0.
        raw.push(2);
        raw.extend(row.iter().zip(&above).map(|(byte, above)| byte.wrapping_sub(*above)));
        above = row;
    }
    let mut header = [width.to_be_bytes(), height.to_be_bytes()].concat();
    header.extend([8, if has_alpha { 6 } else { 2 }, 0, 0, 0]);
    let pixels_per_metre = (PIXELS_PER_METRE * pixel_ratio).to_be_bytes();
    let density = [&pixels_per_metre[..], &pixels_per_metre[..], &[1]].concat();
    let mut out = b"\x89PNG\r\n\x1a\n".to_vec();
    for (name, data) in [
        (b"IHDR", header),
        (b"pHYs", density),
        (b"IDAT", compress_to_vec_zlib(&raw, COMPRESSION_LEVEL)),
        (b"IEND", Vec::new()),
    ] {
        out.extend((data.len() as u32).to_be_bytes());
        let chunk_start = out.len();
        out.extend(name);
        out.extend(data);
        let checksum = crc32(&out[chunk_start..]);
        out.extend(checksum.to_be_bytes());
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::draw::display_list::{Fill, ItemGroup};
    use crate::scene::draw::path::Rect;
    use crate::scene::draw::theme::Theme;
    use miniz_oxide::inflate::decompress_to_vec_zlib;

    #[test]
    fn a_file_has_the_pixels_of_the_picture() {
        let mut list = DisplayList::new(4.0, 2.0);
        list.group(ItemGroup::Clip(Rect::new(0.0, 0.0, 2.0, 2.0)), |list| {
            list.fill_rect(Rect::new(1.0, 0.0, 2.0, 1.0), Fill::Solid(Tone::Ink0));
        });
        let file = png(&list, &Colours::greys(), Some(Tone::Canvas), 1).expect("a picture");
        assert_eq!((&file[..8], crc32(b"IEND")), (&b"\x89PNG\r\n\x1a\n"[..], 0xAE42_6082));
        let data = file.windows(4).position(|name| name == b"IDAT").expect("pixels") + 4;
        let rows = decompress_to_vec_zlib(&file[data..file.len() - 16]).expect("packed");
        let ink = Colours::greys().get(Tone::Ink0)[1..3].to_owned();
        let dark = u8::from_str_radix(&ink, 16).expect("a grey");
        assert_eq!(rows[..13], [2, 255, 255, 255, dark, dark, dark, 255, 255, 255, 255, 255, 255]);
        assert_eq!(png(&DisplayList::new(0.0, 2.0), &Colours::of(Theme::Light), None, 1), None);
        assert_eq!(png(&DisplayList::new(1e5, 1e5), &Colours::of(Theme::Light), None, 1), None);
    }
}
