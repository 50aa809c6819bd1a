//! Draws the messages: capsules and dots with their trails, the ripple of an arrival, and the cross of a loss.

use super::Network;
use super::capsule_text::joined;
use super::flights::{Flight, Stage};
use super::labels::Beside;
use super::links::{draw_arrow, draw_trail};
use crate::faults::Fault;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::run_view::legend::{Symbol, draw_capsule};
use crate::scene::run_view::network::flight_path::FlightPath;
use crate::scene::run_view::rich_text::{Span, TextBlock, text_width};
use crate::scene::run_view::timeline::message_text::key_fields;
use crate::scene::words::generic::message_name;
use crate::scene::words::sentence;
use crate::sim::Shape;
use crate::trace::MessageRow;

/// A flight that takes less than this many seconds can't be followed, so its link glows instead.
const MIN_FLIGHT_SECONDS: f32 = 0.1;
/// A link glows more with each such flight, up to this many.
const MAX_GLOW_LAYERS: usize = 3;
/// Where a capsule of the current step looks for room: ahead and to the right, in multiples of its height.
const SHIFTS: [(f32, f32); 11] = [
    (0.0, 0.0),
    (1.0, 0.0),
    (0.0, 1.0),
    (1.0, 1.0),
    (-1.0, 0.0),
    (0.0, -1.0),
    (1.5, 1.5),
    (0.0, 2.0),
    (0.0, 3.0),
    (2.0, 1.0),
    (2.5, 2.0),
];

/// If none of those is free, the capsule of a message that was just lost backs up along its link.
const LOST_SHIFTS: [(f32, f32); 2] = [(-2.0, 0.0), (-3.5, 0.0)];
/// An older capsule stays on its link, and makes way by moving ahead.
const OLDER_SHIFTS: [(f32, f32); 4] = [(0.0, 0.0), (1.0, 0.0), (2.5, 0.0), (4.0, 0.0)];
/// If a step sends more messages than this, they are labeled no more than the older ones.
const MAX_LABELED_PER_STEP: usize = 6;
/// A live run labels at most this many messages. If more are in flight, it labels only one of those with the same text.
const MAX_LIVE_CAPSULES: usize = 4;

/// A message that has been given its place.
struct Placed {
    flight: Flight,
    way: FlightPath,
    area: Rect,
    /// The text of its capsule, or `None` if it's only a dot.
    text: Option<String>,
    /// How far it has moved to find room, in the units of [`SHIFTS`].
    shift: (f32, f32),
}

impl Network<'_> {
    pub(super) fn color(&self, row: &MessageRow) -> Hue {
        if row.forged && self.input.viewpoint().is_none() { Hue::Red } else { self.color_of_kind(row) }
    }

    /// Where colors already stand for values or authors, every kind of message is slate.
    pub(super) fn color_of_kind(&self, row: &MessageRow) -> Hue {
        if self.outline.samples.parts.has_colors { Hue::Slate } else { self.palette.color(row) }
    }

    pub(super) fn is_too_fast(&self) -> bool {
        let typical = self.input.recording.plan().network.delay.typical_micros() as f32;
        self.options.clock.is_some_and(|clock| typical < MIN_FLIGHT_SECONDS * clock.micros_per_second as f32)
    }

    /// Whether the user or the current step singles a message out.
    fn is_singled_out(&self, flight: &Flight) -> bool {
        flight.is_current || self.is_pointed_at(HitTarget::Message(flight.serial))
    }

    /// Whether the current step has sent a message. A live run has no current step, and the start is everybody's.
    pub(super) fn is_just_sent(&self, row: &MessageRow) -> bool {
        self.options.clock.is_none() && self.input.event > 0 && row.sent == self.input.event
    }

    /// Whether a message is labeled even if others of its kind are only dots.
    pub(super) fn needs_label(&self, flight: &Flight) -> bool {
        let sent = self.input.recording.row(flight.row.sent).map_or(0, |row| usize::from(row.sent));
        self.is_singled_out(flight) || self.is_just_sent(&flight.row) && sent <= MAX_LABELED_PER_STEP
    }

    /// Whether the current step has sent a message whose way to its receiver is highlighted.
    fn is_followed(&self, flight: &Flight) -> bool {
        let row = &flight.row;
        let is_on_its_way = flight.stage == Stage::Moving && !flight.is_held && row.id.from != row.id.to;
        let is_cut_off = self.input.viewpoint().is_none() && self.input.world.is_cut(row.id.from, row.id.to);
        self.is_stepped() && is_on_its_way && !is_cut_off && self.is_just_sent(row) && self.needs_label(flight)
    }

    /// Whether a message is pale because the current step has nothing to do with it.
    fn recedes(&self, flight: &Flight) -> bool {
        self.is_stepped() && flight.row.sent < self.input.event && !self.is_singled_out(flight)
    }

    /// Whether a key step is about a message that has been on its way for a while.
    fn is_awaited(&self, flight: &Flight) -> bool {
        let row = &flight.row;
        let is_on_its_way = flight.stage == Stage::Moving && !self.input.world.is_cut(row.id.from, row.id.to);
        self.hides_other_messages() && row.sent < self.input.event && is_on_its_way
    }

    fn is_named_on_arrow(&self, row: &MessageRow, text: &str) -> bool {
        row.sent == self.input.event && self.named_on_arrows.iter().any(|named| named == text)
    }

    fn capsule_height(&self) -> f32 {
        1.7 * self.sizes.heading().size
    }

    /// The way of a message whose mark has this size: to the right of its link, and clear of both discs.
    fn way(&self, row: &MessageRow, size: Point) -> FlightPath {
        let layout = &self.layout;
        let has_hub = layout.hubs.iter().any(|hub| [row.id.from, row.id.to].contains(hub));
        let outer = layout.outer_radius().max(if has_hub { layout.named_radius() } else { 0.0 });
        if row.id.from == row.id.to {
            let at = layout.place(row.id.from);
            let beside =
                at + pt(if at.x > layout.area.centre().x { -1.0 } else { 1.0 } * (outer + 0.5 * size.x + 2.0), 0.0);
            return FlightPath { from: beside, to: beside, lift: 0.0 };
        }
        let link = layout.link(row.id.from, row.id.to);
        let along = (link.to - link.from).unit();
        let way = link.inset(outer + 0.5 * (along.x.abs() * (size.x - size.y) + size.y) + 2.0);
        // At a paused step, even a wide capsule must not cover its link or the arrow on it. Where links cross,
        // however, it would end up on the next one.
        let has_room = match &self.shape {
            Some(Shape::Ring(ring)) => ring.one_way || self.is_just_sent(row),
            shape => shape.is_some(),
        };
        let stays_clear = self.options.clock.is_none() && has_room && size.x > size.y;
        let aside = match () {
            () if stays_clear => 0.5 * (along.y.abs() * (size.x - size.y) + size.y) + 6.0 * layout.scale(),
            () if layout.is_crowd => 0.0,
            () => (7.0 * layout.scale()).max(0.5 * size.y),
        };
        let right = along.perp() * aside;
        FlightPath { from: way.from + right, to: way.to + right, ..way }
    }

    /// The way of a message of the current step. It runs beside the link if an arrow on that may point the other way.
    fn current_way(&self, row: &MessageRow) -> FlightPath {
        let is_answer =
            self.input.newest_message().is_some_and(|it| (it.id.from, it.id.to) == (row.id.to, row.id.from));
        if is_answer || matches!(self.shape, Some(Shape::Tree(_))) {
            return self.way(row, pt(1.0, 1.0) * self.capsule_height());
        }
        self.layout.link(row.id.from, row.id.to).inset(self.layout.outer_radius())
    }

    /// Draws what lies under the discs: the trails, the ripples, and the highlight of the current message.
    pub(super) fn draw_trails(&mut self, list: &mut DisplayList, flights: &[Flight]) {
        let (layout, scale, is_too_fast) = (&self.layout, self.layout.scale(), self.is_too_fast());
        let mut glowing = Vec::new();
        for flight in flights {
            let row = &flight.row;
            let color = self.color(row);
            let tone = Tone::Hue(color);
            let link = || layout.link(row.id.from, row.id.to).inset(layout.outer_radius());
            if is_too_fast {
                let ends = (row.id.from, row.id.to);
                if glowing.iter().filter(|known| **known == ends).count() < MAX_GLOW_LAYERS {
                    glowing.push(ends);
                    let glow = Stroke::new(tone, 5.0 * scale);
                    list.faded(0.12, |list| list.polyline(link().line(0.0, 1.0), glow));
                }
                continue;
            }
            let is_followed = self.is_followed(flight);
            if is_followed || flight.is_current && row.id.from != row.id.to {
                let way = self.current_way(row);
                let line = way.line(0.0, 1.0);
                line.windows(2).for_each(|piece| self.labels.avoid(piece[0], piece[1]));
                if self.shape.is_some() && is_arrow(flight) {
                    self.labels.avoid_strongly(&line);
                }
                let band = Stroke::new(Tone::Selection, 10.0 * scale).round();
                list.faded(if is_arrow(flight) || is_followed { 1.0 } else { 0.6 }, |list| {
                    list.polyline(line.clone(), band)
                });
                if is_arrow(flight) {
                    let target = HitTarget::Message(flight.serial);
                    let sentence = sentence::message(self.input, flight.serial);
                    // Only its middle selects the message, so that the link under it can still be clicked.
                    list.hit(HitShape::Rect(Rect::centred(way.at(0.5), 28.0, 28.0)), target, sentence);
                    let stroke = Stroke::new(tone, if self.is_pointed_at(target) { 4.0 } else { 2.0 });
                    draw_arrow(list, line, stroke, (&way, 14.0 * self.sizes.scale));
                } else if is_followed {
                    let stroke = Stroke::new(tone, 1.5).dash(Dash::Gaps);
                    draw_arrow(list, line, stroke, (&way, 12.0 * self.sizes.scale));
                    let along = way.direction(1.0).unit() * self.sizes.scale;
                    let (head, side) = (way.to - along * 8.0, along.perp() * 20.0);
                    self.labels.avoid_strongly(&[head - side, head + side]);
                }
            }
            if let Stage::Arrived(age) = flight.stage
                && age < 1.0
                && !self.palette.is_heartbeat(row)
                && !self.options.is_held(self.input)
            {
                let (radius, stroke) = (layout.outer_radius() + 18.0 * scale * age, Stroke::new(tone, 3.0 * scale));
                let ripple = |list: &mut DisplayList| list.circle(layout.place(row.id.to), radius, None, Some(stroke));
                list.faded(0.55 * (1.0 - age), ripple);
            }
        }
    }

    fn is_stepped(&self) -> bool {
        self.options.clock.is_none() && !self.layout.is_crowd
    }

    /// The places that a capsule tries in the picture at rest, best first.
    fn shifts(&self, flight: &Flight) -> Vec<(f32, f32)> {
        if flight.is_current {
            return [&SHIFTS[..], &LOST_SHIFTS].concat();
        }
        if flight.row.sent == self.input.event && self.options.clock.is_none() || self.is_awaited(flight) {
            return SHIFTS.to_vec();
        }
        // A message must not seem to have crossed a partition or passed its receiver. A process's own view can't tell
        // which links are cut.
        let is_cut = self.input.world.is_cut(flight.row.id.from, flight.row.id.to);
        if flight.is_held || self.input.viewpoint().is_some() || is_cut {
            return vec![SHIFTS[0]];
        }
        let way = self.way(&flight.row, pt(1.0, 1.0) * self.capsule_height());
        let left = (1.0 - flight.progress) * way.from.distance(way.to) / self.capsule_height();
        // In a tree, the arrow of the current message may have taken its place beside the link.
        let aside = matches!(self.shape, Some(Shape::Tree(_))).then_some((0.0, 0.8));
        OLDER_SHIFTS.into_iter().filter(|(ahead, _)| *ahead <= left.max(0.0)).chain(aside).collect()
    }

    fn place_at_rest(&self, flights: &[Flight]) -> Vec<Placed> {
        self.place_with_shifts(flights, |flight: &Flight| {
            let stands_still = self.is_stepped() || self.options.is_held(self.input) && !self.layout.is_crowd;
            let shifts = if stands_still { self.shifts(flight) } else { vec![SHIFTS[0]] };
            shifts.into_iter()
        })
    }

    /// The room that the messages take in the picture at rest, with the name of the received one. The dots among a crowd don't count.
    pub(super) fn resting_capsules(&self) -> Vec<Rect> {
        let (flights, height) = (self.flights_at(0.0, 0.0), self.capsule_height());
        let name = flights.iter().find(|flight| is_arrow(flight) && self.is_stepped()).map(|flight| {
            let way = self.current_way(&flight.row);
            Rect::centred(way.at(0.5) + way.direction(0.5).unit().perp() * (1.7 * height), 3.5 * height, height)
        });
        let placed = self.place_at_rest(&flights);
        let with_arrow = |it: &Placed| {
            let ahead = it.way.direction(it.flight.progress).unit() * (8.0 * self.layout.scale());
            it.area.moved(ahead).inflate(14.0 * self.layout.scale())
        };
        placed.iter().filter(|it| it.text.is_some() || !self.layout.is_crowd).map(with_arrow).chain(name).collect()
    }

    /// Capsules look for room in the picture at rest. During a step they glide there and back, so that they don't jump.
    fn place_messages(&self, flights: &[Flight]) -> Vec<Placed> {
        let share = (1.0 - self.input.moment.fract()) * (1.0 - self.options.scroll_lag);
        if share >= 1.0 || !self.is_stepped() {
            return self.place_at_rest(flights);
        }
        let resting = self.place_at_rest(&self.flights_at(0.0, 0.0));
        self.place_with_shifts(flights, |flight: &Flight| {
            let at_rest = resting.iter().find(|placed| placed.flight.serial == flight.serial);
            let (ahead, aside) = at_rest.map_or(SHIFTS[0], |placed| placed.shift);
            std::iter::once((share * ahead, share * aside))
        })
    }

    /// Gives each capsule the first of its shifts that is free. If none is, it becomes a dot at the first one.
    fn place_with_shifts<S>(&self, flights: &[Flight], shifts: impl Fn(&Flight) -> S) -> Vec<Placed>
    where
        S: Iterator<Item = (f32, f32)>,
    {
        let (font, scale, is_too_fast) = (self.sizes.heading(), self.layout.scale(), self.is_too_fast());
        let mut placed = Vec::<Placed>::new();
        let is_drawn = |it: &&Flight| it.stage == Stage::Moving && !is_too_fast || it.is_current && !is_arrow(it);
        let count = flights.iter().filter(is_drawn).count();
        let rank = |flight: &Flight| match () {
            () if self.is_singled_out(flight) => 0,
            () if self.is_just_sent(&flight.row) => 1,
            () if self.options.clock.is_some() && self.goes_nowhere(&flight.row) => 3,
            () if self.options.is_held(self.input) && flight.row.sent == self.input.event => 1,
            () => 2,
        };
        for flight in (0..4).flat_map(|turn| flights.iter().filter(is_drawn).filter(move |it| rank(it) == turn)) {
            let text = self.capsule_text(flight, count).filter(|text| !self.is_named_on_arrow(&flight.row, text));
            let dot = pt(10.0, 10.0) * scale;
            let size =
                text.as_ref().map_or(dot, |text| pt(text_width(text, font) + 1.1 * font.size, self.capsule_height()));
            let way = self.way(&flight.row, size);
            let along = way.direction(flight.progress).unit();
            let area_at = |(ahead, aside): (f32, f32)| {
                let area = Rect::centred(
                    way.at(flight.progress) + (along * ahead + along.perp() * aside) * size.y,
                    size.x,
                    size.y,
                );
                Rect { x: area.x.min(self.layout.area.right() - area.w).max(self.layout.area.x), ..area }
            };
            // If two capsules would overlap, the second one becomes a dot. A moving one may cover a plain caption.
            let is_free = |area: &Rect| {
                let (inner, overlap) = (area.inflate(-2.0), 0.3 * self.layout.radius);
                let is_moving = self.options.clock.is_some() && !self.options.is_held(self.input);
                let has_room = if is_moving && !self.cast.needs_room() {
                    self.labels.has_room(&inner, overlap)
                } else {
                    self.labels.is_free(&inner, overlap)
                };
                has_room && !placed.iter().any(|other| other.text.is_some() && other.area.intersects(&inner))
            };
            // On a dark line, it would seem to travel along that one. It doesn't stray far from its link to avoid that.
            let is_clear = |shift: &(f32, f32)| shift.1 <= 1.0 && !self.labels.is_on_strong_line(area_at(*shift));
            let mut tried = shifts(flight).filter(is_clear).chain(shifts(flight));
            // It keeps the way of a capsule even as a dot, so that it doesn't jump when it gets its label.
            let text = text.filter(|text| !self.is_one_too_many(flight, text, &placed, count));
            let free = text.as_ref().and_then(|_| tried.find(|shift| is_free(&area_at(*shift))));
            let shift = free.or_else(|| shifts(flight).next()).unwrap_or_default();
            placed.push(Placed { flight: *flight, way, area: area_at(shift), text: free.and(text), shift });
        }
        placed
    }

    /// Whether a message goes back to its sender, or to a process that is down.
    fn goes_nowhere(&self, row: &MessageRow) -> bool {
        let is_down = self.input.world.host(row.id.to).is_some_and(|host| host.state.is_none());
        row.id.from == row.id.to || is_down && self.input.viewpoint().is_none()
    }

    /// Whether a live run has enough capsules without this one. One copy stands for a whole broadcast.
    fn is_one_too_many(&self, flight: &Flight, text: &str, placed: &[Placed], count: usize) -> bool {
        let mut capsules = placed.iter().filter(|other| other.text.is_some());
        let is_twin = |other: &Placed| {
            other.text.as_deref() == Some(text)
                && (count > MAX_LIVE_CAPSULES || other.flight.row.sent == flight.row.sent)
        };
        self.options.clock.is_some()
            && !self.is_singled_out(flight)
            && (capsules.clone().count() >= MAX_LIVE_CAPSULES || capsules.any(is_twin))
    }

    /// The place and the age of a lost message's cross. It keeps clear of a crashed receiver's badge and caption.
    fn cross_of(&self, flight: &Flight) -> Option<(Point, f32)> {
        let Stage::Lost(age) = flight.stage else { return None };
        let way = self.way(&flight.row, Point::default());
        let length = way.from.distance(way.to).max(1.0) / self.layout.scale();
        let places = [26.0, 60.0, 100.0].map(|gap| way.at(flight.progress.min((1.0 - gap / length).max(0.5))));
        let free = places.into_iter().find(|at| self.labels.is_free(&Rect::centred(*at, 16.0, 16.0), 0.0));
        Some((free.unwrap_or(places[0]), age))
    }

    /// At a key step, the labels make way for the cross of a loss. This takes the lost messages out of `flights`.
    pub(super) fn draw_crosses_first(&mut self, list: &mut DisplayList, flights: &mut Vec<Flight>) {
        for flight in flights.extract_if(.., |flight| matches!(flight.stage, Stage::Lost(_))) {
            let Some((at, age)) = self.cross_of(&flight) else { continue };
            self.draw_cross(list, at, age);
            self.labels.block(Rect::centred(at, 0.0, 0.0).inflate(12.0 * self.layout.scale()));
        }
    }

    pub(super) fn draw_messages(&mut self, list: &mut DisplayList, flights: &[Flight]) {
        let (scale, is_too_fast) = (self.layout.scale(), self.is_too_fast());
        let trail_length = if self.layout.is_crowd { 30.0 } else { 14.0 };
        let (mut marks, mut named, mut labels) = (Vec::new(), Vec::new(), Vec::new());
        // The crosses get their places first, so that a passing capsule doesn't make them jump.
        let past = flights.iter().filter(|flight| !flight.is_current && !is_too_fast);
        let crosses: Vec<(Point, f32)> = past.filter_map(|flight| self.cross_of(flight)).collect();
        for Placed { flight, way, area, text, .. } in self.place_messages(flights) {
            let size = if text.is_some() { pt(area.w, area.h) } else { pt(10.0, 10.0) * scale };
            // At a key step, a dot gives way to any label.
            let mark = Rect::centred(area.centre(), size.x, size.y);
            if text.is_none() && self.hides_other_messages() && self.labels.is_taken(&mark.inflate(-2.0)) {
                continue;
            }
            if text.is_some() || self.is_stepped() {
                self.labels.block(mark);
            }
            if self.is_just_sent(&flight.row) || flight.is_current && flight.stage == Stage::Moving {
                let halo = mark.inflate(5.0 * scale);
                list.rect(halo, 0.5 * halo.h, Some(Fill::Solid(Tone::Selection)), None);
                self.explain(Symbol::ThisStep);
            }
            let along = way.direction(flight.progress).unit();
            let color = self.color(&flight.row);
            let width = if text.is_some() { 6.0 } else { 3.5 } * scale;
            if self.is_stepped() && way.from != way.to {
                // At rest, a tapering trail would seem to point backward.
                let from = area.centre() + pt(along.x.clamp(-0.5, 0.5) * (size.x - size.y), 0.0);
                let arrow = FlightPath { from, to: from + along * (0.5 * size.y + 20.0 * scale), lift: 0.0 };
                // An arrow that reaches into a disc would look like an arrival, and one in a label would spoil it.
                if !self.is_followed(&flight) && self.labels.is_free(&Rect::centred(arrow.to, 1.0, 1.0), 0.0) {
                    let line = vec![arrow.from, arrow.at(0.85)];
                    draw_arrow(list, line, Stroke::new(Tone::Hue(color), 1.25), (&arrow, 8.0 * scale));
                    self.labels.block(Rect::centred(arrow.at(0.8), 12.0 * scale, 12.0 * scale));
                }
            } else if (self.is_just_sent(&flight.row) && self.needs_label(&flight) || self.is_awaited(&flight))
                && way.from != way.to
            {
                // In a crowd or at a key step, only this line shows who sent the message to whom.
                let way = self.way(&flight.row, Point::default());
                let traveled = way.line(0.0, flight.progress);
                list.polyline(traveled, Stroke::new(Tone::Hue(color), 2.0));
                if flight.stage == Stage::Moving {
                    let stroke = Stroke::new(Tone::Hue(color), 1.0).dash(Dash::Gaps);
                    draw_arrow(list, way.line(flight.progress, 1.0), stroke, (&way, 10.0 * self.sizes.scale));
                }
            } else if !matches!(flight.stage, Stage::Arrived(_)) {
                let length = 0.5 * area.w + trail_length * width;
                draw_trail(list, (&way, flight.progress), (width, length), color);
            }
            marks.push((flight, area, text, along.perp()));
        }
        for (at, age) in crosses {
            self.draw_cross(list, at, age);
        }
        // Capsules and labels go on top of the crosses and the dots.
        for (flight, area, ..) in marks.iter().filter(|mark| mark.2.is_none()) {
            let dot = Rect::centred(area.centre(), 10.0 * scale, 10.0 * scale);
            self.draw_mark(list, flight, dot, None);
        }
        for (flight, area, text, _) in marks.iter().rev().filter(|mark| mark.2.is_some()) {
            self.draw_mark(list, flight, *area, text.as_deref());
        }
        for (flight, area, text, right) in marks.iter().filter(|mark| mark.2.is_some() || self.needs_label(&mark.0)) {
            let name = message_name(&**self.input.recording.algorithm(), flight.row.kind);
            let lacks_name = !text.as_ref().is_some_and(|text| text.starts_with(name));
            let is_first = !named.contains(&name);
            // Beside parts, a moving name would be one label too many. The legend has it.
            let has_legend_only = self.options.clock.is_some()
                && self.cast.needs_room()
                && !self.is_singled_out(flight)
                && !self.outline.samples.parts.has_colors;
            named.push(name);
            let label = self.message_label(
                flight,
                (lacks_name && (is_first || text.is_none()) && !has_legend_only).then_some(name),
                text.as_deref().unwrap_or_default(),
            );
            labels.extend(self.is_whole.then_some((label, *area, *right)));
        }
        if let Some(flight) = flights.iter().find(|flight| is_arrow(flight)) {
            // If it's passed on unchanged, a second label would look like a second token.
            let fields = |it: &Flight| key_fields(self.input.recording, self.outline, it.serial, self.input.event);
            let is_same = |it: &Flight| {
                (it.row.kind, it.row.sign) == (flight.row.kind, flight.row.sign) && fields(it) == fields(flight)
            };
            if !marks.iter().any(|(it, _, text, _)| text.is_some() && self.is_just_sent(&it.row) && is_same(it)) {
                self.label_arrow(list, flight);
            }
        }
        for (label, area, right) in &labels {
            let clearance = pt(0.5 * area.w + 6.0, 0.5 * area.h + 4.0);
            let beside = Beside { center: area.centre(), clearance, toward: *right, may_cross: true };
            self.labels.draw(list, label, beside);
        }
    }

    /// Names the message that has just arrived, in a box on its arrow, or else near it or in the legend.
    fn label_arrow(&mut self, list: &mut DisplayList, flight: &Flight) {
        let (algorithm, row) = (self.input.recording.algorithm(), &flight.row);
        let verdict = row.sign.map_or("", |sign| algorithm.verdict(row.kind, sign));
        let name = format!("{} {verdict}", message_name(&**algorithm, row.kind));
        let (label, way) = (self.message_label(flight, Some(name.trim_end()), verdict), self.current_way(row));
        // The name alone on its arrow is clearer than the whole label next to another message.
        let short = TextBlock::line([Span::new(name.trim_end(), self.sizes.heading(), Tone::TextHue(self.color(row)))]);
        for text in [&label, &short] {
            if let Some(area) = self.labels.place_on(&way, pt(text.width() + 12.0, text.height() + 6.0)) {
                let edge = Stroke::new(Tone::Hue(self.color(row)), 1.25);
                list.rect(area, 5.0, Some(Fill::Solid(Tone::Canvas)), Some(edge));
                text.draw_centered(list, area.centre());
                return self.labels.block(area.inflate(2.0));
            }
        }
        // A label may cross other links, but not this one.
        for step in 0..=32_u8 {
            self.labels.block(Rect::centred(way.at(f32::from(step) / 32.0), 8.0, 8.0));
        }
        for (share, gap) in [(0.5, 12.0), (0.75, 12.0), (0.25, 12.0), (0.5, 28.0), (0.5, 48.0)] {
            let (center, toward) = (way.at(share), way.direction(share).perp());
            let clearance = pt(gap, gap) * self.sizes.scale;
            if self.labels.draw(list, &label, Beside { center, clearance, toward, may_cross: true }) {
                return;
            }
        }
        self.explain(Symbol::Messages(self.color(row), vec![message_name(&**algorithm, row.kind).to_owned()]));
    }

    /// The text beside a message: its name if that is given, and if it's singled out, the key fields that its
    /// capsule lacks.
    fn message_label(&self, flight: &Flight, name: Option<&str>, on_capsule: &str) -> TextBlock {
        let sizes = self.sizes;
        let tone = Tone::TextHue(self.color(&flight.row));
        let name = TextBlock::line(name.map(|name| Span::new(name, sizes.heading(), tone)));
        if !self.is_singled_out(flight) || !self.is_whole {
            return name;
        }
        let mut spans = Vec::new();
        let parts = key_fields(self.input.recording, self.outline, flight.serial, self.input.event);
        for part in parts.iter().filter(|part| !on_capsule.ends_with(&joined(part))).take(2) {
            spans.extend((!spans.is_empty()).then(|| Span::new(" · ", sizes.small(), Tone::Ink1)));
            let tone = |is_value: bool| if is_value { Tone::Ink0 } else { Tone::Ink1 };
            spans.extend(part.iter().map(|(text, is_value)| Span::new(text, sizes.small(), tone(*is_value))));
        }
        name.above(TextBlock::wrapped(&spans, 14.0 * sizes.small().size))
    }

    /// Draws a capsule with this text, or else a dot. A reply is hollow.
    fn draw_mark(&self, list: &mut DisplayList, flight: &Flight, area: Rect, text: Option<&str>) {
        let (row, at, target) = (&flight.row, area.centre(), HitTarget::Message(flight.serial));
        let hue = self.color(row);
        let is_hollow = self.palette.is_reply(row);
        let font = self.sizes.heading();
        if self.is_pointed_at(target) {
            list.faded(0.2, |list| {
                list.rect(area.inflate(8.0), 0.5 * area.h + 8.0, Some(Fill::Solid(Tone::Focus)), None)
            });
        }
        let solid = match text {
            Some(_) => Tone::TextHue(hue),
            // Among dots that are processes, only the trail has the message's color.
            None if self.layout.is_crowd => Tone::Ink0,
            None => Tone::Hue(hue),
        };
        let recedes = self.recedes(flight);
        // A message that a process has just received from itself has no arrow, but it must not seem to be in flight.
        let (fill, edge, tone) = match flight.stage {
            Stage::Arrived(_) => (Tone::Selection, Stroke::new(Tone::Canvas, 1.0), Tone::Ink0),
            _ if is_hollow => (Tone::Canvas, Stroke::new(Tone::Hue(hue), if recedes { 0.75 } else { 1.75 }), solid),
            _ if recedes && text.is_some() => (Tone::Tint(hue), Stroke::new(Tone::Canvas, 1.0), solid),
            _ => (solid, Stroke::new(Tone::Canvas, 1.0), Tone::Canvas),
        };
        match flight.stage {
            Stage::Arrived(_) => list.rect(area, 0.15 * area.h, Some(Fill::Solid(fill)), Some(edge)),
            _ => draw_capsule(list, area, self.palette.shape(row), Fill::Solid(fill), edge),
        }
        if let Some(text) = text {
            list.text(Text::new(text, at + pt(0.0, font.baseline_offset()), font, tone).middle());
        }
        let corner = pt(area.right() + 2.0, area.y - 2.0);
        let will_be_lost = match &self.options.preview {
            Some(Fault::Crash { process }) => row.id.to == *process,
            Some(Fault::Drop { message }) => row.id == *message,
            _ => false,
        };
        if matches!(flight.stage, Stage::Lost(_)) || will_be_lost && flight.stage == Stage::Moving {
            // The cross is larger than the other symbols, so it needs more distance from the text.
            let clearance = if text.is_some() { pt(4.0, -4.0) * self.layout.scale() } else { Point::default() };
            self.draw_cross(list, corner + clearance, 0.0);
        } else if flight.is_held {
            list.circle(corner, 8.0 * self.sizes.scale, Some(Fill::Solid(Tone::Canvas)), None);
            list.glyph(Glyph::new(GlyphKind::Pause, corner, solid).size(14.0 * self.sizes.scale));
        } else if self.palette.is_rejection(row) && text.is_some() {
            list.glyph(Glyph::new(GlyphKind::Minus, corner, solid).size(16.0 * self.sizes.scale));
        }
        let sentence = match flight.stage {
            // The usual sentence would reveal that the link is going to lose the message.
            Stage::Moving if self.input.has_ended(row) => sentence::message_in_flight(self.input, row),
            _ => sentence::message(self.input, flight.serial),
        };
        list.hit(if text.is_some() { HitShape::Rect(area) } else { HitShape::Circle(at, 10.0) }, target, sentence);
    }

    /// Draws the cross of a loss, which fades as `age` goes from 0 to 1.
    fn draw_cross(&self, list: &mut DisplayList, at: Point, age: f32) {
        let scale = self.layout.scale();
        list.faded(1.0 - age * age, |list| {
            list.circle(at, (10.0 + 8.0 * age) * scale, Some(Fill::Solid(Tone::Tint(Hue::Red))), None);
            list.glyph(Glyph::new(GlyphKind::Lost, at, Tone::Hue(Hue::Red)).size(18.0 * scale));
        });
    }
}

/// Whether a message has just arrived from another process, so that it's an arrow and no longer a capsule.
pub(super) fn is_arrow(flight: &Flight) -> bool {
    flight.is_current && matches!(flight.stage, Stage::Arrived(_)) && flight.row.id.from != flight.row.id.to
}
