//! Draws the paths of the latest messages, so that a picture at rest still shows what has just happened.
//!
//! A path fades as later kinds of message follow it. A lie is a zigzag, and routine messages leave nothing.

use orrery_core::internal::compact_sort;

use super::Network;
use super::flight_path::FlightPath;
use super::flights::{Flight, Stage};
use super::links::draw_arrowhead;
use crate::scene::draw::display_list::{DisplayList, Fill, Glyph, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::sim::DeliveryStatus;
use crate::trace::MessageRow;

/// The opacity of a path after this many other kinds of message.
const OPACITIES: [f32; 4] = [0.75, 0.48, 0.3, 0.18];
/// Paths are looked for among this many of the newest messages.
const MAX_MESSAGES_READ: u32 = 200;
const MAX_TRACES: usize = 9;
/// Up to this many processes, each direction of a link has its own path.
const MAX_WITH_TWO_WAYS: usize = 3;
/// A crowd keeps about one round of messages, up to this many.
const MAX_TRACES_IN_CROWD: usize = 16;
const MAX_LABELS: usize = 4;
/// Two processes have room for this many paths in each direction.
const MAX_BETWEEN_TWO: usize = 3;
/// Paths fade away if this many events take less than two seconds, because they would only flicker.
const BUSY_EVENTS: u32 = 40;

pub struct Trace {
    serial: u32,
    row: MessageRow,
    way: FlightPath,
    age: usize,
}

impl Network<'_> {
    /// The messages that have ended and are no longer on screen, from the newest back.
    fn ended_messages(&self, flights: &[Flight]) -> Vec<(u32, MessageRow)> {
        let (input, sent) = (self.input, self.input.world.serials());
        let is_on_screen = |serial: u32| {
            let is_shown = |it: &Flight| it.is_current || !matches!(it.stage, Stage::Arrived(_));
            flights.iter().any(|flight| flight.serial == serial && is_shown(flight))
        };
        let is_worth = |(serial, row): &(u32, MessageRow)| {
            row.ended <= input.event
                && row.id.from != row.id.to
                && !is_on_screen(*serial)
                && input.viewpoint().is_none_or(|viewpoint| viewpoint.knows(row) && is_delivered(row))
                && !(self.layout.is_crowd && self.palette.is_reply(row))
        };
        let recent = sent.saturating_sub(MAX_MESSAGES_READ)..sent;
        let rows = recent.filter_map(|serial| Some((serial, *input.recording.message(serial)?)));
        let mut ended: Vec<(u32, MessageRow)> = rows.filter(is_worth).collect();
        compact_sort(&mut ended, |(_, row)| std::cmp::Reverse(row.ended));
        ended
    }

    fn traces(&self, flights: &[Flight]) -> Vec<Trace> {
        let layout = &self.layout;
        let count = usize::from(self.input.process_count());
        let most = if layout.is_crowd { (count / 2).min(MAX_TRACES_IN_CROWD) } else { MAX_TRACES };
        let per_link = if count == 2 { MAX_BETWEEN_TWO } else { 1 };

        // Among many processes, the two directions of a link share one path.
        let has_two_ways = count <= MAX_WITH_TWO_WAYS;
        let link_of = |row: &MessageRow| match (row.id.from, row.id.to) {
            (from, to) if has_two_ways || from < to => (from, to),
            (from, to) => (to, from),
        };
        let (mut traces, mut kinds, mut links) = (Vec::new(), Vec::new(), Vec::new());
        for (serial, row) in self.ended_messages(flights).into_iter().take(2 * most) {
            // A routine message leaves no path, but it does replace the older ones.
            let newer = links.iter().filter(|link| **link == link_of(&row)).count();
            links.push(link_of(&row));
            if !kinds.contains(&row.kind) {
                kinds.push(row.kind);
            }
            let age = kinds.iter().position(|kind| *kind == row.kind).unwrap_or(0).max(newer);
            let is_routine =
                self.palette.is_heartbeat(&row) || is_delivered(&row) && self.outline.is_routine(row.ended);
            if traces.len() == most || age >= OPACITIES.len() {
                break;
            }
            if newer < per_link && !is_routine && (has_two_ways || !self.has_belief_between(row.id.from, row.id.to)) {
                let link = layout.link(row.id.from, row.id.to);
                let is_along_ring = layout.ring.as_ref().is_some_and(|it| it.arc(row.id.from, row.id.to).is_some());
                let bend = (0.05 * link.from.distance(link.to)).min(16.0) + 34.0 * newer as f32;
                let way = link.aside(if has_two_ways && !is_along_ring { bend } else { 0.0 });
                traces.push(Trace { serial, row, way: way.inset(layout.outer_radius() + 1.0), age });
            }
        }
        traces
    }

    /// How visible the paths are, from 0 to 1.
    fn calmness(&self) -> f32 {
        let Some(clock) = self.options.clock else { return 0.6 };
        let earlier = self.input.event.checked_sub(BUSY_EVENTS).and_then(|event| self.input.recording.row(event));
        let seconds = earlier.map(|row| clock.now.since(row.at) as f32 / clock.micros_per_second.max(1) as f32);
        let limit = if self.layout.is_crowd { 0.3 } else { 1.0 };
        seconds.map_or(1.0, |seconds| (2.0 * seconds / limit - 1.0).clamp(0.0, 1.0))
    }

    /// Draws the paths, and returns them for their labels.
    pub(super) fn draw_traces(&mut self, list: &mut DisplayList, flights: &[Flight]) -> Vec<Trace> {
        let (calmness, scale) = (self.calmness(), self.layout.scale());
        if calmness == 0.0 || !self.is_whole {
            return Vec::new();
        }
        let traces = self.traces(flights);
        for Trace { row, way, age, .. } in traces.iter().rev() {
            let is_lie = row.forged && self.input.viewpoint().is_none();
            let stroke = Stroke::new(Tone::Hue(self.hue(row)), 2.0 * scale).round();
            let end = match row.fate {
                _ if is_delivered(row) => 1.0,
                DeliveryStatus::ReceiverDown => 0.92,
                _ => 0.42,
            };
            list.faded(OPACITIES[*age] * calmness, |list| {
                list.polyline(if is_lie { zigzag_along(way, end) } else { way.line(0.0, end) }, stroke);
                if is_delivered(row) {
                    draw_arrowhead(list, (way, 1.0), stroke.tone, 10.0 * scale);
                } else {
                    list.glyph(Glyph::new(GlyphKind::Lost, way.at(end), Tone::Hue(Hue::Red)).size(16.0 * scale));
                }
            });
            if is_lie {
                self.explain(Symbol::Zigzag("a lie"));
            }
        }
        if calmness < 1.0 { Vec::new() } else { traces }
    }

    /// Names the newest paths in the middle, where there is room.
    pub(super) fn label_traces(&mut self, list: &mut DisplayList, traces: &[Trace]) {
        let (mut texts, is_pair) = (Vec::<String>::new(), self.input.process_count() == 2);
        for trace in traces
            .iter()
            .filter(|trace| trace.age < 2 + usize::from(is_pair) && is_delivered(&trace.row) && !self.layout.is_crowd)
        {
            let Some(text) = self.short_text(trace.serial, &trace.row) else { continue };
            if texts.len() == MAX_LABELS + 2 * usize::from(is_pair)
                || texts.iter().filter(|known| **known == text).count() == 2
            {
                continue;
            }
            let label = TextBlock::line([Span::new(&text, self.sizes.heading(), Tone::TextHue(self.hue(&trace.row)))]);
            let area_at = |share: f32| Rect::centred(trace.way.at(share), label.width() + 6.0, label.height());
            let is_free = |area: &Rect| self.labels.is_free(area, 0.0) && area.distance(trace.way.to) > 12.0;
            if let Some(area) = [0.5, 0.34, 0.66].map(area_at).into_iter().find(is_free) {
                list.faded(0.9, |list| list.rect(area, 5.0, Some(Fill::Solid(Tone::Canvas)), None));
                label.draw_centered(list, area.centre());
                self.labels.block(area.inflate(2.0));
                texts.push(text);
            }
        }
    }
}

fn is_delivered(row: &MessageRow) -> bool {
    matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored)
}

/// A zigzag along a way, which is straight again at its end.
fn zigzag_along(way: &FlightPath, end: f32) -> Vec<Point> {
    let steps = ((end * way.from.distance(way.to) / 7.0) as u16).max(4);
    let corner = |step: u16| {
        let share = end * f32::from(step) / f32::from(steps);
        let side = if step == 0 || step + 2 >= steps { 0.0 } else { 8.0 * f32::from(step % 2) - 4.0 };
        way.at(share) + way.direction(share).unit().perp() * side
    };
    (0..=steps).map(corner).collect()
}
