//! Message tokens: the small shapes that move along a link.

use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};

/// Kind of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ArrowFamily {
    /// Request, prepare, vote request.
    Ask,
    /// Promise, vote, reply: hollow head and a verdict.
    Answer,
    /// Entries, a write, multicast data: square tail.
    Payload,
    /// Heartbeat, commit index: a thin line with an open head.
    Control,
    /// Marker, token, view change: diamond tail.
    Special,
    /// To and from clients: a double line.
    Client,
}

impl ArrowFamily {
    pub const ALL: [ArrowFamily; 6] = [
        ArrowFamily::Ask,
        ArrowFamily::Answer,
        ArrowFamily::Payload,
        ArrowFamily::Control,
        ArrowFamily::Special,
        ArrowFamily::Client,
    ];

    pub fn tone(self) -> Tone {
        match self {
            ArrowFamily::Ask | ArrowFamily::Answer => Tone::Hue(Hue::Blue),
            ArrowFamily::Payload => Tone::Hue(Hue::Green),
            ArrowFamily::Control => Tone::Hue(Hue::Slate),
            ArrowFamily::Special => Tone::Hue(Hue::Magenta),
            ArrowFamily::Client => Tone::Ink0,
        }
    }

    pub(in crate::scene) fn line_width(self) -> f32 {
        if self == ArrowFamily::Control { 1.25 } else { 2.0 }
    }
}

/// Verdict of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Verdict {
    Yes,
    No,
    Same,
}

impl Verdict {
    pub fn glyph(self) -> GlyphKind {
        match self {
            Verdict::Yes => GlyphKind::Plus,
            Verdict::No => GlyphKind::Minus,
            Verdict::Same => GlyphKind::Equal,
        }
    }
}

/// A message on its way, as the diagram and the arena draw it. Radius 6 at scale 1.
pub fn token(
    list: &mut DisplayList,
    at: Point,
    direction: Point,
    family: ArrowFamily,
    verdict: Option<Verdict>,
    scale: f32,
) {
    colored_token(list, at, direction, (family, family.tone()), verdict, scale);
}

/// Like [`token`], in the color of the message instead of its family's.
pub(in crate::scene) fn colored_token(
    list: &mut DisplayList,
    at: Point,
    direction: Point,
    (family, tone): (ArrowFamily, Tone),
    verdict: Option<Verdict>,
    scale: f32,
) {
    let (s, forward) = (scale, direction.unit());
    let (solid, hollow) = (Fill::Solid(tone), Fill::Solid(Tone::Canvas));
    let draw_nose = |list: &mut DisplayList| {
        let (back, side) = (at + forward * (4.2 * s), forward.perp() * (3.8 * s));
        list.fill_path(Path::polygon(&[back - side, at + forward * (10.8 * s), back + side]), solid);
    };
    match family {
        ArrowFamily::Ask => {
            draw_nose(list);
            list.circle(at, 6.0 * s, Some(solid), None);
        }
        ArrowFamily::Answer => {
            draw_nose(list);
            list.circle(at, 6.0 * s, Some(hollow), Some(Stroke::new(tone, 2.0)));
            let draw_bar =
                |list: &mut DisplayList, a: Point, b: Point| list.line(at + a * s, at + b * s, Stroke::new(tone, 2.0));
            match verdict {
                Some(Verdict::Yes) => {
                    draw_bar(list, pt(-3.0, 0.0), pt(3.0, 0.0));
                    draw_bar(list, pt(0.0, -3.0), pt(0.0, 3.0));
                }
                Some(Verdict::No) => draw_bar(list, pt(-3.0, 0.0), pt(3.0, 0.0)),
                Some(Verdict::Same) => {
                    draw_bar(list, pt(-2.8, -1.6), pt(2.8, -1.6));
                    draw_bar(list, pt(-2.8, 1.6), pt(2.8, 1.6));
                }
                None => {}
            }
        }
        ArrowFamily::Payload => {
            draw_nose(list);
            list.rect(Rect::centred(at, 11.0 * s, 11.0 * s), s, Some(solid), None);
        }
        ArrowFamily::Control => {
            let edge = Stroke::new(tone, 1.25);
            list.circle(at, 4.5 * s, Some(hollow), Some(edge));
            let (tip, side) = (at + forward * (1.3 * s), forward.perp() * (2.0 * s));
            list.polyline(vec![tip - forward * (2.2 * s) + side, tip, tip - forward * (2.2 * s) - side], edge);
        }
        ArrowFamily::Special => list.fill_path(diamond(at, 7.0 * s), solid),
        ArrowFamily::Client => {
            draw_nose(list);
            list.circle(at, 5.5 * s, Some(hollow), Some(Stroke::new(tone, 1.25)));
            list.circle(at, 2.6 * s, None, Some(Stroke::new(tone, 1.25)));
        }
    }
}

pub(super) fn diamond(at: Point, r: f32) -> Path {
    Path::polygon(&[at - pt(r, 0.0), at - pt(0.0, r), at + pt(r, 0.0), at + pt(0.0, r)])
}
