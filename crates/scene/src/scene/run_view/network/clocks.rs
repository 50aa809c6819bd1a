//! Shows each process's clock on its disc.

use super::Network;
use crate::causality::ProcessEvent;
use crate::model::ProcessId;
use crate::model::process_parts::PartForm;
use crate::scene::draw::display_list::{DisplayList, Fill, HitTarget, Stroke};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::FontWeight;
use crate::scene::draw::theme::Tone;
use crate::scene::input::time_scale::floor_round_number;
use crate::scene::input::timestamps::TimestampKind;
use crate::scene::run_view::clocks::reading::{ClockNow, running_text};
use crate::scene::run_view::clocks::stamp::{Stamp, shows_few_vectors};
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::rich_text::{Span, TextBlock, text_width};
use crate::sim::play::typical_delay;

/// The hand of a face goes around in about this many typical delays.
const DELAYS_PER_TURN: u64 = 20;
/// How far a clock may reach into its disc, px.
const OVERLAP: f32 = 5.0;
/// The sides of a disc on which its clock is tried, in order.
const SIDES: [Point; 8] = [
    pt(0.0, 1.0),
    pt(0.0, -1.0),
    pt(1.0, 0.0),
    pt(-1.0, 0.0),
    pt(0.8, -0.8),
    pt(-0.8, -0.8),
    pt(0.8, 0.8),
    pt(-0.8, 0.8),
];

impl Network<'_> {
    pub(super) fn draw_clocks(&mut self, list: &mut DisplayList) {
        if !self.is_whole {
            return;
        }
        let Some((kind, _)) = self.input.added_stamps() else { return };
        let has_faces = kind == TimestampKind::Physical && self.input.recording.algorithm().recorded().is_none();
        let has_few_vectors = shows_few_vectors(self.input);
        for process in ProcessId::all(self.input.process_count()) {
            let is_chosen = self.is_pointed_at(HitTarget::Process(process.0)) || self.is_acting(process);
            let has_room = !has_few_vectors && !self.is_dot(process);
            if !self.is_known(process) || !(has_room || is_chosen) {
                continue;
            }
            if has_faces {
                list.faded(self.opacity_of_process(process), |list| self.draw_face(list, process));
            } else if let Some(stamp) = self.latest_stamp(process, kind) {
                let area = self.place_clock(process, stamp.size());
                list.faded(self.opacity_of_process(process), |list| {
                    stamp.draw(list, area, Stroke::new(Tone::Ink1, 1.25))
                });
            }
        }
        if has_few_vectors || self.layout.is_crowd {
            self.symbols.insert(0, Symbol::Note("Click a process to see its clock.".to_owned()));
        }
    }

    fn is_dot(&self, process: ProcessId) -> bool {
        self.layout.is_crowd && !self.layout.hubs.contains(&process)
    }

    /// In a playground, the latest event changes too quickly, so this is the process that the headline is about.
    fn is_acting(&self, process: ProcessId) -> bool {
        match self.options.clock {
            Some(_) => self.options.is_told(process),
            None => self.input.acting_process() == Some(process),
        }
    }

    /// The timestamp of a process's latest event. Its start counts as one only if it sends a message.
    fn latest_stamp(&self, process: ProcessId, kind: TimestampKind) -> Option<Stamp> {
        let input = self.input;
        let sizes = self.sizes;
        let order = input.recording.causal_order();
        let lane = order.events_of(process);
        let past = lane[..lane.partition_point(|event| *event <= input.event)].iter();
        let counted = past.map(|&event| ProcessEvent { event, process }).rfind(|point| order.is_counted(*point));
        let point = counted.unwrap_or(ProcessEvent { event: 0, process });
        if kind == TimestampKind::Lamport && point.event == 0 {
            return Some(Stamp::of_text(u8::from(counted.is_some()).to_string(), sizes));
        }
        if !matches!(kind, TimestampKind::Vector | TimestampKind::Hybrid) {
            return Stamp::of_event(input, point.event, sizes);
        }

        // The scan follows the current step, and a process that has long been silent mustn't take it back.
        let mut cache = input.stamps?.1.borrow_mut();
        cache.read(input.recording, input.event);
        let (vector, hybrid) = cache.single(input.recording, point, input.counting);
        Some(match kind {
            TimestampKind::Hybrid => Stamp::of_hybrid(hybrid, sizes),
            _ => Stamp::of_vector(input, &vector, process, sizes),
        })
    }

    /// Draws a small face with its reading, unless the algorithm draws the process as a clock anyway.
    fn draw_face(&mut self, list: &mut DisplayList, process: ProcessId) {
        if self.cast.parts(process).iter().any(|part| matches!(part.form, PartForm::Clock { .. })) {
            return;
        }
        let now = ClockNow::of(self.input, self.options, process);
        let font = self.sizes.small().weight(FontWeight::Strong);
        let reading = running_text(now.micros());
        let rate = now.rate_text().map(|rate| TextBlock::line([Span::new(rate, font, now.tone())]));

        // Digits differ in width, and the box mustn't tremble as they go by.
        let steady_width = text_width(&reading.replace(|sign: char| sign.is_ascii_digit(), "0"), font);
        let text = TextBlock::line([Span::new(reading, font, now.tone())]).above(rate.unwrap_or_default());
        let radius = 0.85 * font.size;
        let size = pt(2.0 * radius + steady_width.max(text.width()) + 12.0, text.height().max(2.0 * radius) + 4.0);
        let area = self.place_clock(process, size);
        list.rect(area, radius + 2.0, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Hairline, 1.0)));

        let turn = floor_round_number(DELAYS_PER_TURN.saturating_mul(typical_delay(self.input.recording.plan())));
        let center = pt(area.x + radius + 2.0, area.centre().y);
        let hand = Point::at_turn((now.micros() % turn) as f32 / turn as f32) * (0.8 * radius);
        list.circle(center, radius, None, Some(Stroke::new(now.tone(), 1.5)));
        list.line(center, center + hand, Stroke::new(now.tone(), 2.0).round());
        text.draw_after(list, center + pt(radius + 4.0, 0.0));
    }

    /// The first side of the disc that has room. If none has, the clock covers what is under the disc.
    fn place_clock(&mut self, process: ProcessId, size: Point) -> Rect {
        let disc = self.layout.place(process);
        let reach = match self.is_dot(process) {
            true => self.layout.radius + 1.0,
            false => self.layout.outer_radius().max(self.layout.named_radius()) - OVERLAP,
        };
        let on_side = |side: Point| {
            let offset = pt(side.x * (reach + 0.5 * size.x), side.y * (reach + 0.5 * size.y));
            Rect::centred(disc + offset, size.x, size.y)
        };
        let places = SIDES.map(on_side);
        let area = places.into_iter().find(|area| self.labels.is_free(area, OVERLAP + 1.0)).unwrap_or(places[0]);
        self.labels.block(area);
        area
    }
}
