//! Ring or tree of an algorithm, beside the table: the discs of the processes, and the messages between them.

use super::curve::Curve;
use super::{ring, tree};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, LabelPlacer};
use crate::scene::draw::theme::Tone;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::diagram::arrows::flight_progress;
use crate::scene::run_view::discs::draw_process;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::words::sentence;
use crate::sim::{PendingEvent, Shape};
use crate::trace::MessageRow;

/// Greatest number of messages in the causal chain that is drawn.
const MAX_CHAIN_LENGTH: usize = 12;

/// The disc of a process; on a ring a process may have several.
#[derive(Clone, Copy, Debug)]
pub struct ProcessDisc {
    pub process: ProcessId,
    pub at: Point,
    pub radius: f32,
}

/// What is needed to draw a ring or tree in its area.
pub struct ShapeArea<'a> {
    pub input: &'a SceneInput<'a>,
    pub geometry: &'a Geometry,
    palette: Palette<'a>,
    pub area: Rect,
    /// How much larger than on a laptop everything is.
    pub scale: f32,
    /// Radius of the discs of processes with a lane, and of the others.
    pub radii: (f32, f32),
    pub labels: LabelPlacer,
}

/// Draws the shape.
pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, geometry: &Geometry, area: Rect, shape: &Shape) {
    let is_presenting = geometry.sizes.is_projector();
    let mut shape_area = ShapeArea {
        input,
        geometry,
        palette: Palette::of(input),
        area,
        scale: if is_presenting { 1.4 } else { 1.0 },
        radii: if is_presenting { (21.0, 19.0) } else { (15.0, 12.5) },
        labels: LabelPlacer::new(2.0),
    };
    match shape {
        Shape::Ring(ring) => ring::draw(list, &mut shape_area, ring),
        Shape::Tree(tree) => tree::draw(list, &mut shape_area, tree),
    }
}

impl<'a> ShapeArea<'a> {
    pub fn font(&self) -> Font {
        Font::new(if self.geometry.sizes.is_projector() { 22.0 } else { 13.0 })
    }

    /// Keeps labels off a disc, whose corners are free.
    pub fn block(&mut self, disc: &ProcessDisc) {
        let side = 1.75 * disc.radius;
        self.labels.block(Rect::centred(disc.at, side, side));
    }

    pub fn disc_radius(&self, process: ProcessId) -> f32 {
        if self.geometry.lane(process).is_some() { self.radii.0 } else { self.radii.1 }
    }

    /// Draws the discs of the processes, with their hit areas.
    pub fn draw_discs(&mut self, list: &mut DisplayList, discs: &[ProcessDisc], highlighted: Option<ProcessId>) {
        for disc in discs {
            draw_process(
                list,
                self.input,
                disc.process,
                (disc.at, disc.radius),
                highlighted == Some(disc.process),
                self.geometry.sizes,
            );
            let description = sentence::hit(self.input, HitTarget::Process(disc.process.0));
            list.hit(HitShape::Circle(disc.at, disc.radius), HitTarget::Process(disc.process.0), description);
        }
    }

    /// Writes a text centred on the first of the `candidates` that is free.
    pub fn draw_label(&mut self, list: &mut DisplayList, text: &str, is_strong: bool, candidates: &[Point]) {
        let font = if is_strong { self.font().scaled(1.1).weight(FontWeight::Strong) } else { self.font() };
        let width = self.input.measure.width(text, font);
        let is_inside = |area: &Rect| {
            area.x >= self.area.x - 6.0
                && area.right() <= self.area.right() + 6.0
                && area.y >= self.area.y - 6.0
                && area.bottom() <= self.area.bottom() + 8.0
        };
        let boxes = candidates.iter().map(|at| Rect::centred(*at, width + 2.0, font.size)).filter(is_inside);
        let boxes: Vec<Rect> = boxes.collect();
        let Some(found) = self.labels.place_clear(&boxes) else { return };
        let at = boxes[found].centre() + pt(0.0, font.baseline_offset());
        let tone = if is_strong { Tone::Ink0 } else { Tone::Ink1 };
        list.text(Text::new(text, at, font, tone).middle().halo(Tone::Panel));
    }

    /// Messages that led to the newest event, the newest last: back to a request or a timer.
    pub fn causal_chain(&self) -> Vec<(u32, &'a MessageRow)> {
        let recording = self.input.recording;
        let mut chain = Vec::new();
        let mut event = self.input.event;
        while let Some(row) = recording.row(event).filter(|_| chain.len() < MAX_CHAIN_LENGTH) {
            let Some(message) = recording.message(row.message).filter(|message| message.sent < event) else { break };
            chain.push((row.message, message));
            event = message.sent;
        }
        chain.reverse();
        chain
    }

    /// Draws the highlight under a curve.
    pub fn highlight(&self, list: &mut DisplayList, curve: &Curve) {
        curve.draw(list, Stroke::new(Tone::Selection, 9.0 * self.scale).round());
    }

    pub fn message_stroke(&self, row: &MessageRow) -> Stroke {
        Stroke::new(Tone::Hue(self.palette.hue(row)), 2.2 * self.scale.min(1.3))
    }

    /// Draws the messages in flight for which there is a curve. A short first field is written beside the token,
    /// towards `label_side`.
    pub fn draw_in_flight(
        &mut self,
        list: &mut DisplayList,
        curve: impl Fn(ProcessId, ProcessId) -> Option<Curve>,
        label_side: Option<Point>,
    ) {
        let algorithm = self.input.world.algorithm().clone();
        for pending in self.input.world.pending() {
            let PendingEvent::Message(message) = &pending.what else { continue };
            let Some(row) = self.input.recording.message(message.serial) else { continue };
            let Some(curve) = curve(message.id.from, message.id.to) else { continue };
            let fraction = flight_progress(self.input, (message.serial, row), self.input.moment.fract());
            let at = curve.at(fraction);
            curve.draw_arrowhead(list, (fraction + 0.06).min(1.0), self.message_stroke(row), 13.0 * self.scale);
            self.labels.block(Rect::centred(at, 14.0 * self.scale, 14.0 * self.scale));
            let description = sentence::hit(self.input, HitTarget::Message(message.serial));
            list.hit(HitShape::Circle(at, 10.0 * self.scale), HitTarget::Message(message.serial), description);
            let Some(label_side) = label_side else { continue };
            let text = algorithm.fields(&*message.payload).first().map(|(_, value)| value.to_string());
            if let Some(text) = text.filter(|text| text.chars().count() <= 3) {
                let side = (label_side - at).unit() * self.scale;
                self.draw_label(list, &text, true, &[20.0, 26.0, -22.0, 32.0, 40.0].map(|gap| at + side * gap));
            }
        }
    }
}
