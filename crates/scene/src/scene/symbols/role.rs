//! Ring around a process, and the sign above it: the role that it plays.

use crate::model::RoleStyle;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Path, Point, pt};
use crate::scene::draw::theme::{Hue, Tone};

/// Draws the disc of a process with the ring of its role. A leader is superseded if another one leads in a later term.
pub(in crate::scene) fn draw_role_disc(
    list: &mut DisplayList,
    (at, radius): (Point, f32),
    (style, superseded): (RoleStyle, bool),
    fill: Tone,
    scale: f32,
) {
    let ink = Stroke::new(Tone::Ink0, 2.0);
    let hue = |hue| Stroke::new(Tone::Hue(hue), 2.0);
    let (edge, outer) = match style {
        RoleStyle::Leader if superseded => {
            let gaps = hue(Hue::Amber).dash(Dash::Gaps);
            (gaps, Some(gaps))
        }
        RoleStyle::Leader => (hue(Hue::Amber), Some(hue(Hue::Amber))),
        RoleStyle::Candidate => (hue(Hue::Magenta).dash(Dash::CandidateRing), None),
        RoleStyle::Holder => (hue(Hue::Magenta), Some(hue(Hue::Magenta))),
        RoleStyle::Informed => (hue(Hue::Green), None),
        RoleStyle::Retired => (ink.dash(Dash::Dots), None),
        RoleStyle::Plain | RoleStyle::Coordinator => (ink, None),
    };
    list.circle(at, radius, Some(Fill::Solid(fill)), Some(edge));
    if let Some(outer) = outer {
        list.circle(at, radius + 4.0 * scale, None, Some(outer));
    }
}

/// Draws the sign of a role above a disc, whose upper edge is at `above`. A raised hand stands `lift` higher.
pub(in crate::scene) fn draw_role_sign(
    list: &mut DisplayList,
    above: Point,
    (style, superseded): (RoleStyle, bool),
    lift: f32,
    scale: f32,
) {
    match style {
        RoleStyle::Leader => {
            let kind = if superseded { GlyphKind::CrownHollow } else { GlyphKind::Crown };
            list.glyph(Glyph::new(kind, above, Tone::Hue(Hue::Amber)).size(22.0 * scale));
        }
        RoleStyle::Candidate => {
            list.glyph(Glyph::new(GlyphKind::Hand, above - pt(0.0, lift * scale), Tone::Hue(Hue::Magenta)));
        }
        RoleStyle::Coordinator => {
            let (foot, top) = (above + pt(-3.0, 4.0) * scale, above + pt(-3.0, -12.0) * scale);
            let flag = [top, top + pt(11.0, 3.5) * scale, top + pt(0.0, 7.0) * scale];
            list.line(foot, top, Stroke::new(Tone::Ink0, 1.75).round());
            list.fill_path(Path::polygon(&flag), Fill::Solid(Tone::Ink0));
        }
        _ => {}
    }
}
