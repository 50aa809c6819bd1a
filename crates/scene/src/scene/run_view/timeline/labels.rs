//! Decides which messages and events get a label, and places the captions of the events.
//!
//! The messages of the current step get their name and key fields, and other messages get their name if there is room.
//! Equal messages that leave together share one label, unless arrows are few. The label of the current step always stays.
//! A busy diagram keeps only about a dozen texts.

use super::arrows::{Arrow, Ending, Relevance};
use super::callouts::{self, Callout};
use super::crowding::{self, MAX_SPARSE_ARROWS, yields_to_landmarks};
use super::events::{Interest, Mark};
use super::label_places::{PLAIN_TEXT_SHARE, covering_cost};
use super::placer::Placer;
use crate::scene::draw::display_list::{Anchor, DisplayList, Fill, HitShape, HitTarget, Stroke};
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::RunOptions;
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::sim::flags;
use crate::trace::MessageRow;

const MAX_FULL_LABELS: usize = 5;
/// In a busy diagram, minor texts stop at this many texts in all.
const MAX_TEXTS: usize = 12;
/// Results, and the messages that the acting process has just received, stop at this many.
const MAX_TEXTS_WITH_EVIDENCE: usize = 15;
/// Each kind of caption, in the order in which a busy diagram places them, with the number of texts at which it stops.
const CAPTION_LIMITS: [(Interest, usize); 5] = [
    (Interest::Essential, usize::MAX),
    (Interest::Outcome, MAX_TEXTS_WITH_EVIDENCE),
    (Interest::Cause, MAX_TEXTS + 1),
    (Interest::Context, MAX_TEXTS),
    (Interest::Other, MAX_TEXTS - 1),
];
const MAX_NAMES: usize = 9;
const MAX_NAMES_BESIDE_LANDMARKS: usize = 4;
/// With this many lanes, only the current step and a few of the messages that led to it are labeled.
const CROWDED_LANES: usize = 8;
const MAX_NAMES_IN_CROWD: usize = 3;
pub(crate) const BOX_PADDING: Point = pt(8.0, 4.0);
/// Half the width of a pointer where it leaves its box.
const POINTER_HALF_WIDTH: f32 = 5.0;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Frame {
    /// Plain text on the background's color.
    None,
    /// Plain text on the yellow of the current step.
    Selected,
    Box,
    Highlighted,
}

/// The size of a live run's timestamps where they have room, on a laptop.
const LARGE_TIMESTAMP: f32 = 16.0;

/// Whether the caption of a crash says what is on the disk, and whether a timestamp has large type.
#[derive(Clone, Copy, PartialEq)]
enum Length {
    Large,
    Full,
    Short,
}

pub(super) struct Label {
    pub target: HitTarget,
    pub area: Rect,
    pub text: TextBlock,
    pub frame: Frame,
    /// The color of a message's name and of its frame.
    pub color: Hue,
    /// The middle of the arrow, or the event, at rest. The label moves with that point.
    pub anchor: Point,
    /// A box beside its arrow points at this share of the arrow's length.
    pub pointer: Option<f32>,
}

pub(crate) struct Labeler<'a> {
    pub input: &'a SceneInput<'a>,
    pub outline: &'a Outline,
    pub options: &'a RunOptions,
    pub geometry: &'a Geometry,
    /// In the order in which they are drawn.
    pub arrows: &'a [Arrow],
    pub marks: &'a [Mark],
    pub placer: Placer,
}

pub(super) fn middle(arrow: &Arrow) -> Point {
    arrow.bend.unwrap_or(arrow.from.lerp(arrow.tip, 0.5))
}

pub(super) fn is_in_flight(arrow: &Arrow) -> bool {
    matches!(arrow.ending, Ending::InFlight(_))
}

impl Label {
    /// The label's area where its arrow or event is right now.
    pub(super) fn moved_area(&self, (arrows, marks): (&[Arrow], &[Mark]), geometry: &Geometry) -> Option<Rect> {
        let on_arrow = arrows.iter().find(|arrow| HitTarget::Message(arrow.serial) == self.target).map(middle);
        let at_event = marks.iter().find(|mark| HitTarget::Event(mark.event) == self.target).map(|mark| mark.at);
        let anchor = on_arrow.or(at_event)?;
        let mut area = self.area.moved(anchor - self.anchor);
        area.x = area.x.min(geometry.plot.right() - area.w).max(geometry.plot.x.min(self.area.x));
        area.y = area.y.min(geometry.plot.bottom() - area.h).max(geometry.plot.y.min(self.area.y));
        Some(area)
    }

    pub(super) fn draw(&self, list: &mut DisplayList, area: Rect, arrows: &[Arrow], plot: Rect) {
        if self.frame == Frame::Highlighted {
            list.rect(area.inflate(2.5), 7.0, Some(Fill::Solid(Tone::Selection)), None);
            let arrow = arrows.iter().find(|arrow| HitTarget::Message(arrow.serial) == self.target);
            let tip = arrow.zip(self.pointer).map(|(arrow, share)| arrow.point_at(share));
            if let Some(tip) = tip.filter(|tip| plot.distance(*tip) == 0.0) {
                let base = callouts::nearest_point(area, tip);
                let side = (tip - base).unit().perp() * POINTER_HALF_WIDTH;
                let edge = Stroke::new(Tone::Hue(self.color), 1.0).round();
                list.path(
                    Path::polygon(&[base - side, tip, base + side]),
                    Some(Fill::Solid(Tone::Selection)),
                    Some(edge),
                );
            }
        }
        match self.frame {
            Frame::None | Frame::Selected => {
                let fill = if self.frame == Frame::None { Tone::Canvas } else { Tone::Selection };
                list.rect(area, 3.0, Some(Fill::Solid(fill)), None);
                self.text.draw_centered(list, area.centre());
            }
            Frame::Box | Frame::Highlighted => {
                list.rect(area, 5.0, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Hue(self.color), 1.25)));
                self.text.draw(list, pt(area.x, area.y) + BOX_PADDING, Anchor::Start);
            }
        }
        let is_on_arrow = matches!(self.target, HitTarget::Message(_));
        if let Some(description) = list.label(self.target).filter(|_| is_on_arrow).map(str::to_owned) {
            list.hit(HitShape::Rect(area), self.target, description);
        }
    }
}

impl<'a> Labeler<'a> {
    /// Places the labels in order of importance.
    pub(super) fn place(mut self) -> (Vec<Label>, Vec<Callout>) {
        let marks = self.marks;
        let (scale, arrows, is_busy) = (self.geometry.sizes.scale, self.arrows, self.is_busy());
        marks.iter().for_each(|mark| self.placer.block_mark(mark, scale));
        for arrow in arrows.iter().filter(|arrow| arrow.relevance > Relevance::Background) {
            let back = (arrow.tip - arrow.from).unit() * (5.0 * scale);
            self.placer.block_circle(arrow.tip - back, 5.5 * scale);
            if arrow.ending == Ending::Lost {
                self.placer.block_circle(arrow.tip, 5.5 * scale);
            }
            if arrow.is_rejection {
                self.placer.block_circle(arrow.minus_sign(scale), 5.5 * scale);
            }
            self.placer.avoid_at_cost(
                arrow.from,
                arrow.tip,
                if arrow.relevance >= Relevance::Landmark { 2.5 } else { 1.0 },
            );
            if let Ending::InFlight(end) = arrow.ending {
                self.placer.avoid_at_cost(arrow.tip, end, 0.4);
            }
        }
        let callouts = callouts::place(self.input, self.options, self.geometry, (arrows, marks), &mut self.placer);
        let is_quiet = yields_to_landmarks(arrows, self.input, self.options);
        let is_magnified = self.geometry.axis.is_magnified;
        let is_crowded = self.geometry.lanes.len() >= CROWDED_LANES && !is_magnified;
        let by_importance = || arrows.iter().rev();
        let mut labeled: Vec<(u32, &MessageRow)> = Vec::new();
        let mut labels: Vec<Label> = Vec::new();
        for arrow in by_importance().filter(|arrow| arrow.relevance >= Relevance::New) {
            let must_stay = labels.is_empty() || arrow.relevance == Relevance::Current;
            labels.extend(self.label_message(arrow, &mut labeled, (labels.len() < MAX_FULL_LABELS, must_stay)));
            if arrow.relevance == Relevance::Current {
                self.placer.avoid_at_cost(arrow.from, arrow.tip, 9.0);
            }
        }
        let is_replaced = |mark: &Mark| callouts.iter().any(|it| it.event == mark.event) && !self.is_timestamp(mark);
        let (urgent, others): (Vec<&Mark>, Vec<&Mark>) =
            marks.iter().rev().filter(|mark| !is_replaced(mark)).partition(|mark| self.is_urgent(mark));
        labels.extend(self.urgent_captions(&urgent));
        let max_full_count = if self.is_watched() { 0 } else { MAX_FULL_LABELS };
        for arrow in by_importance().filter(|arrow| (Relevance::Story..Relevance::New).contains(&arrow.relevance)) {
            let can_wait = arrow.relevance == Relevance::Story
                && (!self.is_from_landmark(arrow) || is_busy && !is_in_flight(arrow));
            if can_wait || is_crowded && !self.is_of_landmark(arrow) {
                continue;
            }
            let full_count =
                labels.iter().filter(|label| matches!(label.frame, Frame::Box | Frame::Highlighted)).count();
            let is_full = full_count < max_full_count && (arrow.relevance == Relevance::Related || is_magnified);
            labels.extend(self.label_message(arrow, &mut labeled, (is_full, false)));
        }
        let max_cost = |mark: &Mark| if is_crowded || is_quiet && mark.is_dot() { 0.9 } else { 2.4 };
        for (interest, limit) in &CAPTION_LIMITS[..if is_busy { CAPTION_LIMITS.len() } else { 1 }] {
            for mark in others.iter().filter(|mark| !is_busy || mark.interest == *interest) {
                let count = labels.len() + callouts.len();
                // Equal symbols can do with one caption, but a dot says nothing by itself.
                if count < *limit && (count + 4 < *limit || mark.is_dot() || !self.is_repeated(mark, &labels)) {
                    labels.extend(self.caption(mark, max_cost(mark), Length::Full));
                }
            }
        }
        // A counterexample labels every message that changes something.
        let (least, count) = match self.input.incident() {
            Some(_) => (Relevance::Old, usize::MAX),
            None if is_magnified => (Relevance::Background, usize::MAX),
            // In a drawing or a log, each message has a text of its own.
            None if self.input.recording.algorithm().is_plain_record() => (Relevance::Idle, usize::MAX),
            None if is_quiet => (Relevance::Idle, MAX_NAMES_BESIDE_LANDMARKS),
            None => (Relevance::Idle, MAX_NAMES),
        };
        let (range, count) = match is_crowded {
            true => (Relevance::Story..Relevance::New, if self.geometry.is_live { 0 } else { MAX_NAMES_IN_CROWD }),
            false => (least..Relevance::Landmark, count),
        };
        let named = by_importance().filter(|arrow| range.contains(&arrow.relevance));
        let earlier_count = labels.len();
        for arrow in named.take(6 * MAX_NAMES) {
            let receiver = self.input.recording.message(arrow.serial).map(|row| row.id.to);
            let limit = match arrow.relevance {
                _ if is_crowded && self.is_of_landmark(arrow) => 0,
                _ if !is_busy || is_in_flight(arrow) || arrow.color == Hue::Red => usize::MAX,
                relevance if relevance > Relevance::Idle && arrow.ending != Ending::Head => usize::MAX,
                relevance if relevance < Relevance::Recent => MAX_TEXTS / 2,
                _ if receiver == self.input.acting_process() => MAX_TEXTS_WITH_EVIDENCE,
                _ => MAX_TEXTS,
            };
            if labels.len() - earlier_count < count && labels.len() + callouts.len() < limit {
                labels.extend(self.label_message(arrow, &mut labeled, (is_magnified, false)));
            }
        }
        if self.is_sparse() && !is_crowded {
            for arrow in by_importance().filter(|arrow| labeled.iter().all(|(serial, _)| *serial != arrow.serial)) {
                labels.extend(self.name_anyway(arrow, &labeled));
            }
        }
        (labels, callouts)
    }

    /// Whether a landmark sent the message, and it isn't routine.
    pub(crate) fn is_from_landmark(&self, arrow: &Arrow) -> bool {
        let row = self.input.recording.message(arrow.serial);
        arrow.relevance >= Relevance::Story && row.is_some_and(|row| self.options.landmarks.has_event(row.sent))
    }

    pub(crate) fn is_of_landmark(&self, arrow: &Arrow) -> bool {
        self.options.landmarks.has_message(self.input, arrow.serial)
    }

    fn is_timestamp(&self, mark: &Mark) -> bool {
        self.outline.step(mark.event).is_some_and(|step| step.is_timestamp)
    }

    fn is_nearer_to_another(&self, point: Point, own: &Mark) -> bool {
        self.marks.iter().any(|other| other.at.distance(point) < own.at.distance(point))
    }

    pub(super) fn is_watched(&self) -> bool {
        crowding::is_watched(self.input, self.options, self.geometry)
    }

    pub(super) fn is_at_rest(&self) -> bool {
        crowding::is_at_rest(self.input, self.options, self.geometry)
    }

    pub(super) fn is_sparse(&self) -> bool {
        self.arrows.len() <= MAX_SPARSE_ARROWS && self.is_at_rest()
    }

    pub(super) fn is_busy(&self) -> bool {
        crowding::is_busy(self.arrows, self.input, self.options, self.geometry)
    }

    /// Whether another event already shows the same caption.
    fn is_repeated(&self, mark: &Mark, labels: &[Label]) -> bool {
        let caption = |event| self.outline.step(event).map(|step| &step.caption);
        labels.iter().any(|it| matches!(it.target, HitTarget::Event(other) if caption(other) == caption(mark.event)))
    }

    /// Whether an event's caption is placed before those of older messages, and even over a line.
    fn is_urgent(&self, mark: &Mark) -> bool {
        let is_explained =
            self.options.notes.contains_key(&mark.event) || self.options.figure_steps.contains(&mark.event);
        let is_call = self.input.call_spans().any(|(_, start, end)| start == mark.event || end == Some(mark.event));
        let is_cut_off = self.is_cut_off(mark);
        mark.is_highlighted || mark.is_violation() || is_cut_off || self.is_timestamp(mark) || is_explained || is_call
    }

    /// Whether the event is a handler in a counterexample that ends in a crash.
    fn is_cut_off(&self, mark: &Mark) -> bool {
        self.input.incident().is_some()
            && self.input.recording.row(mark.event).is_some_and(|row| row.has(flags::CRASHED))
    }

    /// A handler that ends in a crash comes first, because its cross doesn't show that any code ran.
    fn urgent_captions(&mut self, marks: &[&Mark]) -> Vec<Label> {
        let mut labels = Vec::new();
        for is_cut_off in [true, false] {
            for mark in marks {
                if self.is_cut_off(mark) == is_cut_off {
                    let wants_large = self.geometry.is_live && self.is_timestamp(mark);
                    let large = wants_large.then(|| self.caption(mark, f32::MAX, Length::Large)).flatten();
                    let full = large.or_else(|| self.caption(mark, f32::MAX, Length::Full));
                    let needs_short = full.is_none() && is_cut_off;
                    labels.extend(if needs_short { self.caption(mark, f32::MAX, Length::Short) } else { full });
                }
            }
        }
        labels
    }

    fn caption(&mut self, mark: &Mark, max_cost: f32, length: Length) -> Option<Label> {
        let sizes = self.geometry.sizes;
        let step = self.outline.step(mark.event);
        let of_incident = self.input.incident().and_then(|incident| {
            let is_blameless_end = incident.focus(mark.event) != Some(mark.event);
            incident.caption(mark.event).or(is_blameless_end.then_some(""))
        });
        let words = self.options.notes.get(&mark.event).map(String::as_str).or(of_incident);
        let is_earlier_violation = mark.is_violation() && mark.event < self.input.event;
        let own = step.map(|step| step.caption.as_str()).filter(|caption| !caption.is_empty());
        let is_current = mark.is_highlighted && mark.event == self.input.event && self.is_at_rest();
        let words = words
            .or(own)
            .or((is_current && mark.is_ignored()).then_some("ignored"))
            .filter(|words| !words.is_empty())?;
        // The turning point has the symbol of a violation, so its words also say what kind of step it is.
        let is_turn = self.input.incident().is_some_and(|incident| incident.turning_point() == Some(mark.event));
        let kind = step.filter(|step| is_turn && !step.caption.is_empty() && step.key.is_empty());
        let disk = self.input.incident().and_then(|incident| incident.disk_caption(mark.event));
        let disk = disk.filter(|_| length == Length::Full);
        let words = &match (own.zip(disk), kind) {
            (Some((own, disk)), _) if own == words => format!("{own} {disk}"),
            (Some((own, disk)), _) => format!("{own} {disk}: {words}"),
            (None, Some(step)) => format!("{}: {words}", step.caption),
            (None, None) => words.to_owned(),
        };
        let span = match (mark.is_highlighted, self.is_urgent(mark)) {
            _ if length == Length::Large => {
                Span::new(words, Font { size: LARGE_TIMESTAMP * sizes.scale, ..sizes.heading() }, Tone::Ink0)
            }
            (true, _) => Span::new(words, sizes.heading(), Tone::Ink0),
            (false, is_urgent) => Span::new(words, sizes.label(), if is_urgent { Tone::Ink0 } else { Tone::Ink1 }),
        };
        let text = TextBlock::wrapped(&[span], 190.0 * sizes.scale);
        let padding = if is_current && !self.is_timestamp(mark) { pt(10.0, 2.0) } else { pt(4.0, 0.0) };
        let (width, height) = (text.width() + padding.x, text.height() + padding.y);
        let reach =
            pt(0.5 * width, 0.5 * height) + pt(1.0, 1.0) * (mark.radius(sizes.scale).max(7.0 * sizes.scale) + 3.0);
        let sides: &[(f32, f32)] = match self.geometry.is_vertical() {
            true => {
                &[(1.0, 0.0), (-1.0, 0.0), (1.0, -0.8), (-1.0, -0.8), (1.0, 0.8), (-1.0, 0.8), (0.0, -1.0), (0.0, 1.0)]
            }
            false => &[
                (0.0, -1.0),
                (0.0, 1.0),
                (-0.6, -1.0),
                (0.6, -1.0),
                (-0.6, 1.0),
                (0.6, 1.0),
                (-1.0, -0.8),
                (1.0, -0.8),
                (-1.0, 0.8),
                (1.0, 0.8),
            ],
        };
        let candidate = |((x, y), order): (&(f32, f32), u8)| {
            let area = self.placer.inside(Rect::centred(mark.at + pt(x * reach.x, y * reach.y), width, height));
            // A timestamp would be read as that of the event that is nearest to it, and so would a caption where events crowd.
            let is_ambiguous = self.is_timestamp(mark)
                || (self.geometry.axis.has_clock_ticks || self.options.spotlight_at(self.input).is_some())
                    && !is_current;
            let is_misleading = is_ambiguous && self.is_nearer_to_another(area.centre(), mark);
            (area, if is_misleading { f32::INFINITY } else { 0.08 * f32::from(order) })
        };
        // A timestamp also has to clear the letter that Causality puts on its event.
        let farther = || {
            let sides = sides.iter().filter(|_| is_current || self.is_timestamp(mark));
            self.placer.best(sides.zip(0..).map(|((x, y), order)| candidate((&(1.3 * x, 1.3 * y), order))), max_cost)
        };
        let is_blamed = mark.is_violation() && self.input.incident().is_some() && !self.is_cut_off(mark);
        let must_stay = is_earlier_violation || is_blamed || length == Length::Short;
        let anywhere = || must_stay.then(|| self.placer.over_symbols(mark.at, (width, height))).flatten();
        // A caption that has to stay covers the faintest arrows that it can.
        let avoided = if self.is_at_rest() && self.is_urgent(mark) { self.arrows } else { &[] };
        let extra_cost = |area| avoided.iter().map(|arrow| PLAIN_TEXT_SHARE * covering_cost(arrow, area)).sum();
        let nearest = self.placer.best_with(sides.iter().zip(0..).map(candidate), max_cost, &extra_cost);
        let area = nearest.or_else(farther).or_else(anywhere)?;
        self.placer.block(area);
        if self.is_cut_off(mark) {
            // Another text right next to the cross would read as its caption.
            self.placer.block_circle(mark.at, 14.0 * sizes.scale);
        }
        let frame = if is_current { Frame::Selected } else { Frame::None };
        Some(Label {
            target: HitTarget::Event(mark.event),
            area,
            text,
            frame,
            color: Hue::Slate,
            anchor: mark.at,
            pointer: None,
        })
    }
}
