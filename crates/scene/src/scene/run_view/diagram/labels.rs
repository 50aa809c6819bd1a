//! Decides which messages and events get a label, and places the labels.
//!
//! The messages of the current step get their name and key fields, and other messages get their name if there is room.
//! Equal messages that leave together share one label, unless arrows are few. The label of the current step always stays.
//! A busy diagram keeps only about a dozen texts.

use super::arrows::{Arrow, Ending, Relevance};
use super::callouts::{self, Callout};
use super::crowding::{self, MAX_SPARSE_ARROWS, yields_to_landmarks};
use super::events::{Interest, Mark};
use super::message_text::{LabelPart, key_fields, landmark_tags, receiver_tag, short_tag};
use super::placer::Placer;
use crate::scene::draw::display_list::{Anchor, DisplayList, Fill, HitShape, HitTarget, Stroke};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::FontWeight;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::RunOptions;
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::scene::words::generic::message_name;
use crate::scene::words::narration::is_program;
use crate::trace::MessageRow;

const MAX_FULL_LABELS: usize = 5;
/// Among more arrows than this, the message that led to the current one gets only its name.
const MAX_ARROWS_FOR_CAUSE: usize = 6;
/// A label gives up fields to find a place that costs less than this.
const CLEAR_COST: f32 = 9.0;
/// The extra cost of a place where a label seems to belong to another arrow.
const MISTAKABLE_COST: f32 = 4.0;
/// A label names at most this many kinds of message.
const MAX_SHARING: usize = 3;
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
/// The places on an arrow at which a label is tried, as shares of its visible length.
const SHARES: [f32; 9] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.25, 0.75, 0.14, 0.86];
const BOX_PADDING: Point = pt(8.0, 4.0);

#[derive(Clone, Copy, PartialEq)]
enum Frame {
    /// Plain text on the background's color.
    None,
    /// Plain text on the yellow of the current step.
    Selected,
    Box(Hue),
    Highlighted(Hue),
}

pub struct Label {
    pub target: HitTarget,
    area: Rect,
    text: TextBlock,
    frame: Frame,
    /// The middle of the arrow, or the event, at rest. The label moves with that point.
    anchor: Point,
}

pub struct Labeler<'a> {
    pub input: &'a SceneInput<'a>,
    pub outline: &'a Outline,
    pub options: &'a RunOptions,
    pub geometry: &'a Geometry,
    /// In the order in which they are drawn.
    pub arrows: &'a [Arrow],
    pub placer: Placer,
}

fn middle(arrow: &Arrow) -> Point {
    arrow.bend.unwrap_or(arrow.from.lerp(arrow.tip, 0.5))
}

fn is_in_flight(arrow: &Arrow) -> bool {
    matches!(arrow.ending, Ending::InFlight(_))
}

impl Label {
    /// The label's area where its arrow or event is right now.
    pub fn moved_area(&self, (arrows, marks): (&[Arrow], &[Mark]), geometry: &Geometry) -> Option<Rect> {
        let on_arrow = arrows.iter().find(|arrow| HitTarget::Message(arrow.serial) == self.target).map(middle);
        let at_event = marks.iter().find(|mark| HitTarget::Event(mark.event) == self.target).map(|mark| mark.at);
        let anchor = on_arrow.or(at_event)?;
        let mut area = self.area.moved(anchor - self.anchor);
        area.x = area.x.min(geometry.plot.right() - area.w).max(geometry.plot.x.min(self.area.x));
        area.y = area.y.min(geometry.plot.bottom() - area.h).max(geometry.plot.y.min(self.area.y));
        Some(area)
    }

    pub fn draw(&self, list: &mut DisplayList, area: Rect) {
        if let Frame::Highlighted(_) = self.frame {
            list.rect(area.inflate(2.5), 7.0, Some(Fill::Solid(Tone::Selection)), None);
        }
        match self.frame {
            Frame::None | Frame::Selected => {
                let fill = if self.frame == Frame::None { Tone::Canvas } else { Tone::Selection };
                list.rect(area, 3.0, Some(Fill::Solid(fill)), None);
                self.text.draw_centered(list, area.centre());
            }
            Frame::Box(hue) | Frame::Highlighted(hue) => {
                list.rect(area, 5.0, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Hue(hue), 1.25)));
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
    pub fn place(mut self, marks: &[Mark]) -> (Vec<Label>, Vec<Callout>) {
        let (scale, arrows, is_busy) = (self.geometry.sizes.scale, self.arrows, self.is_busy());
        marks.iter().for_each(|mark| self.placer.block_circle(mark.at, mark.radius(scale)));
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
        labels.extend(urgent.into_iter().filter_map(|mark| self.caption(mark, f32::MAX)));
        let has_many = arrows.len() > MAX_ARROWS_FOR_CAUSE && self.is_watched();
        let max_full_count = if has_many { 0 } else { MAX_FULL_LABELS };
        for arrow in by_importance().filter(|arrow| (Relevance::Story..Relevance::New).contains(&arrow.relevance)) {
            let can_wait = arrow.relevance == Relevance::Story
                && (!self.is_from_landmark(arrow) || is_busy && !is_in_flight(arrow));
            if can_wait || is_crowded && !self.is_of_landmark(arrow) {
                continue;
            }
            let full_count =
                labels.iter().filter(|label| matches!(label.frame, Frame::Box(_) | Frame::Highlighted(_))).count();
            let is_full = full_count < max_full_count && (arrow.relevance == Relevance::Related || is_magnified);
            labels.extend(self.label_message(arrow, &mut labeled, (is_full, false)));
        }
        let max_cost = |mark: &Mark| if is_crowded || is_quiet && mark.is_dot() { 0.9 } else { 2.4 };
        for (interest, limit) in &CAPTION_LIMITS[..if is_busy { CAPTION_LIMITS.len() } else { 1 }] {
            for mark in others.iter().filter(|mark| !is_busy || mark.interest == *interest) {
                let count = labels.len() + callouts.len();
                // Equal symbols can do with one caption, but a dot says nothing by itself.
                if count < *limit && (count + 4 < *limit || mark.is_dot() || !self.is_repeated(mark, &labels)) {
                    labels.extend(self.caption(mark, max_cost(mark)));
                }
            }
        }
        // A counterexample labels every message that changes something.
        let (least, count) = match self.input.incident() {
            Some(_) => (Relevance::Old, usize::MAX),
            None if is_magnified => (Relevance::Background, usize::MAX),
            // In a drawing or a log, each message has a text of its own.
            None if self.input.recording.algorithm().recorded().is_some() => (Relevance::Idle, usize::MAX),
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
                _ if !is_busy || is_in_flight(arrow) || arrow.hue == Hue::Red => usize::MAX,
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
                labels.extend(self.name_anyway(arrow));
            }
        }
        (labels, callouts)
    }

    /// Names a message even if one like it has a label, and beside its arrow if need be.
    fn name_anyway(&mut self, arrow: &Arrow) -> Option<Label> {
        let recording = self.input.recording;
        let name = message_name(&**recording.algorithm(), recording.message(arrow.serial)?.kind);
        let label = self.name_within(arrow, name, CLEAR_COST, true)?;
        self.placer.block(label.area);
        Some(label)
    }

    /// Whether a landmark sent the message, and it isn't routine.
    fn is_from_landmark(&self, arrow: &Arrow) -> bool {
        let row = self.input.recording.message(arrow.serial);
        arrow.relevance >= Relevance::Story && row.is_some_and(|row| self.options.landmarks.has_event(row.sent))
    }

    fn is_of_landmark(&self, arrow: &Arrow) -> bool {
        self.options.landmarks.has_message(self.input, arrow.serial)
    }

    fn is_timestamp(&self, mark: &Mark) -> bool {
        self.outline.step(mark.event).is_some_and(|step| step.is_timestamp)
    }

    fn is_watched(&self) -> bool {
        crowding::is_watched(self.input, self.options, self.geometry)
    }

    fn is_sparse(&self) -> bool {
        self.arrows.len() <= MAX_SPARSE_ARROWS && self.is_watched() && !self.geometry.is_live
    }

    fn is_busy(&self) -> bool {
        crowding::is_busy(self.arrows, self.input, self.options, self.geometry)
    }

    /// Whether another event already shows the same caption.
    fn is_repeated(&self, mark: &Mark, labels: &[Label]) -> bool {
        let caption = |event| self.outline.step(event).map(|step| &step.caption);
        labels.iter().any(|it| matches!(it.target, HitTarget::Event(other) if caption(other) == caption(mark.event)))
    }

    /// Whether the step is about another message, whose label has to stand out from this one's.
    fn is_secondary(&self, arrow: &Arrow) -> bool {
        let current =
            self.input.recording.row(self.input.event).and_then(|row| self.input.recording.message(row.message));
        arrow.relevance < Relevance::Current && current.is_some() && self.is_watched() && !self.geometry.is_live
    }

    /// Whether an event's caption is placed before those of older messages, and even over a line.
    fn is_urgent(&self, mark: &Mark) -> bool {
        let is_explained =
            self.options.notes.contains_key(&mark.event) || self.options.figure_steps.contains(&mark.event);
        let is_call = self.input.call_spans().any(|(_, start, end)| start == mark.event || end == Some(mark.event));
        mark.is_highlighted || mark.is_violation() || self.is_timestamp(mark) || is_explained || is_call
    }

    fn caption(&mut self, mark: &Mark, max_cost: f32) -> Option<Label> {
        let sizes = self.geometry.sizes;
        let step = self.outline.step(mark.event);
        let of_incident = self.input.incident().and_then(|incident| {
            let is_blameless_end = incident.focus(mark.event) != Some(mark.event);
            incident.caption(mark.event).or(is_blameless_end.then_some(""))
        });
        let words = self.options.notes.get(&mark.event).map(String::as_str).or(of_incident);
        let is_earlier_violation = mark.is_violation() && mark.event < self.input.event;
        let own = step.map(|step| step.caption.as_str()).filter(|caption| !caption.is_empty());
        let is_current =
            mark.is_highlighted && mark.event == self.input.event && self.is_watched() && !self.geometry.is_live;
        let words = words
            .or(own)
            .or((is_current && mark.is_ignored()).then_some("ignored"))
            .filter(|words| !words.is_empty())?;
        // The turning point has the symbol of a violation, so its words also say what kind of step it is.
        let is_turn = self.input.incident().is_some_and(|incident| incident.turning_point() == Some(mark.event));
        let kind = step.filter(|step| is_turn && !step.caption.is_empty() && step.key.is_empty());
        let words = &kind.map_or(words.to_owned(), |step| format!("{}: {words}", step.caption));
        let span = match (mark.is_highlighted, self.is_urgent(mark)) {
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
            let area = Rect::centred(mark.at + pt(x * reach.x, y * reach.y), width, height);
            (self.placer.inside(area), 0.08 * f32::from(order))
        };
        // A timestamp also has to clear the letter that Causality puts on its event.
        let farther = || {
            let sides = sides.iter().filter(|_| is_current || self.is_timestamp(mark));
            self.placer.best(sides.zip(0..).map(|((x, y), order)| candidate((&(1.3 * x, 1.3 * y), order))), max_cost)
        };
        let anywhere = || is_earlier_violation.then(|| self.placer.over_symbols(mark.at, (width, height))).flatten();
        let area =
            self.placer.best(sides.iter().zip(0..).map(candidate), max_cost).or_else(farther).or_else(anywhere)?;
        self.placer.block(area);
        let frame = if is_current { Frame::Selected } else { Frame::None };
        Some(Label { target: HitTarget::Event(mark.event), area, text, frame, anchor: mark.at })
    }

    /// Labels a message unless one like it has a label already. `labeled` holds the messages that have one.
    fn label_message(
        &mut self,
        arrow: &Arrow,
        labeled: &mut Vec<(u32, &'a MessageRow)>,
        (is_full, must_stay): (bool, bool),
    ) -> Option<Label> {
        let (recording, arrows) = (self.input.recording, self.arrows);
        let row = recording.message(arrow.serial)?;
        let fields = |serial: u32| key_fields(recording, self.outline, serial, self.input.event);
        let is_decisive = self.is_of_landmark(arrow) || self.is_from_landmark(arrow);
        let has_values = is_full || is_decisive || self.input.incident().is_some();
        let has_tags = (is_program(&self.input.world) || self.is_sparse()) && arrow.relevance > Relevance::Idle;
        let tag =
            |serial: u32| has_tags.then(|| short_tag(recording, self.outline, serial, self.input.event)).flatten();
        let is_alike = |(serial, other): &(u32, &MessageRow)| {
            let is_near = (self.geometry.position(other.sent) - self.geometry.position(row.sent)).abs()
                < 1.2 * self.geometry.axis.hop;
            let is_cause = arrow.relevance == Relevance::Related && self.is_watched();
            let is_same_wave = if is_cause || has_values && self.options.figure_steps.is_empty() {
                other.sent == row.sent
            } else {
                is_near || arrow.relevance <= Relevance::Idle
            };
            let has_same_fields = || match has_values {
                true => fields(*serial) == fields(arrow.serial),
                false => tag(*serial) == tag(arrow.serial),
            };
            (other.kind, other.sign) == (row.kind, row.sign) && is_same_wave && has_same_fields()
        };
        if arrow.relevance < Relevance::Current && !self.is_of_landmark(arrow) && labeled.iter().any(is_alike) {
            return None;
        }
        // Messages that left together on one link and are still in flight share their arrow and its label.
        let shares_arrow = |other: &Arrow| {
            let companion = recording
                .message(other.serial)
                .filter(|_| matches!((arrow.ending, other.ending), (Ending::InFlight(_), Ending::InFlight(_))));
            let companion =
                companion.filter(|other| (other.sent, other.id.to) == (row.sent, row.id.to) && other.kind != row.kind);
            Some((other.serial, companion?))
        };
        let mut sharing = vec![(arrow.serial, row)];
        for (serial, other) in arrows.iter().filter(|_| arrow.relevance < Relevance::Current).filter_map(shares_arrow) {
            let is_unnamed = labeled.iter().all(|(known, _)| *known != serial);
            if is_unnamed && sharing.len() < MAX_SHARING && sharing.iter().all(|(_, known)| known.kind != other.kind) {
                sharing.insert(sharing.partition_point(|(known, _)| *known < serial), (serial, other));
            }
        }
        // The first one is what the step is about, and the others follow from it.
        let is_first = |other: &&Arrow| other.serial == sharing[0].0 && other.relevance >= arrow.relevance;
        let arrow = arrows.iter().find(is_first).unwrap_or(arrow);
        let row = recording.message(arrow.serial)?;
        let name_of = |row: &MessageRow| message_name(&**recording.algorithm(), row.kind);
        let name = format!("{}{}", name_of(row), if arrow.hue == Hue::Red && row.forged { " (forged)" } else { "" });
        let mut others = String::new();
        for (_, other) in sharing.iter().filter(|(serial, _)| *serial != arrow.serial) {
            others = others + " + " + name_of(other);
        }
        // A message that is passed on unchanged would get the same box twice.
        let is_copy =
            |(serial, other): &(u32, &MessageRow)| other.kind == row.kind && fields(*serial) == fields(arrow.serial);
        let is_repeated = || !must_stay && others.is_empty() && self.is_watched() && labeled.iter().any(is_copy);
        let label = if is_full && !is_repeated() {
            let is_new = arrow.relevance == Relevance::New && self.is_watched();
            let to = is_new.then(|| receiver_tag(recording, self.outline, arrow.serial, self.input.event)).flatten();
            self.full_label(arrow, &(name.clone() + &to.unwrap_or_default()), &others, (is_decisive, must_stay))
        } else {
            None
        };
        let label = label.or_else(|| match self.input.incident().filter(|_| others.is_empty()) {
            Some(incident) => incident.labels(arrow.serial, &name).iter().find_map(|text| self.name_label(arrow, text)),
            None => {
                let mut tags = if is_decisive { landmark_tags(&fields(arrow.serial)) } else { Vec::new() };
                let shortest = tags.pop().or_else(|| tag(arrow.serial).filter(|_| others.is_empty()));
                if self.is_busy() && arrow.relevance < Relevance::Related && arrow.hue != Hue::Red {
                    tags.clear();
                }
                let tagged = |tag: &str| format!("{name} {tag}{others}");
                tags.iter()
                    .find_map(|tag| self.name_within(arrow, &tagged(tag), CLEAR_COST, true))
                    .or_else(|| self.name_label(arrow, &tagged(&shortest?)))
                    .or_else(|| self.name_label(arrow, &format!("{name}{others}")))
            }
        })?;
        self.placer.block(label.area.inflate(if label.frame == Frame::None { 0.0 } else { 2.0 }));
        labeled.extend(sharing);
        Some(label)
    }

    /// The name and as many key fields as there is a place for. The `others` that share the label go below.
    fn full_label(
        &self,
        arrow: &Arrow,
        name: &str,
        others: &str,
        (is_decisive, must_stay): (bool, bool),
    ) -> Option<Label> {
        let fields = key_fields(self.input.recording, self.outline, arrow.serial, self.input.event);
        if fields.is_empty() && others.is_empty() && !must_stay && self.is_secondary(arrow) {
            return self.name_within(arrow, name, 2.0 * CLEAR_COST, true);
        }
        let is_highlighted = arrow.relevance >= crowding::least_highlighted(self.input, self.options, self.geometry);
        let frame = if is_highlighted { Frame::Highlighted(arrow.hue) } else { Frame::Box(arrow.hue) };
        let size_of = |text: &TextBlock| (text.width() + 2.0 * BOX_PADDING.x, text.height() + 2.0 * BOX_PADDING.y);
        // A figure has several labels at once, and they must leave its arrows visible.
        let usual_width = if self.options.figure_steps.is_empty() { 290.0 } else { 184.0 };
        let max_width = (usual_width * self.geometry.sizes.scale).min(self.placer.bounds().w - 2.0 * BOX_PADDING.x);
        let forms = (0..=fields.len()).rev().flat_map(|count| self.texts(name, &fields[..count], arrow));
        let with_others = |text: TextBlock| match others.trim_start() {
            "" => text,
            others => text.above(TextBlock::line([Span::new(others, self.geometry.sizes.label(), Tone::Ink1)])),
        };
        let mut texts: Vec<TextBlock> = forms.map(with_others).filter(|text| text.width() <= max_width).collect();
        if texts.is_empty() {
            texts.push(TextBlock::wrapped(
                &[Span::new(name, self.geometry.sizes.heading(), Tone::TextHue(arrow.hue))],
                max_width,
            ));
        }
        let max_cost: f32 = if must_stay { 30.0 } else { 14.0 };
        // The box of the received message would seem to label a sent one that it covers, and vice versa.
        let is_rival =
            |other: &&Arrow| is_highlighted && other.relevance >= Relevance::New && other.relevance != arrow.relevance;
        let rivals: Vec<Vec<Point>> = self.arrows.iter().filter(is_rival).map(Arrow::course).collect();
        let with_rivals = |(area, cost): (Rect, f32)| {
            let is_on = |course: &Vec<Point>| course.windows(2).any(|ends| area.is_crossed(ends[0], ends[1]));
            (area, if rivals.iter().any(is_on) { cost + MISTAKABLE_COST } else { cost })
        };
        let place = |texts: &[TextBlock], max_cost: f32| {
            let area = |text| self.placer.best(self.places(arrow, size_of(text), true).map(with_rivals), max_cost);
            texts.iter().enumerate().find_map(|(index, text)| Some((area(text)?, index)))
        };
        // The last text is the name alone, which isn't worth a clearer place.
        let with_fields = &texts[..if self.is_watched() { texts.len() - 1 } else { 0 }];
        let clear_cost = if is_decisive { max_cost.min(2.0 * CLEAR_COST) } else { CLEAR_COST };
        let on_arrow = place(with_fields, clear_cost).or_else(|| place(&texts, max_cost));
        let (area, text) = match on_arrow {
            Some((area, index)) => (area, &texts[index]),
            None if must_stay => texts.last().map(|text| (self.placer.anywhere(middle(arrow), size_of(text)), text))?,
            None => return None,
        };
        Some(Label { target: HitTarget::Message(arrow.serial), area, text: text.clone(), frame, anchor: middle(arrow) })
    }

    /// A name with these fields, on one line and on two. The better form comes first.
    fn texts(&self, name: &str, fields: &[LabelPart], arrow: &Arrow) -> Vec<TextBlock> {
        let sizes = self.geometry.sizes;
        let font = sizes.label().weight(if self.is_secondary(arrow) { FontWeight::Label } else { FontWeight::Strong });
        let name = Span::new(format!("{name}  "), font, Tone::TextHue(arrow.hue));
        let mut spans: Vec<Span> = Vec::new();
        for (index, part) in fields.iter().enumerate() {
            spans.extend((index > 0).then(|| Span::new(" · ", sizes.label(), Tone::Ink1)));
            spans.extend(part.iter().map(|(text, is_value)| match is_value {
                true => Span::new(text, font, Tone::Ink0),
                false => Span::new(text, sizes.label(), Tone::Ink1),
            }));
        }
        let one_line = TextBlock::line([name.clone()].into_iter().chain(spans.clone()));
        let two_lines = TextBlock::line([name]).above(TextBlock::line(spans));
        match one_line.width() <= 150.0 * sizes.scale {
            _ if fields.is_empty() => vec![one_line],
            true => vec![one_line, two_lines],
            false => vec![two_lines, one_line],
        }
    }

    fn name_label(&self, arrow: &Arrow, name: &str) -> Option<Label> {
        let (max_cost, may_touch) = match arrow.relevance {
            _ if self.is_of_landmark(arrow) => (24.0, true),
            _ if self.is_from_landmark(arrow) => (CLEAR_COST, true),
            relevance if relevance >= Relevance::Recent => (7.0, false),
            Relevance::Old if is_in_flight(arrow) => (7.0, false),
            _ => (4.6, false),
        };
        self.name_within(arrow, name, max_cost, may_touch)
    }

    fn name_within(&self, arrow: &Arrow, name: &str, max_cost: f32, may_touch: bool) -> Option<Label> {
        let font = self.geometry.sizes.label().weight(FontWeight::Label);
        let text = TextBlock::line([Span::new(name, font, Tone::TextHue(arrow.hue))]);
        let best = |rivals: &[&Arrow]| {
            let is_clear = |(area, cost): &(Rect, f32)| {
                *cost < max_cost && !rivals.iter().any(|rival| area.inflate(2.0).is_crossed(rival.from, rival.tip))
            };
            let size = (text.width() + 6.0, text.height());
            self.placer.best(self.places(arrow, size, may_touch).filter(is_clear), max_cost)
        };
        let rivals = self.rivals(arrow, name);
        let is_minor = arrow.relevance < Relevance::Landmark && arrow.ending == Ending::Head && self.is_busy();
        // An important name may lie on a rival if it must, but not on the arrow that the step is about.
        let (others, current) = rivals.split_at(rivals.partition_point(|it| it.relevance < Relevance::Current));
        let area = best(&rivals).or_else(|| if is_minor || others.is_empty() { None } else { best(current) })?;
        Some(Label { target: HitTarget::Message(arrow.serial), area, text, frame: Frame::None, anchor: middle(arrow) })
    }

    /// The arrows that this label would seem to name, wrongly, if it lay on them.
    fn rivals(&self, arrow: &Arrow, label: &str) -> Vec<&'a Arrow> {
        let recording = self.input.recording;
        let Some(row) = recording.message(arrow.serial).filter(|_| self.is_watched() && !self.geometry.is_live) else {
            return Vec::new();
        };
        let has_fields = label.len() > message_name(&**recording.algorithm(), row.kind).len();
        let differs = |other: &MessageRow| other.kind != row.kind || has_fields && other.sent != row.sent;
        let is_rival = |other: &&Arrow| {
            let least = if other.hue == arrow.hue { arrow.relevance.min(Relevance::Old) } else { Relevance::Story };
            other.relevance >= least && recording.message(other.serial).is_some_and(differs)
        };
        self.arrows.iter().filter(is_rival).collect()
    }

    /// The places on an arrow for a label of this size, each with its cost. A boxed label may also just touch the arrow.
    fn places(&self, arrow: &Arrow, (width, height): (f32, f32), may_touch: bool) -> impl Iterator<Item = (Rect, f32)> {
        let (start, end) = (arrow.from, arrow.bend.unwrap_or(arrow.tip));
        let (first, last) = self.geometry.plot.clip_segment(start, end).unwrap_or((0.0, 1.0));
        let (from, to) = (start.lerp(end, first), start.lerp(end, last));
        let shifts: &[(f32, f32)] = match may_touch {
            true => &[
                (0.0, 0.0),
                (0.4, 0.0),
                (-0.4, 0.0),
                (0.0, 0.4),
                (0.0, -0.4),
                (0.5, 0.5),
                (-0.5, 0.5),
                (0.5, -0.5),
                (-0.5, -0.5),
                (0.55, 0.0),
                (-0.55, 0.0),
                (0.0, 0.6),
                (0.0, -0.6),
            ],
            false => &[(0.0, 0.0), (0.3, 0.0), (-0.3, 0.0)],
        };
        // A label shouldn't hide most of its own arrow, and even less of one that the step is about.
        let spare = if arrow.relevance >= Relevance::New && self.is_watched() { 0.15 } else { 0.35 };
        let place = move |share: f32, (x, y): (f32, f32)| {
            let area =
                self.placer.inside(Rect::centred(from.lerp(to, share) + pt(x * width, y * height), width, height));
            let (enters, leaves) = area.inflate(7.0).clip_segment(from, to)?;
            let hidden = area.clip_segment(from, to).map_or(0.0, |(enters, leaves)| (leaves - enters - spare).max(0.0));
            (enters < leaves)
                .then_some((area, 2.0 * (share - 0.5).abs() + 3.5 * (x.abs() + y.abs()).min(0.8) + 12.0 * hidden))
        };
        SHARES.into_iter().flat_map(move |share| shifts.iter().filter_map(move |shift| place(share, *shift)))
    }
}
