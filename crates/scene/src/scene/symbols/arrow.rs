//! Message arrows: the family of a message gives the tail and the head, and the delivery gives the line.
//!
//! The families must be distinguishable without colour in every state. So a tail is drawn in every state, and an answer
//! whose head is not drawn keeps its verdict disc.

use std::ops::Deref;

use super::mark::{FUTURE_OPACITY, UNKNOWN_OPACITY};
use super::token::{colored_token, diamond};
use crate::scene::draw::display_list::{Anchor, Dash, DisplayList, Fill, Glyph, Stroke, Text};
use crate::scene::draw::glyph::{GlyphKind, PROGRESS_AT_LOSS};
use crate::scene::draw::path::{Path, Point, Rect, pt, zigzag};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};

pub use super::token::{ArrowFamily, Verdict};

/// State of a message, as its arrow shows it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ArrowState {
    /// `ArrowSpec::progress` says where it is.
    InFlight,
    Delivered,
    /// Lost on the way; `progress` says where.
    Lost,
    /// Stopped at the seam of a partition, at fraction `seam` of the path. `along` is the direction of the seam.
    Cut {
        seam: f32,
        along: Point,
    },
    /// The receiver was down.
    ReceiverDown,
    /// A second copy arrives at `second` (or at the same place).
    Duplicated {
        second: Point,
        count: u16,
    },
    /// The user has held it back for this number of steps.
    Held {
        steps: u32,
    },
    /// The user delayed it; it would have arrived at `original`.
    Delayed {
        original: Point,
    },
    /// Overtook an earlier message; the two lines cross here.
    Overtook {
        crossing: Point,
    },
    /// Changed on the way, or made up.
    Forged,
    /// Waits in the receiver's tray, or did until it was delivered.
    Buffered {
        delivered: bool,
    },
    /// Arrived and changed nothing; its event is a crossed ring.
    Ignored,
}

/// Emphasis that a selection elsewhere gives the arrow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ArrowEmphasis {
    #[default]
    None,
    /// In the causal past of the selected event.
    Past,
    /// In its causal future.
    Future,
    /// On the shown causal path.
    Path,
    /// Received before it was sent, according to an inconsistent cut.
    Offending,
}

impl ArrowEmphasis {
    /// The colour of this emphasis, if it has one.
    pub fn tone(self) -> Option<Tone> {
        match self {
            ArrowEmphasis::Past => Some(Tone::Hue(Hue::Blue)),
            ArrowEmphasis::Future => Some(Tone::Hue(Hue::Amber)),
            ArrowEmphasis::Offending => Some(Tone::Hue(Hue::Red)),
            ArrowEmphasis::None | ArrowEmphasis::Path => None,
        }
    }
}

/// Visibility of the arrow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ArrowPresence {
    #[default]
    Full,
    /// Beyond the playhead: dotted and pale.
    Future,
    /// Outside what is being looked at.
    Faded,
}

/// Message to draw.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ArrowSpec<'a> {
    pub from: Point,
    pub to: Point,
    /// Radii of the marks at both ends (see [`super::mark::reach`]).
    pub from_reach: f32,
    pub to_reach: f32,
    pub family: ArrowFamily,
    pub verdict: Option<Verdict>,
    pub fate: ArrowState,
    /// Progress of the message, 0 to 1; read by [`ArrowState::InFlight`] and [`ArrowState::Lost`].
    pub progress: f32,
    /// In flight and delayed by hand: where it would have arrived.
    pub original: Option<Point>,
    pub label: &'a str,
    pub emphasis: ArrowEmphasis,
    pub presence: ArrowPresence,
    /// Size factor: 1 on a laptop, 1.5 on a projector.
    pub scale: f32,
    /// Colour behind the arrow, for hollow heads.
    pub ground: Tone,
}

impl<'a> ArrowSpec<'a> {
    /// A delivered message between two discs.
    pub fn new(from: Point, to: Point, family: ArrowFamily) -> ArrowSpec<'a> {
        ArrowSpec {
            from,
            to,
            from_reach: 4.0,
            to_reach: 4.0,
            family,
            verdict: None,
            fate: ArrowState::Delivered,
            progress: PROGRESS_AT_LOSS,
            original: None,
            label: "",
            emphasis: ArrowEmphasis::None,
            presence: ArrowPresence::Full,
            scale: 1.0,
            ground: Tone::Canvas,
        }
    }

    fn direction(&self) -> Point {
        (self.to - self.from).unit()
    }

    fn start(&self) -> Point {
        self.from + self.direction() * (self.from_reach + self.scale)
    }

    /// Point of the head. It is never behind the start, however close the two marks are.
    fn tip(&self) -> Point {
        let space = self.from.distance(self.to) - self.from_reach - self.scale;
        let gap = (self.to_reach + 0.6 * self.scale).min(space.max(0.0));
        self.to - self.direction() * gap
    }

    /// End of the solid line: at the head, the cross, the bar, or the token.
    pub fn end(&self) -> Point {
        let direction = self.direction();
        match self.fate {
            ArrowState::InFlight | ArrowState::Lost => self.from.lerp(self.to, self.progress.clamp(0.0, 1.0)),
            ArrowState::Cut { seam, along } => {
                // The bar keeps 7 px off the middle of the seam, measured across the seam.
                let across = (direction.x * along.unit().y - direction.y * along.unit().x).abs().max(0.2);
                let middle = self.from.distance(self.to) * seam.clamp(0.0, 1.0);
                let min_length = self.from_reach + 8.0 * self.scale;
                self.from + direction * (middle - 7.0 * self.scale / across).max(min_length)
            }
            ArrowState::Held { .. } => self.from + direction * (self.from_reach + 23.0 * self.scale),
            ArrowState::ReceiverDown => self.to,
            ArrowState::Buffered { .. } => self.to - direction * (self.to_reach + 20.0 * self.scale),
            _ => self.tip(),
        }
    }

    /// The ends of the visible line, as for a hit area.
    pub fn segment(&self) -> (Point, Point) {
        let reaches_tip = matches!(self.fate, ArrowState::InFlight | ArrowState::Buffered { .. });
        (self.start(), if reaches_tip { self.tip() } else { self.end() })
    }

    /// Position of the label: beside the mark that ended the message, else beside the middle of the line.
    pub fn label_place(&self) -> (Point, Anchor) {
        let (end, s) = (self.end(), self.scale);
        let font = Font::MARK.scaled(s);
        let beside = |at: Point, by: f32| (at + pt(by * s, font.baseline_offset()), Anchor::Start);
        match self.fate {
            ArrowState::Lost | ArrowState::ReceiverDown => beside(end, 12.0),
            // On the sender's side of the seam.
            ArrowState::Cut { along, .. } if along.x.abs() > along.y.abs() => {
                let away = if self.direction().y > 0.0 { -5.0 } else { 5.0 };
                beside(end + pt(0.0, away * s), 8.0)
            }
            ArrowState::Cut { .. } => {
                let (x, anchor) = if self.direction().x > 0.0 { (-3.0, Anchor::End) } else { (3.0, Anchor::Start) };
                (end + pt(x, 15.0) * s, anchor)
            }
            ArrowState::InFlight => beside(end, 14.0),
            ArrowState::Held { .. } => (end + pt(0.0, -18.0 * s), Anchor::Middle),
            _ => {
                let middle = self.start().lerp(self.tip(), 0.58);
                // To the right of a steep line, above a flat one.
                let is_flat = self.direction().x.abs() > 0.8;
                if is_flat { (middle - pt(0.0, 7.0 * s), Anchor::Middle) } else { beside(middle, 7.0) }
            }
        }
    }
}

/// An arrow with the color of its message.
#[derive(Clone, Copy)]
struct ColoredArrow<'a> {
    spec: ArrowSpec<'a>,
    color: Tone,
}

impl<'a> Deref for ColoredArrow<'a> {
    type Target = ArrowSpec<'a>;

    fn deref(&self) -> &ArrowSpec<'a> {
        &self.spec
    }
}

impl ColoredArrow<'_> {
    fn stroke(&self) -> Stroke {
        let width = match self.emphasis {
            ArrowEmphasis::Path | ArrowEmphasis::Offending => 4.0,
            _ => self.family.line_width(),
        };
        let dash = if self.presence == ArrowPresence::Future { Dash::Dots } else { Dash::None };
        Stroke::new(self.tone(), width).dash(dash)
    }

    /// Heads and tails grow with a line that is emphasised, else it would swallow them.
    fn sign_scale(&self) -> f32 {
        match self.emphasis {
            ArrowEmphasis::Path | ArrowEmphasis::Offending => 1.5 * self.scale,
            ArrowEmphasis::None | ArrowEmphasis::Past | ArrowEmphasis::Future => self.scale,
        }
    }

    fn tone(&self) -> Tone {
        if self.emphasis == ArrowEmphasis::Offending { Tone::Hue(Hue::Red) } else { self.color }
    }
}

/// Draws one message.
pub fn arrow(list: &mut DisplayList, spec: &ArrowSpec) {
    colored_arrow(list, spec, spec.family.tone());
}

/// Like [`arrow`], in the color of the message instead of its family's.
pub(crate) fn colored_arrow(list: &mut DisplayList, spec: &ArrowSpec, color: Tone) {
    let spec = &ColoredArrow { spec: *spec, color };
    let opacity = match spec.presence {
        // An emphasised message is opaque even beyond the playhead.
        _ if matches!(spec.emphasis, ArrowEmphasis::Path | ArrowEmphasis::Offending) => 1.0,
        ArrowPresence::Full => 1.0,
        ArrowPresence::Future => FUTURE_OPACITY,
        ArrowPresence::Faded => UNKNOWN_OPACITY,
    };
    draw_emphasis(list, spec);
    list.faded(opacity, |list| {
        draw(list, spec);
        if !spec.label.is_empty() {
            let (at, anchor) = spec.label_place();
            let lost = matches!(spec.fate, ArrowState::Lost);
            let (font, tone) = if lost {
                (Font::MARK.weight(FontWeight::Label), Tone::TextHue(Hue::Red))
            } else {
                (Font::MARK.mono(), Tone::Ink1)
            };
            list.text(Text::new(spec.label, at, font.scaled(spec.scale), tone).anchor(anchor).halo(spec.ground));
        }
    });
}

/// A broad edge under the arrow, so that the arrow itself keeps its own colour.
fn draw_emphasis(list: &mut DisplayList, spec: &ColoredArrow) {
    let Some(tone) = spec.emphasis.tone().filter(|_| spec.emphasis != ArrowEmphasis::Offending) else { return };
    let (from, to) = spec.segment();
    // Fainter beyond the playhead, so that the past stands out.
    let (opacity, width) = if spec.presence == ArrowPresence::Future { (0.22, 4.0) } else { (0.35, 7.0) };
    list.faded(opacity, |list| list.line(from, to, Stroke::new(tone, width).round()));
}

fn draw(list: &mut DisplayList, spec: &ColoredArrow) {
    let (s, start, end, tip, direction) = (spec.scale, spec.start(), spec.end(), spec.tip(), spec.direction());
    let red = Tone::Hue(Hue::Red);
    match spec.fate {
        ArrowState::Delivered | ArrowState::Ignored => {
            draw_shaft(list, spec, start, shaft_end(spec, tip), Dash::None);
            draw_head(list, spec, tip, direction);
            draw_signs(list, spec);
        }
        ArrowState::InFlight => {
            if let Some(original) = spec.original {
                draw_original_arrival(list, spec, original);
                draw_delay_zigzag(list, spec, original);
            }
            // The lines are left out if the two marks nearly touch.
            if start.distance(tip) > 1.0 {
                draw_shaft(list, spec, start, end, Dash::None);
                draw_shaft(list, spec, end, shaft_end(spec, tip), Dash::Flight);
                draw_head(list, spec, tip, direction);
            }
            // The token has the shape of the tail; close to the sender it is the tail.
            if free_length(spec) > spec.from_reach + 10.0 * s {
                draw_tail(list, spec);
            }
            colored_token(list, end, direction, (spec.family, spec.color), spec.verdict, s);
        }
        ArrowState::Lost | ArrowState::ReceiverDown => {
            let stop = if spec.fate == ArrowState::Lost { end } else { end - direction * (3.0 * s) };
            draw_shaft(list, spec, start, stop, Dash::None);
            draw_signs(list, spec);
            list.glyph(Glyph::new(GlyphKind::Lost, end, red).size(16.0 * s));
        }
        ArrowState::Cut { along, .. } => {
            draw_shaft(list, spec, start, end, Dash::None);
            let half_bar = along.unit() * (5.0 * s);
            list.line(end - half_bar, end + half_bar, Stroke::new(spec.tone(), 2.5));
            draw_signs(list, spec);
        }
        ArrowState::Duplicated { second, count } => {
            let side = direction.perp() * (2.5 * s);
            let copy = ArrowSpec { fate: ArrowState::Delivered, verdict: None, ..spec.spec };
            for (to, side) in [(spec.to, side * -1.0), (second, side)] {
                // Copies that arrive at one place stay parallel; otherwise each points at its own arrival.
                let aim = if second == spec.to { to + side } else { to };
                draw(list, &ColoredArrow { spec: ArrowSpec { from: spec.from + side, to: aim, ..copy }, ..*spec });
            }
            // Both say the same: the verdict is drawn once, between them.
            if let Some(verdict) = spec.verdict {
                let middle = spec.from.lerp(spec.to.lerp(second, 0.5), 0.58);
                list.glyph(Glyph::new(verdict.glyph(), middle, spec.tone()).size(14.0 * s).on(spec.ground));
            }
            // Outside of the second copy, near its start.
            let normal = direction.perp();
            let on_line = (spec.from + side).lerp(if second == spec.to { second + side } else { second }, 0.3);
            let (offset, anchor) = match normal.x {
                x if x > 0.5 => (6.0, Anchor::Start),
                x if x < -0.5 => (6.0, Anchor::End),
                _ => (10.0, Anchor::Middle),
            };
            let font = Font::MARK.mono().scaled(s);
            let at = on_line + normal * (offset * s) + pt(0.0, font.baseline_offset());
            list.text(Text::new(format!("×{count}"), at, font, Tone::Ink1).anchor(anchor).halo(spec.ground));
        }
        ArrowState::Held { steps } => {
            draw_shaft(list, spec, start, end, Dash::None);
            colored_token(list, end, direction, (spec.family, spec.color), spec.verdict, s);
            draw_held_sign(list, spec, end, steps);
        }
        ArrowState::Delayed { original } => {
            draw_original_arrival(list, spec, original);
            draw(list, &ColoredArrow { spec: ArrowSpec { fate: ArrowState::Delivered, ..spec.spec }, ..*spec });
            draw_delay_zigzag(list, spec, original);
        }
        ArrowState::Overtook { crossing } => {
            draw_shaft(list, spec, start, shaft_end(spec, tip), Dash::None);
            draw_head(list, spec, tip, direction);
            draw_signs(list, spec);
            list.circle(crossing, 8.0 * s, Some(Fill::Solid(spec.ground)), None);
            list.glyph(Glyph::new(GlyphKind::Swap, crossing, Tone::Hue(Hue::Slate)).size(14.0 * s));
        }
        ArrowState::Forged => {
            draw_forged_shaft(list, spec, start, shaft_end(spec, tip));
            draw_head(list, spec, tip, direction);
            draw_signs(list, spec);
            let middle = bolt_centre(spec);
            let edge = Stroke::new(red, 1.5);
            list.circle(middle, 8.5 * s, Some(Fill::Solid(spec.ground)), Some(edge));
            list.glyph(Glyph::new(GlyphKind::Bolt, middle, red).size(12.0 * s));
        }
        ArrowState::Buffered { delivered } => {
            draw_shaft(list, spec, start, end, Dash::None);
            draw_signs(list, spec);
            let tray = end + direction * (6.0 * s);
            list.glyph(Glyph::new(GlyphKind::Tray, tray, spec.tone()).size(16.0 * s));
            if delivered {
                list.line(tray + direction * (7.0 * s), tip, Stroke::new(spec.tone(), 2.0));
            }
        }
    }
}

/// A filled or hollow head is 8 long and starts where the line ends; the line runs to the point of an open one.
fn shaft_end(spec: &ColoredArrow, tip: Point) -> Point {
    let head_length = if spec.family == ArrowFamily::Control { 0.0 } else { 8.0 * spec.sign_scale() };
    tip - spec.direction() * head_length.min(spec.start().distance(tip))
}

fn draw_shaft(list: &mut DisplayList, spec: &ColoredArrow, from: Point, to: Point, dash: Dash) {
    if (to - from).length() < 0.5 {
        return;
    }
    let mut stroke = spec.stroke();
    if dash != Dash::None {
        stroke.dash = dash;
    }
    for (side, stroke) in strands(spec, stroke) {
        list.line(from + side, to + side, stroke);
    }
}

fn draw_forged_shaft(list: &mut DisplayList, spec: &ColoredArrow, from: Point, to: Point) {
    let mut points = zigzag(from, to, 2.4 * spec.scale, 5.0 * spec.scale);
    points[0] = from;
    if let Some(last) = points.last_mut() {
        *last = to;
    }
    for (side, stroke) in strands(spec, spec.stroke()) {
        list.polyline(points.iter().map(|&p| p + side).collect(), stroke);
    }
}

/// Centre of a forged message's bolt.
fn bolt_centre(spec: &ColoredArrow) -> Point {
    spec.start().lerp(spec.tip(), 0.58)
}

/// A client's line is double: two thin strands, so that whatever lies between them stays to be seen.
fn strands(spec: &ColoredArrow, stroke: Stroke) -> Vec<(Point, Stroke)> {
    if spec.family != ArrowFamily::Client {
        return vec![(Point::default(), stroke)];
    }
    let side = spec.direction().perp() * (1.45 * spec.scale);
    let thin = Stroke { width: stroke.width * 0.56, ..stroke };
    vec![(side, thin), (side * -1.0, thin)]
}

fn draw_head(list: &mut DisplayList, spec: &ColoredArrow, tip: Point, direction: Point) {
    let (s, tone) = (spec.sign_scale(), spec.tone());
    match spec.family {
        ArrowFamily::Control => draw_chevron(list, tip, direction, s, Stroke::new(tone, 1.5)),
        ArrowFamily::Answer => {
            let edge = Stroke::new(tone, 1.5).round();
            list.path(triangle(tip, direction, s), Some(Fill::Solid(spec.ground)), Some(edge));
        }
        _ => list.fill_path(triangle(tip, direction, s), Fill::Solid(tone)),
    }
}

fn triangle(tip: Point, direction: Point, scale: f32) -> Path {
    let (back, side) = (tip - direction * (8.0 * scale), direction.perp() * (3.6 * scale));
    Path::polygon(&[tip, back + side, back - side])
}

fn draw_chevron(list: &mut DisplayList, tip: Point, direction: Point, scale: f32, stroke: Stroke) {
    let (back, side) = (tip - direction * (6.0 * scale), direction.perp() * (3.4 * scale));
    list.polyline(vec![back + side, tip, back - side], stroke);
}

/// Length of the line from the sender that is free of other marks.
fn free_length(spec: &ColoredArrow) -> f32 {
    let (s, from) = (spec.scale, spec.from);
    match spec.fate {
        ArrowState::InFlight | ArrowState::Held { .. } => from.distance(spec.end()) - 10.0 * s,
        ArrowState::Lost | ArrowState::ReceiverDown => from.distance(spec.end()) - 5.0 * s,
        ArrowState::Overtook { crossing } => from.distance(crossing) - 7.0 * s,
        ArrowState::Forged => from.distance(bolt_centre(spec)) - 8.5 * s,
        // A slanted line meets the bar at an angle, so the bar reaches back a little.
        ArrowState::Cut { .. } => from.distance(spec.end()) - 4.0 * s,
        ArrowState::Buffered { .. } => from.distance(spec.end()),
        ArrowState::Delivered | ArrowState::Duplicated { .. } | ArrowState::Delayed { .. } | ArrowState::Ignored => {
            from.distance(spec.tip()) - 8.0 * s
        }
    }
}

/// Distance of a sign from the sender: this fraction of the path, at least 15 px, but clear of what follows on the
/// line.
fn sign_distance(spec: &ColoredArrow, fraction: f32, half_size: f32) -> f32 {
    let (s, free_px) = (spec.scale, free_length(spec));
    let middle = 0.5 * (free_px + spec.from_reach + s);
    (fraction * spec.from.distance(spec.to)).max(15.0 * s).min((free_px - (half_size + 1.5) * s).max(middle))
}

/// The tail, and the verdict of an answer whose token does not carry it.
fn draw_signs(list: &mut DisplayList, spec: &ColoredArrow) {
    draw_tail(list, spec);
    if let Some(verdict) = spec.verdict {
        let centre = spec.from + spec.direction() * sign_distance(spec, 0.42, 5.25);
        list.glyph(Glyph::new(verdict.glyph(), centre, spec.tone()).size(16.0 * spec.scale).on(spec.ground));
    }
}

fn draw_tail(list: &mut DisplayList, spec: &ColoredArrow) {
    let fill = Fill::Solid(spec.tone());
    let at = spec.from + spec.direction() * sign_distance(spec, 0.3, 4.0);
    match spec.family {
        ArrowFamily::Payload => {
            // As large as the diamond looks, which is 8 from point to point.
            let side = 7.0 * spec.sign_scale();
            list.fill_rect(Rect::centred(at, side, side), fill);
        }
        ArrowFamily::Special => list.fill_path(diamond(at, 4.0 * spec.sign_scale()), fill),
        ArrowFamily::Ask | ArrowFamily::Answer | ArrowFamily::Control | ArrowFamily::Client => {}
    }
}

/// Draws a zigzag on one side of a held token, and on the other a pause sign with the number of steps it has been held.
fn draw_held_sign(list: &mut DisplayList, spec: &ColoredArrow, at: Point, steps: u32) {
    let s = spec.scale;
    let is_flat = spec.direction().x.abs() > 0.7;
    let (a, b) = if is_flat { (pt(-9.0, -13.0), pt(9.0, -13.0)) } else { (pt(-13.0, 9.0), pt(-13.0, -9.0)) };
    list.polyline(zigzag(at + a * s, at + b * s, -2.0 * s, 3.0 * s), Stroke::new(spec.tone(), 1.25));
    let bars = at + if is_flat { pt(0.0, 12.5) } else { pt(13.0, 0.0) } * s;
    for x in [-2.0, 2.0] {
        list.line(bars + pt(x, -3.5) * s, bars + pt(x, 3.5) * s, Stroke::new(Tone::Ink0, 2.0));
    }
    let count = Text::new(steps.to_string(), bars + pt(6.0, 3.5) * s, Font::MARK.mono().scaled(s), Tone::Ink1);
    list.text(count.halo(spec.ground));
}

/// Draws where a delayed message would have arrived.
fn draw_original_arrival(list: &mut DisplayList, spec: &ColoredArrow, original: Point) {
    let s = spec.scale;
    let direction = (original - spec.from).unit();
    let tip = original - direction * (spec.to_reach.min(4.0) + 0.6 * s);
    let line = Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots);
    list.line(spec.from.lerp(original, 0.3), tip - direction * (8.0 * s), line);
    let edge = Stroke::new(Tone::Ink2, 1.25).round();
    list.path(triangle(tip, direction, s), Some(Fill::Solid(spec.ground)), Some(edge));
}

/// Draws a zigzag from the original arrival to the delayed one.
fn draw_delay_zigzag(list: &mut DisplayList, spec: &ColoredArrow, original: Point) {
    let s = spec.scale;
    let back = spec.direction() * (10.0 * s);
    let (from, to) = (original - back, spec.to - back);
    let length = from.distance(to);
    if length > 16.0 * s {
        let points = zigzag(from.lerp(to, 7.0 * s / length), to.lerp(from, 5.0 * s / length), 2.5 * s, 2.6 * s);
        list.polyline(points, Stroke::new(Tone::Ink0, 1.25));
    }
}
