//! Draws the paths of delivered messages, so that a picture at rest still shows why the latest step happened.
//!
//! The messages that led to that step stay, paler the further back they are, and so does a lie, as a zigzag. Any
//! other path fades within a second, and routine messages leave nothing. A key step has only the paths of its causes,
//! and dashed ones for what it sends. An ending adds those of the earlier key steps, gray and numbered.

use super::Network;
use super::flight_path::FlightPath;
use super::labels::{Beside, Labels};
use super::links::draw_arrow;
use crate::model::{MessageId, ProcessId};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, HitShape, HitTarget, Stroke};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::FontWeight;
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::scene::run_view::spotlight::{Lit, delivered_at};
use crate::scene::run_view::timeline::arrows::{Fate, known_fate};
use crate::scene::words::sentence;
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
const MAX_ARCHES: usize = 2;
const MAX_ARCHES_AT_KEY_STEP: usize = 3;
/// If a key step sends more messages than this, their ways would hide everything else.
const MAX_AHEAD: usize = 6;
/// An ending shows the messages of at most this many earlier steps.
const MAX_EARLIER_STEPS: usize = 3;
/// Up to this many processes, each direction of a link has its own path.
const MAX_WITH_TWO_WAYS: usize = 3;
/// Two processes have room for this many paths in each direction.
const MAX_BETWEEN_TWO: usize = 3;
/// Paths fade away if this many events take less than a second, because they would only flicker.
const BUSY_EVENTS: u32 = 40;

/// Why a path is drawn.
#[derive(Clone, Copy, PartialEq)]
enum Reason {
    Recent,
    /// It caused the key step.
    Cause,
    /// The key step has just sent it, or lost it.
    Effect,
    /// It caused the earlier key step with this number.
    EarlierStep(usize),
}

/// A message whose path may be drawn.
#[derive(Clone, Copy)]
struct Candidate {
    serial: u32,
    row: MessageRow,
    opacity: f32,
    is_labeled: bool,
    reason: Reason,
}

impl Candidate {
    fn goes(&self, from: ProcessId, to: ProcessId) -> bool {
        self.row.id.from == from && self.row.id.to == to
    }
}

pub(super) struct Trace {
    message: Candidate,
    way: FlightPath,
    /// Whether another path runs close beside it.
    has_neighbor: bool,
}

impl Trace {
    /// Makes labels avoid this path.
    pub(super) fn keep_clear(&self, labels: &mut Labels) {
        self.way.line(0.0, 1.0).windows(2).for_each(|piece| labels.avoid(piece[0], piece[1]));
    }
}

impl Network<'_> {
    /// The message that an event has delivered, with its serial.
    fn delivered_at(&self, event: u32) -> Option<(u32, MessageRow)> {
        delivered_at(self.input, event)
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

    /// The paths of a key step, the most important first.
    fn lit_candidates(&self, lit: &Lit) -> Vec<Candidate> {
        let input = self.input;
        let candidate = |serial: u32, reason: Reason| {
            let row = *input.recording.message(serial).filter(|row| row.id.from != row.id.to)?;
            Some(Candidate { serial, row, opacity: 1.0, is_labeled: true, reason })
        };
        let mut candidates: Vec<Candidate> = lit.causes.iter().filter_map(|it| candidate(*it, Reason::Cause)).collect();

        let sent = input.recording.sent_between(input.event, input.event).filter(|serial| lit.has_message(*serial));
        let is_on_its_way = |it: &Candidate| {
            known_fate(input, &it.row) == Fate::InFlight && !input.world.is_cut(it.row.id.from, it.row.id.to)
        };
        let ahead: Vec<Candidate> = sent.filter_map(|it| candidate(it, Reason::Effect)).filter(is_on_its_way).collect();
        if ahead.len() <= MAX_AHEAD {
            candidates.extend(ahead);
        }

        // The cross of a loss needs its way too, or it would seem to belong to the nearest process.
        let own = input.recording.row(input.event).map(|row| row.message).filter(|serial| lit.has_message(*serial));
        let is_lost = |it: &Candidate| matches!(known_fate(input, &it.row), Fate::Lost(_));
        candidates.extend(own.and_then(|serial| candidate(serial, Reason::Effect)).filter(is_lost));

        // An old message explains nothing in a blur of others.
        let ending = self.options.spotlight_at(input).and_then(|spotlight| spotlight.ending.as_ref());
        let steps = ending.filter(|_| !self.is_too_fast()).map_or(&[][..], |ending| &ending.earlier_steps);
        for (index, event) in steps.iter().enumerate().rev().take(MAX_EARLIER_STEPS) {
            let delivered = self.delivered_at(*event).filter(|(serial, _)| !lit.causes.contains(serial));
            candidates.extend(delivered.and_then(|(serial, _)| candidate(serial, Reason::EarlierStep(index + 1))));
        }
        candidates
    }

    /// The paths that might be drawn, the most important first.
    fn candidates(&self) -> Vec<Candidate> {
        let input = self.input;
        if let Some(lit) = self.lit.as_ref().filter(|_| !self.layout.is_crowd) {
            return self.lit_candidates(lit);
        }
        let mut candidates: Vec<Candidate> = Vec::new();
        let mut add = |(serial, row): (u32, MessageRow), opacity: f32, is_labeled: bool| {
            if opacity > 0.0 && row.id.from != row.id.to && candidates.iter().all(|known| known.serial != serial) {
                candidates.push(Candidate { serial, row, opacity, is_labeled, reason: Reason::Recent });
            }
        };

        if !self.layout.is_crowd {
            let labeled_hops = if input.process_count() == 2 { 4 } else { 2 };
            for (serial, row, hops) in self.causes() {
                add((serial, row), OPACITIES[hops.min(OPACITIES.len() - 1)], hops < labeled_hops);
            }
        }

        let recent = (input.event.saturating_sub(MAX_EVENTS_READ) + 1..=input.event).rev();
        for (serial, row) in recent.filter_map(|event| self.delivered_at(event)) {
            add((serial, row), self.fading_opacity(&row), row.forged);
        }
        candidates
    }

    /// The candidates whose links have room for them.
    fn chosen(&self) -> Vec<Candidate> {
        let count = usize::from(self.input.process_count());
        let has_two_ways = count <= MAX_WITH_TWO_WAYS;
        let mut chosen: Vec<Candidate> = Vec::new();
        let mut arch_count = 0;
        for candidate in self.candidates() {
            let MessageId { from, to, .. } = candidate.row.id;

            // The arrow of a paused step's own message covers its link.
            let is_on_link =
                |current: &MessageRow| [current.id.from, current.id.to].iter().all(|end| [from, to].contains(end));
            let has_arrow = self.options.clock.is_none() && self.input.newest_message().is_some_and(is_on_link);

            // Among many processes, the two directions of a link share one path, unless a key step needs the second.
            let is_lit = matches!(candidate.reason, Reason::Cause | Reason::Effect);
            let is_own = is_lit && (candidate.row.ended == self.input.event || candidate.reason == Reason::Effect);
            let shares_path = !has_two_ways && !is_lit;
            let newer = chosen.iter().filter(|it| it.goes(from, to) || shares_path && it.goes(to, from)).count();
            let room = if count == 2 { MAX_BETWEEN_TWO } else { 1 };
            let has_room = newer < room && (is_own || !self.has_belief_between(from, to));

            // In a playground, paths that arch over other processes soon become a tangle.
            let is_arch = self.options.clock.is_some()
                && self.layout.ring.is_none()
                && !self.layout.is_crowd
                && self.layout.link(from, to).lift != 0.0;
            let is_tangled = is_arch && arch_count >= if is_lit { MAX_ARCHES_AT_KEY_STEP } else { MAX_ARCHES };
            if has_room && !has_arrow && !is_tangled && chosen.len() < MAX_TRACES {
                arch_count += usize::from(is_arch);
                chosen.push(candidate);
            }
        }
        chosen
    }

    fn traces(&self) -> Vec<Trace> {
        let layout = &self.layout;
        let chosen = self.chosen();
        let trace = |(index, candidate): (usize, &Candidate)| {
            let MessageId { from, to, .. } = candidate.row.id;
            let link = layout.link(from, to);
            let has_two_ways = usize::from(self.input.process_count()) <= MAX_WITH_TWO_WAYS
                || chosen.iter().any(|it| it.goes(to, from));
            let is_along_ring = layout.ring.as_ref().is_some_and(|it| it.arc(from, to).is_some());
            let newer = chosen[..index].iter().filter(|it| it.goes(from, to)).count();
            let bend = (0.05 * link.from.distance(link.to)).min(14.0) + 26.0 * newer as f32;
            let bend = if has_two_ways && !is_along_ring { bend } else { 0.0 };
            let way = link.aside(if self.has_belief_between(from, to) { bend + 30.0 } else { bend });
            let has_neighbor = chosen.iter().any(|it| it.goes(to, from)) || self.has_belief_between(from, to);
            Trace { message: *candidate, way: way.inset(layout.outer_radius() + 1.0), has_neighbor }
        };
        chosen.iter().enumerate().map(trace).collect()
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
        for Trace { message: Candidate { serial, row, opacity, reason, .. }, way, .. } in traces.iter().rev() {
            let is_lie = row.forged && self.input.viewpoint().is_none();
            let tone = Tone::Hue(self.color(row));
            let (stroke, head) = match reason {
                Reason::Recent => (Stroke::new(tone, 2.0 * scale).round(), 10.0),
                Reason::Cause => (Stroke::new(tone, 2.5 * scale).round(), 13.0),
                Reason::Effect => (Stroke::new(tone, 1.75 * scale).dash(Dash::Of(6.0, 5.0)), 11.0),
                Reason::EarlierStep(_) => (Stroke::new(Tone::Ink2, 1.1 * scale).round(), 9.0),
            };
            let line = if is_lie { zigzag_along(way) } else { way.line(0.0, 1.0) };
            list.faded(opacity * calmness, |list| draw_arrow(list, line, stroke, (way, head * scale)));
            if *reason == Reason::Effect && row.sent == self.input.event {
                let sentence = sentence::message_in_flight(self.input, row);
                list.hit(HitShape::Rect(Rect::centred(way.at(0.5), 28.0, 28.0)), HitTarget::Message(*serial), sentence);
            }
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
            trace.message.is_labeled && calmness == 1.0 && self.options.clock.is_some() && !self.layout.is_crowd
        });
        traces
    }

    /// Names paths in the middle, where there is room. One label is enough for several that say the same, and that
    /// includes those that were `named_before`.
    pub(super) fn label_traces(&mut self, list: &mut DisplayList, (traces, named_before): (&[Trace], &[Trace])) {
        let words = |this: &Self, trace: &Trace| {
            let Candidate { serial, row, reason, .. } = trace.message;
            Some((this.short_text(serial, &row)?, reason == Reason::Effect))
        };
        let mut said: Vec<(String, bool)> = named_before.iter().filter_map(|trace| words(self, trace)).collect();
        for trace in traces {
            if let Reason::EarlierStep(number) = trace.message.reason {
                self.number_trace(list, trace, number);
                continue;
            }
            let Some(words) = words(self, trace) else { continue };
            if said.contains(&words) || self.name_trace(list, trace, &words.0) {
                self.named_on_arrows.extend(words.1.then(|| words.0.clone()));
                said.push(words);
            }
        }
    }

    /// A free place of this size on a path, at the first of these shares of its length that has one.
    fn place_on_trace(&self, trace: &Trace, size: Point, shares: [f32; 3]) -> Option<Rect> {
        let area_at = |share: f32| Rect::centred(trace.way.at(share), size.x, size.y);
        let is_free = |area: &Rect| self.labels.is_free(area, 0.0) && area.distance(trace.way.to) > 12.0;
        shares.map(area_at).into_iter().find(is_free)
    }

    /// Returns whether the label found room. At a key step, it goes beside its path if it would cover too much there.
    fn name_trace(&mut self, list: &mut DisplayList, trace: &Trace, text: &str) -> bool {
        let is_lit = trace.message.reason != Reason::Recent;
        let font = if is_lit { self.sizes.body().weight(FontWeight::Strong) } else { self.sizes.heading() };
        let label = TextBlock::line([Span::new(text, font, Tone::TextHue(self.color(&trace.message.row)))]);
        let (center, along) = (trace.way.at(0.5), trace.way.direction(0.5).unit());
        let beside = Beside { center, clearance: pt(7.0, 4.0), toward: along.perp(), may_cross: false };
        let is_short = trace.way.from.distance(trace.way.to) < 2.0 * label.width().min(label.height() / along.y.abs());
        let covers_neighbor = trace.has_neighbor && along.y.abs() > 0.25;
        if is_lit && (is_short || covers_neighbor) && self.labels.draw(list, &label, beside) {
            return true;
        }
        let Some(area) = self.place_on_trace(trace, pt(label.width() + 6.0, label.height()), [0.5, 0.34, 0.66]) else {
            return is_lit && self.labels.draw(list, &label, Beside { may_cross: true, ..beside });
        };
        list.faded(0.9, |list| list.rect(area, 5.0, Some(Fill::Solid(Tone::Canvas)), None));
        label.draw_centered(list, area.centre());
        self.labels.block(area.inflate(2.0));
        true
    }

    /// Gives a path the number that its step has on the track, and its name if there is room.
    fn number_trace(&mut self, list: &mut DisplayList, trace: &Trace, number: usize) {
        let radius = 0.85 * self.sizes.label().size;
        // Paths tend to cross in their middles.
        let Some(area) = self.place_on_trace(trace, pt(2.0, 2.0) * radius, [0.34, 0.66, 0.5]) else { return };
        list.circle(area.centre(), radius, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Ink2, 1.1)));
        self.explain(Symbol::Line(Stroke::new(Tone::Ink2, 1.25), "message of an earlier key step"));
        let label = TextBlock::line([Span::new(number.to_string(), self.sizes.heading(), Tone::Ink1)]);
        label.draw_centered(list, area.centre());
        self.labels.block(area.inflate(2.0));

        let Some(name) = self.short_text(trace.message.serial, &trace.message.row) else { return };
        let name = TextBlock::line([Span::new(name, self.sizes.heading(), Tone::Ink1)]);
        let (clearance, toward) = (pt(1.0, 1.0) * (radius + 3.0), trace.way.direction(0.5).perp());
        self.labels.draw(list, &name, Beside { center: area.centre(), clearance, toward, may_cross: false });
    }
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
