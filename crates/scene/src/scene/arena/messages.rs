//! The messages of the arena: a token for each one in flight, or a stack where more than six are on one link.

use super::flight_path::FlightPath;
use super::layout::{ArenaGeometry, MAX_DETAILED_PROCESSES};
use super::partition::PartitionLine;
use crate::model::{Map, ProcessId};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::glyph::{GlyphKind, PROGRESS_AT_LOSS};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, LabelPlacer};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::delivery;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::{SceneInput, Selection, family_of, verdict_of};
use crate::scene::symbols::batch::MarkBatch;
use crate::scene::symbols::token::{ArrowFamily, colored_token};
use crate::scene::words::forged;
use crate::scene::words::generic::message_name;
use crate::scene::words::sentence;
use crate::sim::{DeliveryStatus, InFlight};
use crate::trace::MessageRow;

/// Above this many processes, messages are dots without a trail.
const MAX_PROCESSES_FOR_TRAILS: u16 = 40;
/// Greatest number of messages on one directed link that are drawn singly; more become a stack.
pub const MAX_UNSTACKED: u32 = 6;
/// Fraction of its path at which a message stops on a cut link that no partition line crosses: just before the cut's
/// mark.
const PROGRESS_AT_CUT: f32 = 0.38;

/// A message to be drawn.
struct FlyingMessage<'a> {
    serial: u32,
    row: &'a MessageRow,
    progress: f32,
    /// The message is lost, and is shown where that happened.
    is_lost: bool,
}

impl FlyingMessage<'_> {
    fn is_stopped_by_cut(&self) -> bool {
        self.is_lost && self.row.fate == DeliveryStatus::Cut
    }
}

/// Many messages on one directed link.
#[derive(Default)]
struct Stack {
    count: u32,
    /// Position of the stack, as a fraction of the path.
    progress: f32,
    /// Message that has come farthest: its progress and its serial.
    foremost: (f32, u32),
    is_selected: bool,
}

/// Messages that are in flight at one moment, and their positions.
pub(super) struct Traffic<'a> {
    pub input: &'a SceneInput<'a>,
    pub geometry: &'a ArenaGeometry,
    flying: Vec<FlyingMessage<'a>>,
    stacks: Map<(ProcessId, ProcessId), Stack>,
    palette: Palette<'a>,
}

impl<'a> Traffic<'a> {
    /// `obstacles`: the areas of the processes' details. No token is put on them, nor on a process.
    pub fn new(
        input: &'a SceneInput<'a>,
        geometry: &'a ArenaGeometry,
        seam: Option<&PartitionLine>,
        obstacles: &[Rect],
    ) -> Traffic<'a> {
        let discs_have_names = geometry.detailed || geometry.centres.len() <= usize::from(MAX_DETAILED_PROCESSES);
        let discs = geometry.centres.iter().filter(|_| discs_have_names);
        let discs = discs.map(|at| Rect::centred(*at, 1.5 * geometry.disc, 1.5 * geometry.disc));
        let obstacles: Vec<Rect> = obstacles.iter().copied().chain(discs).collect();
        let mut flying = flying_messages(input);
        for message in &mut flying {
            let (from, to) = (message.row.id.from, message.row.id.to);
            message.progress = if message.is_stopped_by_cut() {
                let seam = seam.filter(|seam| seam.separates(from, to));
                seam.and_then(|seam| seam.stop_progress(&flight_path(geometry, from, to), geometry.scale))
                    .unwrap_or(PROGRESS_AT_CUT)
            } else {
                uncovered_progress(
                    &flight_path(geometry, from, to),
                    message.progress,
                    token_radius(geometry),
                    &obstacles,
                )
            };
        }
        let mut stacks: Map<(ProcessId, ProcessId), Stack> = Map::new();
        // Through a lens, only the messages just sent are known to be in flight.
        if flying.len() > MAX_UNSTACKED as usize && input.viewpoint().is_none() {
            for FlyingMessage { serial, row, progress, .. } in flying.iter().filter(|flying| !flying.is_lost) {
                let stack = stacks.get_or_insert_with((row.id.from, row.id.to), Stack::default);
                stack.count += 1;
                if *progress > stack.foremost.0 || stack.count == 1 {
                    stack.foremost = (*progress, *serial);
                }
                stack.is_selected |= input.selection == Selection::Message(*serial);
            }
            stacks.retain(|_, stack| stack.count > MAX_UNSTACKED);
            for ((from, to), stack) in stacks.iter_mut() {
                stack.progress = uncovered_progress(
                    &flight_path(geometry, *from, *to),
                    0.5,
                    1.7 * token_radius(geometry),
                    &obstacles,
                );
            }
        }
        Traffic { input, geometry, flying, stacks, palette: Palette::of_run(input.recording) }
    }

    /// Messages that are not part of a stack.
    fn unstacked(&self) -> impl Iterator<Item = &FlyingMessage<'a>> {
        let is_stacked = move |row: &MessageRow| self.stacks.contains_key(&(row.id.from, row.id.to));
        self.flying.iter().filter(move |flying| flying.is_lost || !is_stacked(flying.row))
    }

    /// The shape and the color of a message.
    fn look(&self, row: &MessageRow) -> (ArrowFamily, Tone) {
        (family_of(self.input.recording.algorithm().kinds(), row), self.palette.tone(row))
    }

    /// Draws the trails of the messages in flight.
    pub fn draw_trails(&self, list: &mut DisplayList) {
        let (input, geometry) = (self.input, self.geometry);
        for FlyingMessage { row, progress, is_lost, .. } in self.unstacked() {
            let flight_path = flight_path(geometry, row.id.from, row.id.to);
            draw_trail(list, input, geometry, &flight_path, (*progress, self.look(row), *is_lost));
        }
        for (&(from, to), stack) in self.stacks.iter() {
            let Some(row) = input.recording.message(stack.foremost.1) else { continue };
            draw_trail(
                list,
                input,
                geometry,
                &flight_path(geometry, from, to),
                (stack.progress, self.look(row), false),
            );
        }
    }

    /// Draws the messages. Labels avoid the areas that are `taken`.
    pub fn draw_messages(&self, list: &mut DisplayList, taken: &[Rect]) {
        let (input, geometry) = (self.input, self.geometry);
        let mut batch = MarkBatch::default();
        let mut labels = MessageLabels::new(input, geometry, taken, pt(list.width, list.height));
        for flying in self.unstacked() {
            draw_message(list, input, geometry, flying, self.look(flying.row), &mut batch, &mut labels);
        }
        batch.draw(list);
        for (&(from, to), stack) in self.stacks.iter() {
            draw_stack(list, input, geometry, (from, to), stack, &self.palette, &mut labels);
        }
        labels.draw(list);
    }

    /// The area of each token, with the ends of its path.
    pub fn token_areas(&self) -> impl Iterator<Item = (Rect, (Point, Point))> {
        let size = 2.6 * token_radius(self.geometry);
        self.flying.iter().map(move |flying| {
            let flight_path = flight_path(self.geometry, flying.row.id.from, flying.row.id.to);
            (Rect::centred(flight_path.at(flying.progress), size, size), (flight_path.from, flight_path.to))
        })
    }
}

/// Share of its path at which a token with this progress is drawn. Stretches under text are skipped, as long as enough
/// of the path is free.
fn uncovered_progress(flight_path: &FlightPath, progress: f32, radius: f32, obstacles: &[Rect]) -> f32 {
    const SAMPLES: u16 = 60;
    let fraction = |sample: u16| f32::from(sample) / f32::from(SAMPLES);
    let is_free =
        |sample: &u16| obstacles.iter().all(|area| area.distance(flight_path.at(fraction(*sample))) > radius + 1.0);
    if obstacles.is_empty() || (0..=SAMPLES).all(|sample| is_free(&sample)) {
        return progress;
    }
    let free_samples: Vec<u16> = (0..=SAMPLES).filter(is_free).collect();
    if free_samples.len() < 2 {
        let clearance = |sample: &u16| {
            obstacles.iter().map(|area| area.distance(flight_path.at(fraction(*sample)))).fold(f32::MAX, f32::min)
        };
        return fraction((0..=SAMPLES).max_by(|a, b| clearance(a).total_cmp(&clearance(b))).unwrap_or(0));
    }
    let free_position = progress * (free_samples.len() - 1) as f32;
    let (before, after) = (
        free_samples[free_position as usize],
        free_samples[(free_position.ceil() as usize).min(free_samples.len() - 1)],
    );
    // The token jumps from one free stretch to the next.
    if after > before + 1 { fraction(before) } else { fraction(before) + free_position.fract() / f32::from(SAMPLES) }
}

fn flying_messages<'a>(input: &SceneInput<'a>) -> Vec<FlyingMessage<'a>> {
    let mut flying = Vec::new();
    for serial in input.messages_between(input.event, input.event) {
        let Some(row) = input.recording.message(serial) else { continue };
        // Through a lens, a message of unknown fate is shown only in the step that sends it.
        if input.is_end_unknown(row) && row.sent != input.event {
            continue;
        }
        let is_over = input.has_ended(row) && (input.moment - row.ended as f32) > 0.0;
        if row.sent as f32 > input.moment || is_over {
            continue;
        }
        let is_lost = input.has_ended(row);
        let is_loss_shown = matches!(
            row.fate,
            DeliveryStatus::Lost
                | DeliveryStatus::Cut
                | DeliveryStatus::Dropped
                | DeliveryStatus::ReceiverDown
                | DeliveryStatus::Omitted
                | DeliveryStatus::Corrupted
        );
        if !is_lost || is_loss_shown {
            flying.push(FlyingMessage { serial, row, progress: progress(input, serial, row), is_lost });
        }
    }
    flying
}

/// Progress of a message in events, as in the diagram, so that both tokens move in step.
fn progress(input: &SceneInput<'_>, serial: u32, row: &MessageRow) -> f32 {
    let (sent, end) = (row.sent as f32, input.last_step(serial, row));
    let is_lost = input.has_ended(row);
    if input.is_end_unknown(row) {
        return 0.2;
    }
    if is_lost { PROGRESS_AT_LOSS } else { ((input.moment - sent) / (end - sent)).clamp(0.06, 0.96) }
}

/// The radius of a token.
fn token_radius(geometry: &ArenaGeometry) -> f32 {
    (if geometry.detailed { 8.0 } else { 4.0 }) * geometry.scale
}

/// The path of a message from disc to disc. Opposite directions bend to opposite sides, so that tokens never meet.
fn flight_path(geometry: &ArenaGeometry, from: ProcessId, to: ProcessId) -> FlightPath {
    let straight = geometry.link_path(from, to);
    let length = straight.from.distance(straight.to);
    let inset = geometry.disc + (if geometry.detailed { 13.0 } else { 3.0 }) * geometry.scale;
    let bend = (0.045 * length).max(1.4 * token_radius(geometry)).min(0.3 * length);
    straight.aside(bend).within(geometry.height).inset(inset.min(0.42 * length))
}

fn draw_message(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    flying: &FlyingMessage<'_>,
    (family, color): (ArrowFamily, Tone),
    batch: &mut MarkBatch,
    labels: &mut MessageLabels<'_>,
) {
    let &FlyingMessage { serial, row, progress, is_lost } = flying;
    let s = geometry.scale;
    let flight_path = flight_path(geometry, row.id.from, row.id.to);
    let at = flight_path.at(progress);
    let selected = input.selection == Selection::Message(serial);
    let hovered = input.hover == Some(HitTarget::Message(serial)) || input.is_copy_of_selected(serial, row);
    if flying.is_stopped_by_cut() {
        // As in the diagram, a bar across its path.
        let half_bar = flight_path.direction(progress).unit().perp() * (6.0 * s);
        list.line(at - half_bar, at + half_bar, Stroke::new(color, 2.5 * s));
        labels.reserve_square(at, 12.0 * s);
        return;
    }
    if is_lost {
        list.glyph(Glyph::new(GlyphKind::Lost, at, Tone::Hue(Hue::Red)).size(14.0 * s));
        labels.reserve_square(at, 14.0 * s);
        return;
    }
    let radius = token_radius(geometry);
    if selected || hovered {
        draw_halo(list, at, radius + 5.0 * s, selected);
    }
    match input.process_count() > MAX_PROCESSES_FOR_TRAILS {
        true => batch.token(1.0, at, 0.8 * radius, family, color),
        false => colored_token(
            list,
            at,
            flight_path.direction(progress),
            (family, color),
            verdict_of(row.sign),
            radius / 6.0,
        ),
    }
    let may_be_marked = input.viewpoint().is_none() && (row.forged || input.world.has_obstacles());
    let delay_icon = || delivery::delayed(input, serial, row).map(|_| (GlyphKind::IconDelay, Hue::Amber));
    let status_icon = may_be_marked.then(|| input.world.message(row.id)).flatten().and_then(|message| match message {
        InFlight { held: true, .. } => Some((GlyphKind::Pause, Hue::Amber)),
        InFlight { waits: true, .. } => Some((GlyphKind::Tray, Hue::Amber)),
        InFlight { forged: true, .. } => Some((GlyphKind::Bolt, Hue::Red)),
        _ => None,
    });
    if let Some((kind, family)) = status_icon.or_else(delay_icon) {
        let above = at - pt(0.0, radius + 8.0 * s);
        list.glyph(Glyph::new(kind, above, Tone::Hue(family)).size(10.0 * s));
        labels.reserve_square(above, 10.0 * s);
    }
    if geometry.detailed {
        let name = message_name(&**input.recording.algorithm(), row.kind);
        match forged::is_shown(input, serial, row).then(|| forged::lie(input, serial)).flatten() {
            Some(lie) => labels.add_label((lie.was, lie.is), at, radius, 0),
            None => labels.add_label((String::new(), name.to_owned()), at, radius, if selected { 1 } else { 2 }),
        }
    }
    let sentence = if geometry.detailed { sentence::message(input, serial) } else { String::new() };
    list.hit(HitShape::Circle(at, radius), HitTarget::Message(serial), sentence);
}

/// Draws the circle behind a token that is selected or hovered.
fn draw_halo(list: &mut DisplayList, at: Point, radius: f32, selected: bool) {
    let tone = if selected { Tone::Selection } else { Tone::Raised };
    let edge = Stroke::new(Tone::Ink0, if selected { 1.5 } else { 1.0 });
    list.circle(at, radius, Some(Fill::Solid(tone)), Some(edge));
}

/// Draws the path of a message: solid up to the token, dotted from there on.
fn draw_trail(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    flight_path: &FlightPath,
    (progress, (family, color), is_lost): (f32, (ArrowFamily, Tone), bool),
) {
    if input.process_count() > MAX_PROCESSES_FOR_TRAILS {
        return;
    }
    let width = if family == ArrowFamily::Control { 1.25 } else { 2.0 };
    let stroke = Stroke::new(color, if geometry.detailed { width } else { 1.0 });
    list.polyline(flight_path.line(0.0, progress), stroke);
    if !is_lost {
        list.polyline(flight_path.line(progress, 1.0), stroke.dash(Dash::Flight));
    }
}

/// Draws a stack: three overlapping tokens, labelled with the number of messages.
fn draw_stack(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    (from, to): (ProcessId, ProcessId),
    stack: &Stack,
    palette: &Palette<'_>,
    labels: &mut MessageLabels<'_>,
) {
    let Some(row) = input.recording.message(stack.foremost.1) else { return };
    let s = geometry.scale;
    let flight_path = flight_path(geometry, from, to);
    let family = family_of(input.recording.algorithm().kinds(), row);
    let (at, size) =
        (flight_path.at(stack.progress), token_radius(geometry) * if geometry.detailed { 1.0 } else { 1.3 });
    let id = HitTarget::Stack(from.0, to.0);
    if stack.is_selected || input.hover == Some(id) {
        draw_halo(list, at, size + 8.0 * s, stack.is_selected);
    }
    let along = flight_path.direction(stack.progress).unit();
    for offset in [-1.0, 0.0, 1.0] {
        // The front one last, over those behind it.
        let at = at + along * (offset * 0.62 * size);
        list.circle(at, size * 1.12, Some(Fill::Solid(Tone::Canvas)), None);
        colored_token(list, at, along, (family, palette.tone(row)), verdict_of(row.sign), size / 6.0);
    }
    labels.add_label((String::new(), format!("×{}", stack.count)), at, size * 1.7, 0);
    let sentence = if geometry.detailed { sentence::stack(input, from, to) } else { String::new() };
    list.hit(HitShape::Circle(at, size * 1.6), id, sentence);
}

/// The names of messages, written last: each under its token, over it or beside it, where nothing else is.
struct MessageLabels<'a> {
    input: &'a SceneInput<'a>,
    placer: LabelPlacer,
    scale: f32,
    /// Width and height of the picture, px.
    picture_size: Point,
    /// Labels to place: the old text, struck through; the text; candidate areas; and the priority. A label with
    /// priority 0 is never left out.
    pending: Vec<(String, String, Vec<Rect>, u8)>,
}

impl<'a> MessageLabels<'a> {
    fn new(
        input: &'a SceneInput<'a>,
        geometry: &ArenaGeometry,
        taken: &[Rect],
        picture_size: Point,
    ) -> MessageLabels<'a> {
        let mut placer = LabelPlacer::new(1.0);
        if geometry.detailed {
            for centre in &geometry.centres {
                placer.block(Rect::centred(*centre, 2.2 * geometry.disc, 2.2 * geometry.disc));
            }
            for area in taken {
                placer.block(*area);
            }
        }
        MessageLabels { input, placer, scale: geometry.scale, picture_size, pending: Vec::new() }
    }

    fn reserve_square(&mut self, at: Point, size: f32) {
        self.placer.block(Rect::centred(at, size, size));
    }

    fn font(&self, priority: u8) -> Font {
        let font = if priority == 0 { Font::MARK.weight(FontWeight::Strong) } else { Font::MARK.mono() };
        font.scaled(self.scale)
    }

    /// Queues a label for below, above or beside a token. `old_text` is the text before a forgery, if any.
    fn add_label(&mut self, (old_text, text): (String, String), at: Point, radius: f32, priority: u8) {
        let font = self.font(priority);
        let (w, h) = (
            self.input.measure.width(&text, font) + self.input.old_text_width(&old_text, font, self.scale),
            font.size * 1.1,
        );
        let (offset_y, offset_x) = (radius + 3.0 * self.scale + h / 2.0, radius + 4.0 * self.scale + w / 2.0);
        let shifts = [pt(0.0, offset_y), pt(0.0, -offset_y), pt(offset_x, 0.0), pt(-offset_x, 0.0)];
        self.placer.block(Rect::centred(at, 2.0 * radius, 2.0 * radius));
        let Point { x, y } = self.picture_size;
        let is_inside = |area: &Rect| area.x >= 0.0 && area.y >= 0.0 && area.right() <= x && area.bottom() <= y;
        let candidates = shifts.into_iter().map(|shift| Rect::centred(at + shift, w, h)).filter(is_inside).collect();
        self.pending.push((old_text, text, candidates, priority));
    }

    /// Draws the labels, priority 0 first.
    fn draw(mut self, list: &mut DisplayList) {
        for priority in 0..=2 {
            let font = self.font(priority);
            for (old_text, text, candidates, _) in self.pending.iter().filter(|label| label.3 == priority) {
                let found = self.placer.place_clear(candidates);
                // A label with priority 0 is drawn even if it covers something.
                let Some(index) = found.or((priority == 0 && !candidates.is_empty()).then_some(0)) else { continue };
                let tone = if priority == 0 { Tone::Ink0 } else { Tone::Ink1 };
                let at = pt(candidates[index].centre().x, candidates[index].centre().y + font.baseline_offset());
                if old_text.is_empty() {
                    list.text(Text::new(text.as_str(), at, font, tone).middle().halo(Tone::Canvas));
                    continue;
                }
                let (start, end) = (pt(candidates[index].x, at.y), pt(candidates[index].right(), at.y));
                list.text(Text::new(old_text.as_str(), start, font, Tone::Ink1).halo(Tone::Canvas).strike());
                let new_text = Text::new(text.as_str(), end, font, Tone::TextHue(Hue::Red));
                list.text(new_text.end().halo(Tone::Canvas));
            }
        }
    }
}
