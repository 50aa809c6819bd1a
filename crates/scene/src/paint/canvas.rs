//! A display list on a canvas of the page.
//!
//! Rasterising dominates, not the calls; so strokes of one style, and discs and boxes of one style, are collected into
//! one path, but not too many of them: beyond a few hundred segments a path becomes slow again. Marks are paths that
//! the browser parsed once.

use super::colours::Colours;
use super::pen::Pen;
use super::{HALO_WIDTH, path_data};
use crate::model::Map;
use crate::scene::draw::display_list::{
    Anchor, Dash, DisplayList, DrawItem, Fill, Glyph, Hatch, ItemGroup, Stroke, Text,
};
use crate::scene::draw::glyph::{EDGE_DASH, GLYPH_SIZE, GlyphKind, GlyphLayer};
use crate::scene::draw::path::{Path, PathSegment, Point, Rect};
use crate::scene::draw::text::{FontTable, TextMeasure};
use crate::scene::draw::theme::Tone;
use std::f64::consts::TAU;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasPattern, CanvasRenderingContext2d, DomMatrix, HtmlCanvasElement, Path2d};

/// Segments per path: between 32 and 256 was fastest for 500 to 10,000 lines.
const BATCH_SEGMENTS: usize = 128;
/// Number of segments that a disc counts as in a batch.
const SEGMENTS_PER_DISC: usize = 4;
/// Factor by which hatch tiles are drawn larger than the screen needs, because they are rotated afterwards.
const TILE_OVERSAMPLING: f64 = 4.0;

/// Error of a canvas that cannot be painted on.
#[derive(Debug, thiserror::Error)]
pub enum CanvasError {
    #[error("the browser didn't provide a 2D context for the canvas")]
    NoContext,
    #[error("the browser reported an error: {0:?}")]
    Refused(JsValue),
}

impl From<JsValue> for CanvasError {
    fn from(value: JsValue) -> CanvasError {
        CanvasError::Refused(value)
    }
}

/// Painter of one canvas, with its caches.
pub struct CanvasPainter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    is_opaque: bool,
    pixel_ratio: f64,
    pen: Pen,
    /// Parsed paths of each glyph's layers, by kind and hollowness.
    glyph_paths: Map<(GlyphKind, bool), Vec<Path2d>>,
    hatch_patterns: Map<(Hatch, Tone), CanvasPattern>,
    /// Current path that is not drawn yet: its fill, its stroke, and its number of segments.
    pending_batch: Option<(Option<Fill>, Option<Stroke>, usize)>,
    /// The open groups, innermost last.
    groups: Vec<OpenGroup>,
    /// Whether the context has the innermost group's transform. A glyph leaves its own behind.
    has_group_transform: bool,
}

#[derive(Clone, Copy)]
struct OpenGroup {
    origin: Point,
    alpha: f64,
    /// Only a clip needs the context to be saved and restored, which loses the styles that were set in between.
    is_clip: bool,
}

const WHOLE_PICTURE: OpenGroup = OpenGroup { origin: Point { x: 0.0, y: 0.0 }, alpha: 1.0, is_clip: false };

impl CanvasPainter {
    /// `opaque` for the lower canvas: the browser then need not blend it with the page.
    pub fn new(canvas: HtmlCanvasElement, opaque: bool) -> Result<CanvasPainter, CanvasError> {
        let options = js_sys::Object::new();
        js_sys::Reflect::set(&options, &"alpha".into(), &JsValue::from_bool(!opaque))?;
        let context = canvas.get_context_with_context_options("2d", &options)?.ok_or(CanvasError::NoContext)?;
        let context = context.dyn_into::<CanvasRenderingContext2d>().map_err(|_| CanvasError::NoContext)?;
        Ok(CanvasPainter {
            canvas,
            pen: Pen::new(context.clone()),
            context,
            is_opaque: opaque,
            pixel_ratio: 1.0,
            glyph_paths: Map::new(),
            hatch_patterns: Map::new(),
            pending_batch: None,
            groups: Vec::new(),
            has_group_transform: false,
        })
    }

    /// Drops the cached paths and patterns, which the browser may have lost with the canvas's context.
    pub fn clear_caches(&mut self) {
        self.hatch_patterns.clear();
        self.glyph_paths.clear();
    }

    /// `ratio`: device pixels per CSS pixel. Clears the canvas if anything changed.
    pub fn resize(&mut self, width: f32, height: f32, ratio: f64) {
        let (w, h) = (device_pixels(width, ratio), device_pixels(height, ratio));
        if (self.canvas.width(), self.canvas.height()) != (w, h) {
            self.canvas.set_width(w);
            self.canvas.set_height(h);
        }
        if self.pixel_ratio != ratio {
            self.pixel_ratio = ratio;
            self.hatch_patterns.clear();
        }
    }

    /// Paints the whole list. Without a background the canvas is cleared first (the upper of two canvases).
    pub fn paint(
        &mut self,
        list: &DisplayList,
        colours: &Rc<Colours>,
        background: Option<Tone>,
    ) -> Result<(), CanvasError> {
        if !Rc::ptr_eq(self.pen.colours(), colours) {
            self.pen.set_colours(colours.clone());
            self.hatch_patterns.clear();
        }
        self.begin_frame(background)?;
        let mut result = Ok(());
        for item in &list.items {
            result = self.draw_item(item);
            if result.is_err() {
                break;
            }
        }
        if result.is_ok() {
            result = self.flush();
        }
        // Also after a failure, else the next frame inherits a clip.
        while !self.groups.is_empty() {
            self.pop_group();
        }
        result
    }

    fn begin_frame(&mut self, background: Option<Tone>) -> Result<(), CanvasError> {
        self.pen.forget_styles();
        self.pending_batch = None;
        self.has_group_transform = false;
        let context = &self.context;
        context.reset_transform()?;
        context.set_global_alpha(1.0);
        // SVG's limit; the canvas starts with 10, which gives sharp corners long spikes.
        context.set_miter_limit(4.0);
        // The layout measured without kerning (this property has no binding of its own).
        js_sys::Reflect::set(context, &"fontKerning".into(), &"none".into())?;
        // Otherwise some systems round the width of each letter, and a word runs into the one that is drawn after it.
        js_sys::Reflect::set(context, &"textRendering".into(), &"geometricPrecision".into())?;
        let (w, h) = (f64::from(self.canvas.width()), f64::from(self.canvas.height()));
        match background.or(self.is_opaque.then_some(Tone::Canvas)) {
            Some(tone) => {
                self.pen.set_solid_fill(tone);
                context.fill_rect(0.0, 0.0, w, h);
            }
            None => context.clear_rect(0.0, 0.0, w, h),
        }
        Ok(())
    }

    /// Sets the context's transform to that of the innermost group.
    fn use_group_transform(&mut self) -> Result<(), CanvasError> {
        if std::mem::replace(&mut self.has_group_transform, true) {
            return Ok(());
        }
        let origin = self.origin();
        let (ratio, x, y) = (self.pixel_ratio, f64::from(origin.x), f64::from(origin.y));
        Ok(self.context.set_transform(ratio, 0.0, 0.0, ratio, x * ratio, y * ratio)?)
    }

    fn group(&self) -> OpenGroup {
        self.groups.last().copied().unwrap_or(WHOLE_PICTURE)
    }

    fn origin(&self) -> Point {
        self.group().origin
    }

    fn draw_item(&mut self, item: &DrawItem) -> Result<(), CanvasError> {
        if !matches!(item, DrawItem::Glyph(_) | DrawItem::Push(_) | DrawItem::Pop) {
            self.use_group_transform()?;
        }
        match item {
            DrawItem::Line { from, to, stroke } => {
                let (from, to) = self.snap_to_pixels(*from, *to, stroke);
                self.draw_polyline(&[from, to], stroke)?;
            }
            DrawItem::Polyline { points, stroke } => self.draw_polyline(points, stroke)?,
            DrawItem::Circle { centre, radius, fill, stroke } => {
                let (mut radius, mut outline) = (*radius, *stroke);
                // A disc with an outline of its own colour is drawn as a larger disc, for half the work.
                if let (Some(Fill::Solid(tone)), Some(stroke)) = (fill, stroke)
                    && (stroke.tone, stroke.dash) == (*tone, Dash::None)
                {
                    (radius, outline) = (radius + stroke.width * self.pen.colours().stroke / 2.0, None);
                }
                self.join_batch(*fill, outline, SEGMENTS_PER_DISC)?;
                let (x, y, r) = (f64::from(centre.x), f64::from(centre.y), f64::from(radius.max(0.0)));
                self.context.move_to(x + r, y);
                self.context.arc(x, y, r, 0.0, TAU)?;
            }
            DrawItem::Rect { rect, radius, fill, stroke } => {
                let is_batchable = *radius == 0.0 && stroke.is_none();
                if !is_batchable {
                    self.flush()?;
                }
                self.join_batch(*fill, *stroke, 1)?;
                if *radius > 0.0 {
                    let (x, y) = (f64::from(rect.x), f64::from(rect.y));
                    let (w, h) = (f64::from(rect.w.max(0.0)), f64::from(rect.h.max(0.0)));
                    self.context.round_rect_with_f64(x, y, w, h, f64::from(*radius))?;
                } else {
                    self.trace_rect(rect);
                }
                if !is_batchable {
                    self.flush()?;
                }
            }
            DrawItem::Boxes { rects, ground: background, fill } => {
                self.flush()?;
                for batch in rects.chunks(BATCH_SEGMENTS) {
                    self.context.begin_path();
                    batch.iter().for_each(|rect| self.trace_rect(rect));
                    for fill in background.iter().chain([fill]) {
                        self.fill_and_stroke(Some(*fill), None)?;
                    }
                }
            }
            DrawItem::Path { path, fill, stroke } => self.draw_path(path, *fill, stroke.as_ref())?,
            DrawItem::Arc { centre, radius, start, sweep, stroke } => {
                self.draw_path(&Path::arc(*centre, *radius, *start, *sweep), None, Some(stroke))?;
            }
            DrawItem::Glyph(glyph) => self.draw_glyph(glyph)?,
            DrawItem::Text(text) => self.draw_text(text)?,
            DrawItem::Push(group) => self.push_group(group)?,
            DrawItem::Pop => {
                self.flush()?;
                self.pop_group();
            }
        }
        Ok(())
    }

    fn push_group(&mut self, group: &ItemGroup) -> Result<(), CanvasError> {
        self.flush()?;
        let mut opened = OpenGroup { is_clip: false, ..self.group() };
        match group {
            ItemGroup::Clip(area) => {
                opened.is_clip = true;
                self.use_group_transform()?;
                self.context.save();
                self.context.begin_path();
                self.trace_rect(area);
                self.context.clip();
            }
            // Opacity is applied to each item separately, so overlapping items are a little darker than in SVG.
            ItemGroup::Opacity(opacity) => {
                opened.alpha *= f64::from(*opacity);
                self.context.set_global_alpha(opened.alpha);
            }
            ItemGroup::Shift(offset) => {
                opened.origin = opened.origin + *offset;
                self.has_group_transform = false;
            }
        }
        self.groups.push(opened);
        Ok(())
    }

    fn pop_group(&mut self) {
        let Some(closed) = self.groups.pop() else { return };
        let outer = self.group();
        if closed.is_clip {
            self.context.restore();
            self.pen.forget_styles();
        }
        if closed.alpha != outer.alpha {
            self.context.set_global_alpha(outer.alpha);
        }
        self.has_group_transform &= closed.origin == outer.origin;
    }

    /// Moves a vertical or horizontal line whose width is an odd number of device pixels onto pixel centres, so that it
    /// is not blurred.
    fn snap_to_pixels(&self, from: Point, to: Point, stroke: &Stroke) -> (Point, Point) {
        let device_width = f64::from(stroke.width * self.pen.colours().stroke) * self.pixel_ratio;
        let has_odd_width = (device_width - device_width.round()).abs() < 0.1 && device_width.round() as i64 % 2 == 1;
        if !has_odd_width {
            return (from, to);
        }
        let origin = self.origin();
        let snap = |coordinate: f32, offset: f32| {
            (((f64::from(coordinate + offset) * self.pixel_ratio).floor() + 0.5) / self.pixel_ratio) as f32 - offset
        };
        let (mut from, mut to) = (from, to);
        if from.x == to.x {
            from.x = snap(from.x, origin.x);
            to.x = from.x;
        }
        if from.y == to.y {
            from.y = snap(from.y, origin.y);
            to.y = from.y;
        }
        (from, to)
    }

    fn draw_polyline(&mut self, points: &[Point], stroke: &Stroke) -> Result<(), CanvasError> {
        self.join_batch(None, Some(*stroke), points.len())?;
        for (i, p) in points.iter().enumerate() {
            let (x, y) = (f64::from(p.x), f64::from(p.y));
            if i == 0 { self.context.move_to(x, y) } else { self.context.line_to(x, y) }
        }
        Ok(())
    }

    /// Counts `segments` into the pending path, after beginning a new one if its style differs or it is full.
    fn join_batch(&mut self, fill: Option<Fill>, stroke: Option<Stroke>, segments: usize) -> Result<(), CanvasError> {
        match &mut self.pending_batch {
            Some((batch_fill, batch_stroke, count))
                if (*batch_fill, *batch_stroke) == (fill, stroke) && *count < BATCH_SEGMENTS =>
            {
                *count += segments
            }
            _ => {
                self.flush()?;
                self.context.begin_path();
                self.pending_batch = Some((fill, stroke, segments));
            }
        }
        Ok(())
    }

    fn flush(&mut self) -> Result<(), CanvasError> {
        match self.pending_batch.take() {
            Some((fill, stroke, _)) => self.fill_and_stroke(fill, stroke.as_ref()),
            None => Ok(()),
        }
    }

    fn trace_rect(&self, rect: &Rect) {
        let (w, h) = (f64::from(rect.w.max(0.0)), f64::from(rect.h.max(0.0)));
        self.context.rect(f64::from(rect.x), f64::from(rect.y), w, h);
    }

    /// Draws a path at once, outside any batch.
    fn draw_path(&mut self, path: &Path, fill: Option<Fill>, stroke: Option<&Stroke>) -> Result<(), CanvasError> {
        self.flush()?;
        self.context.begin_path();
        self.trace_path(path);
        self.fill_and_stroke(fill, stroke)
    }

    fn trace_path(&self, path: &Path) {
        let f = f64::from;
        for seg in &path.0 {
            match *seg {
                PathSegment::Move(p) => self.context.move_to(f(p.x), f(p.y)),
                PathSegment::Line(p) => self.context.line_to(f(p.x), f(p.y)),
                PathSegment::Quad(a, p) => self.context.quadratic_curve_to(f(a.x), f(a.y), f(p.x), f(p.y)),
                PathSegment::Cubic(a, b, p) => {
                    self.context.bezier_curve_to(f(a.x), f(a.y), f(b.x), f(b.y), f(p.x), f(p.y));
                }
                PathSegment::Close => self.context.close_path(),
            }
        }
    }

    fn fill_and_stroke(&mut self, fill: Option<Fill>, stroke: Option<&Stroke>) -> Result<(), CanvasError> {
        if let Some(fill) = fill {
            self.set_fill(fill)?;
            self.context.fill();
        }
        if let Some(stroke) = stroke {
            self.set_stroke(stroke);
            self.context.stroke();
        }
        Ok(())
    }

    fn set_fill(&mut self, fill: Fill) -> Result<(), CanvasError> {
        match fill {
            Fill::Solid(tone) => self.pen.set_solid_fill(tone),
            Fill::Hatch(hatch, tone) => {
                let pattern = match self.hatch_patterns.get(&(hatch, tone)) {
                    Some(pattern) => pattern.clone(),
                    None => {
                        let pattern = self.hatch_pattern(hatch, tone)?;
                        self.hatch_patterns.insert((hatch, tone), pattern.clone());
                        pattern
                    }
                };
                self.pen.set_pattern_fill(fill, &pattern);
            }
        }
        Ok(())
    }

    fn set_stroke(&mut self, stroke: &Stroke) {
        let scale = self.pen.colours().stroke;
        let dash = stroke.dash.pattern().map_or(Dash::None, |[on, off]| Dash::Of(on * scale, off * scale));
        self.pen.set_line(stroke.tone, f64::from(stroke.width * scale), stroke.round, dash);
    }

    fn draw_glyph(&mut self, glyph: &Glyph) -> Result<(), CanvasError> {
        self.flush()?;
        let Glyph { kind, centre, size, tone, ground: background, flip, turn, hollow } = *glyph;
        let layers = glyph.layers();
        let key = (kind, hollow);
        if !self.glyph_paths.contains_key(&key) {
            let parse = |layer: &GlyphLayer| Path2d::new_with_path_string(&path_data(&layer.path));
            self.glyph_paths.insert(key, layers.iter().map(parse).collect::<Result<Vec<Path2d>, JsValue>>()?);
        }
        let at = centre + self.origin();
        let scale = self.pixel_ratio * f64::from(size / GLYPH_SIZE);
        // Few glyphs are rotated, and a general sine would add much code to the page.
        let direction = Point::at_turn(turn);
        let (sin, cos) = (f64::from(direction.x), f64::from(-direction.y));
        let y_scale = if flip { -scale } else { scale };
        let (x, y) = (f64::from(at.x) * self.pixel_ratio, f64::from(at.y) * self.pixel_ratio);
        self.context.set_transform(scale * cos, scale * sin, -y_scale * sin, y_scale * cos, x, y)?;
        self.has_group_transform = false;
        for (layer, path) in layers.iter().zip(self.glyph_paths.get(&key).into_iter().flatten()) {
            if let Some(ink) = layer.fill {
                self.pen.set_solid_fill(ink.tone(tone, background));
                self.context.fill_with_path_2d(path);
            }
            if let Some(edge) = layer.edge {
                let dash = if edge.dashed { Dash::Of(EDGE_DASH[0], EDGE_DASH[1]) } else { Dash::None };
                self.pen.set_line(edge.ink.tone(tone, background), f64::from(edge.width), edge.round, dash);
                self.context.stroke_with_path(path);
            }
        }
        Ok(())
    }

    fn draw_text(&mut self, text: &Text) -> Result<(), CanvasError> {
        self.flush()?;
        let Text { text, at, face, tone, anchor, halo, strike } = text;
        self.pen.set_text_style(*face, *anchor);
        let (x, y) = (f64::from(at.x), f64::from(at.y));
        if let Some(background) = halo {
            self.pen.set_line(*background, f64::from(HALO_WIDTH), true, Dash::None);
            self.context.stroke_text(text, x, y)?;
        }
        self.pen.set_solid_fill(*tone);
        self.pen.fill_text(text, x, y);
        if *strike {
            let width = f64::from(FontTable.width(text, *face));
            let left = match anchor {
                Anchor::Start => x,
                Anchor::Middle => x - width / 2.0,
                Anchor::End => x - width,
            };
            self.context.fill_rect(
                left,
                y - f64::from(face.size) * 0.32,
                width,
                (f64::from(face.size) / 14.0).max(1.0),
            );
        }
        Ok(())
    }

    /// Pattern of a hatch: a tile drawn in device pixels, then rotated and scaled to the picture's coordinates.
    fn hatch_pattern(&self, hatch: Hatch, tone: Tone) -> Result<CanvasPattern, CanvasError> {
        let document = self.canvas.owner_document().ok_or(CanvasError::NoContext)?;
        let tile: HtmlCanvasElement =
            document.create_element("canvas")?.dyn_into().map_err(|_| CanvasError::NoContext)?;
        let scale = (TILE_OVERSAMPLING * self.pixel_ratio).ceil();
        let side = (f64::from(hatch.pitch()) * scale).round();
        tile.set_width(side as u32);
        tile.set_height(side as u32);
        let context = tile.get_context("2d")?.ok_or(CanvasError::NoContext)?;
        let context = context.dyn_into::<CanvasRenderingContext2d>().map_err(|_| CanvasError::NoContext)?;
        context.scale(scale, scale)?;
        let path = Path2d::new_with_path_string(&path_data(&hatch.tile()))?;
        match hatch {
            Hatch::Dots => {
                context.set_fill_style_str(self.pen.colours().get(tone));
                context.fill_with_path_2d(&path);
            }
            Hatch::Diagonal | Hatch::Cross => {
                context.set_stroke_style_str(self.pen.colours().get(tone));
                context.set_line_width(f64::from(hatch.weight()));
                context.stroke_with_path(&path);
            }
        }
        let pattern = self.context.create_pattern_with_html_canvas_element(&tile, "repeat")?;
        let pattern = pattern.ok_or(CanvasError::NoContext)?;
        let matrix = DomMatrix::new()?;
        if hatch.is_turned() {
            matrix.rotate_self(45.0);
        }
        matrix.scale_self(1.0 / scale);
        // The binding is older than the standard, which takes a DOMMatrix.
        pattern.set_transform(matrix.unchecked_ref());
        Ok(pattern)
    }
}

fn device_pixels(length: f32, ratio: f64) -> u32 {
    // A canvas of no size cannot be painted on; browsers stop at 16,384 or 32,767.
    (f64::from(length) * ratio).round().clamp(1.0, 16_384.0) as u32
}
