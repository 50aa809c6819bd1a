//! Draws the paths of delivered messages, so that a picture at rest still shows why the latest step happened.
//!
//! The messages that led to that step stay, paler the further back they are, and so does a lie, as a zigzag. Any other
//! path fades within a second, and routine messages leave nothing.

use super::Network;
use super::flight_path::FlightPath;
use super::links::draw_arrowhead;
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Point, Rect};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::sim::{DeliveryStatus, EventKind};
use crate::trace::MessageRow;

/// The opacity of a path that is this many messages before the latest step. Any earlier one is like the last.
const OPACITIES: [f32; 4] = [0.8, 0.55, 0.4, 0.28];
/// How long the path of any other message takes to fade, in seconds. In a crowd, that is about one round.
const FADE_SECONDS: f32 = 1.0;
const FADE_SECONDS_IN_CROWD: f32 = 2.0;
/// Paths are looked for among this many of the newest events.
const MAX_EVENTS_READ: u32 = 120;
/// The most hops that are followed back, which is more on a ring or between two processes.
const MAX_HOPS: usize = 3;
const MAX_HOPS_IN_CHAIN: usize = 8;
const MAX_TRACES: usize = 16;
/// Up to this many processes, each direction of a link has its own path.
const MAX_WITH_TWO_WAYS: usize = 3;
/// Two processes have room for this many paths in each direction.
const MAX_BETWEEN_TWO: usize = 3;
/// Paths fade away if this many events take less than a second, because they would only flicker.
const BUSY_EVENTS: u32 = 40;

pub struct Trace {
    serial: u32,
    row: MessageRow,
    way: FlightPath,
    opacity: f32,
    is_labeled: bool,
}

impl Network<'_> {
    /// The message that an event has delivered, with its serial.
    fn delivered_at(&self, event: u32) -> Option<(u32, MessageRow)> {
        let recording = self.input.recording;
        let serial = recording.row(event).filter(|row| row.kind == EventKind::Deliver)?.message;
        let is_known = |row: &&MessageRow| self.input.viewpoint().is_none_or(|viewpoint| viewpoint.knows(row));
        Some((serial, *recording.message(serial).filter(|row| is_delivered(row)).filter(is_known)?))
    }

    fn is_routine(&self, row: &MessageRow) -> bool {
        self.palette.is_heartbeat(row) || self.outline.is_routine(row.ended)
    }

    /// The messages that led to the latest step that isn't routine, each with its number of hops before that step.
    fn causes(&self) -> Vec<(u32, MessageRow, usize)> {
        let (input, mut causes) = (self.input, Vec::new());
        let recent = || (input.event.saturating_sub(MAX_EVENTS_READ) + 1..=input.event).rev();
        let latest = recent()
            .find(|event| *event == input.event && self.options.is_held(input) || !self.outline.is_routine(*event));
        let is_chain = self.layout.ring.is_some() || input.process_count() == 2;
        let mut next = latest.and_then(|event| self.delivered_at(event));
        for hops in 0..if is_chain { MAX_HOPS_IN_CHAIN } else { MAX_HOPS } {
            let Some((serial, row)) = next.filter(|(_, row)| !self.palette.is_heartbeat(row)) else { break };
            causes.push((serial, row, hops));
            next = self.delivered_at(row.sent).filter(|_| row.sent < row.ended);
        }

        // The other replies of a quorum count as much as the last one.
        if let Some(&(_, last, _)) = causes.first().filter(|(_, last, _)| self.palette.is_reply(last)) {
            let asked = causes.get(1).map_or(last.ended, |(_, request, _)| request.sent);
            let earlier = recent().filter(|event| (asked..last.ended).contains(event));
            let replies = earlier.filter_map(|event| self.delivered_at(event));
            let is_alike = |(_, row): &(u32, MessageRow)| {
                (row.kind, row.id.to) == (last.kind, last.id.to) && !self.palette.is_heartbeat(row)
            };
            causes.extend(replies.filter(is_alike).map(|(serial, row)| (serial, row, 1)));
        }
        causes
    }

    /// How visible the path of a message is that didn't lead to the latest step.
    fn fading_opacity(&self, row: &MessageRow) -> f32 {
        if row.forged && self.input.viewpoint().is_none() {
            return OPACITIES[0];
        }
        let is_hidden = self.is_routine(row) || self.layout.is_crowd && self.palette.is_reply(row);
        let (Some(clock), Some(end), false) = (self.options.clock, self.input.recording.row(row.ended), is_hidden)
        else {
            return 0.0;
        };
        let seconds = clock.now.since(end.at) as f32 / clock.micros_per_second.max(1) as f32;
        let share = match self.options.motion {
            _ if self.layout.is_crowd => seconds / FADE_SECONDS_IN_CROWD,
            Some(motion) => (seconds + motion.held_seconds_since(row.ended)) / FADE_SECONDS,
            None => 1.0,
        };
        OPACITIES[usize::from(!self.layout.is_crowd)] * (1.0 - share)
    }

    fn traces(&self) -> Vec<Trace> {
        let (input, layout) = (self.input, &self.layout);
        let count = usize::from(input.process_count());
        let causes = if layout.is_crowd { Vec::new() } else { self.causes() };
        let labeled_hops = if count == 2 { 4 } else { 2 };
        let staying =
            causes.iter().map(|(serial, row, hops)| (*serial, *row, OPACITIES[(*hops).min(3)], *hops < labeled_hops));
        let recent = (input.event.saturating_sub(MAX_EVENTS_READ) + 1..=input.event).rev();
        let others =
            recent.filter_map(|event| self.delivered_at(event)).filter(|it| causes.iter().all(|cause| cause.0 != it.0));
        let fading = others.map(|(serial, row)| (serial, row, self.fading_opacity(&row), row.forged));

        // Among many processes, the two directions of a link share one path.
        let has_two_ways = count <= MAX_WITH_TWO_WAYS;
        let link_of = |row: &MessageRow| match (row.id.from, row.id.to) {
            (from, to) if has_two_ways || from < to => (from, to),
            (from, to) => (to, from),
        };
        let mut traces: Vec<Trace> = Vec::new();
        for (serial, row, opacity, is_labeled) in staying.chain(fading).filter(|(_, _, opacity, _)| *opacity > 0.0) {
            // The arrow of a paused step's own message covers its link.
            let is_on_link = |current: &MessageRow| {
                [current.id.from, current.id.to].iter().all(|end| [row.id.from, row.id.to].contains(end))
            };
            let has_arrow = self.options.clock.is_none() && input.newest_message().is_some_and(is_on_link);
            let newer = traces.iter().filter(|trace| link_of(&trace.row) == link_of(&row)).count();
            let has_room = newer < if count == 2 { MAX_BETWEEN_TWO } else { 1 }
                && (has_two_ways || !self.has_belief_between(row.id.from, row.id.to));
            if has_room && !has_arrow && row.id.from != row.id.to && traces.len() < MAX_TRACES {
                let link = layout.link(row.id.from, row.id.to);
                let is_along_ring = layout.ring.as_ref().is_some_and(|it| it.arc(row.id.from, row.id.to).is_some());
                let bend = (0.05 * link.from.distance(link.to)).min(14.0) + 26.0 * newer as f32;
                let way = link.aside(if has_two_ways && !is_along_ring { bend } else { 0.0 });
                traces.push(Trace { serial, row, way: way.inset(layout.outer_radius() + 1.0), opacity, is_labeled });
            }
        }
        traces
    }

    /// How visible the paths are, from 0 to 1.
    fn calmness(&self) -> f32 {
        let Some(clock) = self.options.clock.filter(|_| !self.options.is_held(self.input)) else { return 1.0 };
        let earlier = self.input.event.checked_sub(BUSY_EVENTS).and_then(|event| self.input.recording.row(event));
        let seconds = earlier.map(|row| clock.now.since(row.at) as f32 / clock.micros_per_second.max(1) as f32);
        let limit = if self.layout.is_crowd { 0.3 } else { 1.0 };
        seconds.map_or(1.0, |seconds| (2.0 * seconds / limit - 1.0).clamp(0.0, 1.0))
    }

    /// Draws the paths, and returns those that may get labels.
    pub(super) fn draw_traces(&mut self, list: &mut DisplayList) -> Vec<Trace> {
        let (calmness, scale) = (self.calmness(), self.layout.scale());
        if calmness == 0.0 || !self.is_whole {
            return Vec::new();
        }
        let mut traces = self.traces();
        for Trace { row, way, opacity, .. } in traces.iter().rev() {
            let is_lie = row.forged && self.input.viewpoint().is_none();
            let stroke = Stroke::new(Tone::Hue(self.hue(row)), 2.0 * scale).round();
            list.faded(opacity * calmness, |list| {
                list.polyline(if is_lie { zigzag_along(way) } else { way.line(0.0, 1.0) }, stroke);
                draw_arrowhead(list, (way, 1.0), stroke.tone, 10.0 * scale);
            });
            if self.options.clock.is_none() {
                let line = way.line(0.0, 1.0);
                line.windows(2).for_each(|piece| self.labels.avoid(piece[0], piece[1]));
                self.labels.avoid_strongly(&line);
            }
            if is_lie {
                self.explain(Symbol::Zigzag("a lie"));
            } else if self.options.clock.is_none() {
                self.explain(Symbol::Line(Stroke::new(Tone::Ink2, 2.0), "earlier hops"));
            }
        }

        // At a paused step, the labels belong to that step's own messages.
        traces.retain(|trace| {
            trace.is_labeled && calmness == 1.0 && self.options.clock.is_some() && !self.layout.is_crowd
        });
        traces
    }

    /// Names paths in the middle, where there is room. One label is enough for several that say the same.
    pub(super) fn label_traces(&mut self, list: &mut DisplayList, traces: &[Trace]) {
        let mut texts: Vec<String> = Vec::new();
        for trace in traces {
            let Some(text) = self.short_text(trace.serial, &trace.row).filter(|text| !texts.contains(text)) else {
                continue;
            };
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
fn zigzag_along(way: &FlightPath) -> Vec<Point> {
    let steps = ((way.from.distance(way.to) / 7.0) as u16).max(4);
    let corner = |step: u16| {
        let share = f32::from(step) / f32::from(steps);
        let side = if step == 0 || step + 2 >= steps { 0.0 } else { 8.0 * f32::from(step % 2) - 4.0 };
        way.at(share) + way.direction(share).unit().perp() * side
    };
    (0..=steps).map(corner).collect()
}
