//! Words of a drawing: timestamps, names, texts, each where nothing is in its way.

use super::DrawingOptions;
use super::layout::{DrawingLayout, STAMP, WORD};
use super::marks::EVENT;
use crate::recorded::{RecordedRun, StampEntries, StampGrade};
use crate::scene::draw::display_list::{DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, LabelPlacer, TextMeasure, fit};
use crate::scene::draw::theme::{Hue, Tone};

const TITLE: Font = Font::new(22.0).weight(FontWeight::Strong);
/// Longest text at an event or a message, px.
const LONGEST: f32 = 190.0;

pub struct Words<'a> {
    measure: &'a dyn TextMeasure,
    layout: &'a DrawingLayout,
    placer: LabelPlacer,
    /// Texts of spans, with the middle of their lower edge.
    spans: Vec<(String, Point)>,
}

impl<'a> Words<'a> {
    pub fn new(measure: &'a dyn TextMeasure, layout: &'a DrawingLayout) -> Words<'a> {
        Words { measure, layout, placer: LabelPlacer::new(2.0), spans: Vec::new() }
    }

    pub fn title(&mut self, list: &mut DisplayList, options: &DrawingOptions) {
        let mut y = 30.0;
        for (text, font, tone) in [(&options.title, TITLE, Tone::Ink0), (&options.rule, WORD, Tone::Ink1)] {
            if !text.is_empty() {
                let text = fit(self.measure, text, font, self.layout.width - 48.0);
                list.text(Text::new(text, pt(24.0, y), font, tone));
                y += 24.0;
            }
        }
    }

    pub fn avoid(&mut self, from: Point, to: Point) {
        self.placer.avoid(from, to);
    }

    pub fn span(&mut self, text: &str, from: Point, to: Point) {
        self.spans.push((text.to_owned(), from.lerp(to, 0.5) - pt(0.0, 9.0)));
    }

    /// Writes a text whose place is given, and keeps others off it.
    pub fn fixed(&mut self, list: &mut DisplayList, text: &str, at: Point, font: Font, tone: Tone) {
        let width = self.measure.width(text, font);
        self.placer.block(Rect::new(at.x - width / 2.0, at.y - font.size, width, font.size * 1.2));
        list.text(Text::new(text, at, font, tone).middle().halo(Tone::Canvas));
    }

    /// Writes the text of a span over it, or where another one is there already in a row above or below. It stays within the drawing.
    fn of_span(&mut self, list: &mut DisplayList, text: &str, at: Point) {
        const ROWS: [f32; 5] = [0.0, -17.0, 36.0, 53.0, -34.0];
        let width = self.measure.width(text, WORD);
        let x = (at.x - width / 2.0).min(self.layout.width - width - 4.0).max(4.0);
        let places = ROWS.map(|down| Rect::new(x, at.y + down - WORD.size, width, WORD.size * 1.2));
        let place = places[self.placer.place_clear(&places).unwrap_or(0)];
        list.text(Text::new(text, pt(x, place.y + WORD.size), WORD, Tone::Ink1).halo(Tone::Canvas));
    }

    /// Writes a text at the best place over or under a point, and returns its box.
    fn beside(&mut self, list: &mut DisplayList, text: &str, at: Point, font: Font, tone: Tone) -> Option<Rect> {
        let text = fit(self.measure, text, font, LONGEST);
        let area = self.free(at, self.measure.width(&text, font), font.size * 1.2)?;
        list.text(Text::new(text, pt(area.x, area.centre().y + font.baseline_offset()), font, tone).halo(Tone::Canvas));
        Some(area)
    }

    /// Free box of this size near a mark: the first place that the fewest lines cross.
    fn free(&mut self, at: Point, width: f32, height: f32) -> Option<Rect> {
        let off = EVENT + 5.0 + height / 2.0;
        let side = width / 2.0;
        let rows = [-off, off, -off - height - 2.0, off + height + 2.0];
        let shifts = [0.0, side * 0.7, -side * 0.7, side + 4.0, -side - 4.0];
        let places: Vec<Rect> = rows
            .iter()
            .flat_map(|down| shifts.map(|right| Rect::centred(at + pt(right, *down), width, height)))
            .filter(|area| {
                area.x > 2.0
                    && area.right() < self.layout.width - 2.0
                    && area.y > 2.0
                    && area.bottom() < self.layout.height - 2.0
            })
            .collect();
        // What stands nearer to a neighbour is read as the neighbour's, which is worse than a line through it.
        let is_own = |area: &Rect| (area.centre().x - at.x).abs() < 0.45 * self.layout.step;
        let (own, far): (Vec<Rect>, Vec<Rect>) = places.into_iter().partition(is_own);
        [own, far].iter().find_map(|places| self.placer.place_clear(places).map(|place| places[place]))
    }

    pub fn events(&mut self, list: &mut DisplayList, run: &RecordedRun, options: &DrawingOptions) {
        for event in 0..run.events.len() as u32 {
            let at = self.layout.event(run, event);
            self.placer.block(Rect::centred(at, 2.0 * EVENT, 2.0 * EVENT));
        }
        for (text, at) in std::mem::take(&mut self.spans) {
            self.of_span(list, &text, at);
        }
        if let Some(rule) = options.stamps {
            let stamps = rule.stamps(run);
            for (event, stamp) in (0u32..).zip(&stamps) {
                self.stamp(list, run, options, event, stamp);
            }
        }
        let mut letters = 0u32;
        for (event, known) in (0u32..).zip(&run.events) {
            let letter = if options.letters && known.name.is_empty() {
                letters += 1;
                letter_of(letters - 1, run.events.len())
            } else {
                known.name.to_string()
            };
            let text = [letter.as_str(), &known.words]
                .into_iter()
                .filter(|text| !text.is_empty())
                .collect::<Vec<_>>()
                .join("  ");
            if !text.is_empty() {
                self.beside(list, &text, self.layout.event(run, event), WORD, Tone::Ink1);
            }
        }
    }

    /// Timestamp of an event: the right one, a blank, or what a person has written.
    fn stamp(
        &mut self,
        list: &mut DisplayList,
        run: &RecordedRun,
        options: &DrawingOptions,
        event: u32,
        stamp: &StampEntries,
    ) {
        let Some(rule) = options.stamps else { return };
        let (at, right) = (self.layout.event(run, event), rule.format_stamp(stamp, run.processes.len()));
        if !options.blanks.has(run, event) {
            self.beside(list, &right, at, STAMP, Tone::Ink0);
            return;
        }
        let answer = options.answers.get(&event);
        let text = answer.map_or("", |(text, _)| text.as_str());
        let widest = self.measure.width(&right, STAMP).max(self.measure.width(text, STAMP)) + 14.0;
        let Some(area) = self.free(at, widest, 22.0) else { return };
        let (tone, sign) = match answer.and_then(|(_, mark)| mark.as_ref()) {
            None => (Tone::Ink2, None),
            Some(StampGrade::Right) => (Tone::Hue(Hue::Green), Some("✓")),
            Some(StampGrade::Follows(_)) => (Tone::Hue(Hue::Green), Some("✓ →")),
            Some(StampGrade::Wrong(_) | StampGrade::Unread(_)) => (Tone::Hue(Hue::Red), Some("✗")),
        };
        let chosen = options.chosen == Some(event);
        let fill = if chosen { Tone::Selection } else { Tone::Canvas };
        list.rect(area, 3.0, Some(Fill::Solid(fill)), Some(Stroke::new(tone, if chosen { 2.0 } else { 1.25 })));
        let baseline = area.centre().y + STAMP.baseline_offset();
        list.text(Text::new(text, pt(area.centre().x, baseline), STAMP, Tone::Ink0).middle());
        if let Some(sign) = sign {
            list.text(
                Text::new(sign, pt(area.right() + 3.0, baseline), WORD.weight(FontWeight::Strong), tone)
                    .halo(Tone::Canvas),
            );
        }
        list.hit(HitShape::Rect(area), HitTarget::Event(event), format!("timestamp of {}", run.label(event)));
    }

    pub fn messages(&mut self, list: &mut DisplayList, run: &RecordedRun) {
        for message in run.messages.iter().filter(|message| !message.text.is_empty()) {
            let from = message.sent.or(message.received.first().copied());
            let Some(from) = from.map(|event| self.layout.event(run, event)) else { continue };
            let to = match message.received.first() {
                Some(event) if message.sent.is_some() => self.layout.event(run, *event),
                _ => {
                    from + pt(
                        0.6 * self.layout.step,
                        message.to.map_or(0.0, |to| 0.62 * (self.layout.lane(to) - from.y)),
                    )
                }
            };
            let text = fit(self.measure, &message.text, WORD, LONGEST);
            let (width, height) = (self.measure.width(&text, WORD), WORD.size * 1.2);
            // On its arrow, which runs behind it.
            let places: Vec<Rect> = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78]
                .map(|part| Rect::centred(from.lerp(to, part), width, height))
                .to_vec();
            let Some(place) = self.placer.place_clear(&places) else { continue };
            let area = places[place];
            list.text(
                Text::new(text, pt(area.x, area.centre().y + WORD.baseline_offset()), WORD, Tone::TextHue(Hue::Blue))
                    .halo(Tone::Canvas),
            );
        }
    }

    /// Notes under the drawing, each with a number at its events.
    pub fn notes(&mut self, list: &mut DisplayList, run: &RecordedRun) {
        let first = self.layout.height - 18.0 * run.notes.len() as f32;
        for (number, note) in (1u8..).zip(&run.notes) {
            let y = first + 18.0 * f32::from(number - 1) + 8.0;
            let text = if note.events.is_empty() { note.text.clone() } else { format!("{number}  {}", note.text) };
            let text = fit(self.measure, &text, WORD, self.layout.width - 48.0);
            list.text(Text::new(text, pt(24.0, y), WORD, Tone::Ink1));
            for event in &note.events {
                let at = self.layout.event(run, *event);
                self.beside(
                    list,
                    &number.to_string(),
                    at,
                    WORD.weight(FontWeight::Strong),
                    Tone::TextHue(Hue::Magenta),
                );
            }
        }
    }
}

/// Letters of a worksheet: a, b, c; with many events numbers too.
fn letter_of(place: u32, events: usize) -> String {
    if events > 26 {
        return format!("e{}", place + 1);
    }
    u8::try_from(place).map_or(String::new(), |place| char::from(b'a' + place.min(25)).to_string())
}
