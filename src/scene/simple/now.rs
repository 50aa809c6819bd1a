//! Line of now: the processes stand on it, each at the end of its lane.

use super::layout::Layout;
use super::words::Words;
use crate::model::{ProcessId, RoleStyle};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, fit, fit_name};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::symbols::role::{role_disc, role_sign};
use crate::scene::words::sentence;
use crate::sim::{Host, ProcessStatus};

/// Opacity of a process of which nothing is known.
const UNKNOWN: f32 = 0.26;
/// Longest name that stands in a disc, in letters.
const LETTERS: usize = 2;
/// Width of the longest box for a name, px on a laptop. What is longer is cut.
const LONGEST_NAME: f32 = 96.0;
/// Radius of the smallest disc that holds a name, px.
const SMALLEST: f32 = 8.0;
const SMALLEST_IN_A_ROOM: f32 = 12.0;

/// Draws the processes on the line of now. `lit`: the one that a question is about.
pub fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    lit: Option<ProcessId>,
    words: &mut Words<'_>,
) {
    for &(process, across) in layout.lanes() {
        let unknown = input.viewpoint().is_some_and(|viewpoint| viewpoint.process != process);
        match unknown {
            true => list.faded(UNKNOWN, |list| disc(list, input, layout, (process, across), lit == Some(process))),
            false => disc(list, input, layout, (process, across), lit == Some(process)),
        }
        let at = layout.point(layout.playhead(), across);
        words.block(at, layout.disc() + 2.0);
        if layout.disc() < SMALLEST {
            // Its lane can be pointed at.
            continue;
        }
        let says = sentence::hit(input, HitTarget::Process(process.0));
        list.hit(HitShape::Circle(at, layout.disc().max(12.0)), HitTarget::Process(process.0), says);
    }
}

fn disc(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    (process, across): (ProcessId, f32),
    is_lit: bool,
) {
    let (at, radius) = (layout.point(layout.playhead(), across), layout.disc());
    if radius < if layout.is_room() { SMALLEST_IN_A_ROOM } else { SMALLEST } {
        let (fill, edge) = role_style(input.world.style(process));
        let fill = if is_lit { Fill::Solid(Tone::Selection) } else { fill };
        return list.circle(at, radius, Some(fill), Some(edge));
    }
    // The line of now ends at the disc.
    list.circle(at, radius + 2.0, Some(Fill::Solid(Tone::Panel)), None);
    let crown = radius * 34.0 / 22.0;
    let place = Place::Now { is_lit, is_under_sign: at.y - crown < layout.now_sign(), is_room: layout.is_room() };
    self::process(list, input, process, (at, radius), place);
}

/// Place at which a process is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Now {
        is_lit: bool,
        /// Whether the sign of now leaves no space for a crown above the disc.
        is_under_sign: bool,
        is_room: bool,
    },
    /// In a ring or tree, which has less room: a raised hand is left out there, because the dashed ring says the same.
    Shape { is_lit: bool },
}

/// Draws a process with its role, its name and the sign of its fault.
pub fn process(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    process: ProcessId,
    (at, radius): (Point, f32),
    place: Place,
) {
    let Some(host) = input.world.host(process) else { return };
    let scale = radius / 22.0;
    let is_down = host.status() == ProcessStatus::Crashed;
    if input.selection == Selection::Process(process) || input.hover == Some(HitTarget::Process(process.0)) {
        let tone = if input.selection == Selection::Process(process) { Tone::Selection } else { Tone::Hairline };
        list.circle(at, radius + 9.0 * scale, Some(Fill::Solid(tone)), None);
    }
    let style = if is_down { RoleStyle::Retired } else { input.world.style(process) };
    let role = (style, !is_down && input.is_superseded(&input.world, process));
    let fill = match style {
        _ if matches!(place, Place::Shape { is_lit: true } | Place::Now { is_lit: true, .. }) => Tone::Selection,
        _ if is_down => Tone::Raised,
        RoleStyle::Leader => Tone::Tint(Hue::Amber),
        RoleStyle::Informed => Tone::Tint(Hue::Green),
        RoleStyle::Holder | RoleStyle::Candidate => Tone::Tint(Hue::Magenta),
        _ => Tone::Canvas,
    };
    let letters = Font::new(0.82 * radius).weight(FontWeight::Id);
    let length = input.measure.width(&process.to_string(), letters);
    if !matches!(place, Place::Shape { .. }) && process.to_string().chars().count() > LETTERS {
        // A long name stands in a box.
        let area = Rect::centred(at, (length + 0.7 * radius).min(LONGEST_NAME * scale), 1.64 * radius);
        let (fill, edge) = if is_down { role_style(RoleStyle::Retired) } else { role_style(style) };
        list.rect(area.inflate(2.0), 9.0, Some(Fill::Solid(Tone::Panel)), None);
        list.rect(area, 8.0, Some(fill), Some(edge));
        let (font, name) = (letters, process.to_string());
        let name = fit(input.measure, &name, font, area.w - 0.4 * radius);
        list.text(Text::new(name, at + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle());
        return sign(list, input, host, at + pt(0.5 * area.w, -0.82 * radius), scale);
    }
    if is_down {
        let edge = Stroke::new(Tone::Ink2, 2.0).dash(Dash::Of(3.0, 3.0));
        list.circle(at, radius, Some(Fill::Solid(fill)), Some(edge));
    } else {
        role_disc(list, (at, radius), role, fill, scale);
        let above = at - pt(0.0, radius + 2.0 * scale);
        match (style, place) {
            (RoleStyle::Candidate, Place::Shape { .. }) => {}
            // Straight above it might reach into the sign of now.
            (RoleStyle::Candidate, _) => role_sign(list, at - pt(0.95, 0.7) * radius, role, 8.0, scale),
            (_, Place::Now { is_under_sign: true, .. }) => {
                role_sign(list, at - pt(0.85, 0.8) * radius, role, 8.0, scale)
            }
            _ => role_sign(list, above, role, 8.0, scale),
        }
    }
    let least = if matches!(place, Place::Now { is_room: true, .. }) { 22.0 } else { 0.0 };
    write_name(list, input, process, (at, radius), least, if is_down { Tone::Ink2 } else { Tone::Ink0 });
    sign(list, input, host, at + pt(0.8, -0.8) * radius, scale);
}

/// Look of a small disc or box by its role. Fill, edge and pattern tell roles apart, also without colours.
pub fn role_style(style: RoleStyle) -> (Fill, Stroke) {
    let slate = Stroke::new(Tone::Ink0, 1.5);
    let (tint, hue) = (|hue| Fill::Solid(Tone::Tint(hue)), |hue, width| Stroke::new(Tone::Hue(hue), width));
    match style {
        RoleStyle::Informed => (tint(Hue::Green), hue(Hue::Green, 1.75)),
        RoleStyle::Leader => (tint(Hue::Amber), hue(Hue::Amber, 3.5)),
        RoleStyle::Holder => (tint(Hue::Magenta), hue(Hue::Magenta, 3.5)),
        RoleStyle::Candidate => (Fill::Solid(Tone::Canvas), hue(Hue::Magenta, 1.75).dash(Dash::Of(6.0, 3.0))),
        RoleStyle::Coordinator => (Fill::Solid(Tone::Canvas), Stroke::new(Tone::Ink0, 3.0)),
        RoleStyle::Retired => (Fill::Solid(Tone::Raised), slate.dash(Dash::Dots)),
        RoleStyle::Plain => (Fill::Solid(Tone::Canvas), slate.dash(Dash::Of(3.0, 2.5))),
    }
}

/// Draws beside a process that it is down, pauses or is byzantine.
fn sign(list: &mut DisplayList, input: &SceneInput<'_>, host: &Host, beside: Point, scale: f32) {
    let sign = match host.status() {
        ProcessStatus::Crashed => Some((GlyphKind::Crash, Hue::Red)),
        ProcessStatus::Paused => Some((GlyphKind::Pause, Hue::Amber)),
        ProcessStatus::Up => {
            (input.viewpoint().is_none() && host.is_byzantine()).then_some((GlyphKind::Bolt, Hue::Red))
        }
    };
    if let Some((kind, hue)) = sign {
        list.circle(beside, 8.0 * scale, Some(Fill::Solid(Tone::Panel)), None);
        list.glyph(Glyph::new(kind, beside, Tone::Hue(hue)).size(13.0 * scale));
    }
}

/// Writes the name of a process into its disc, at least this large.
pub fn write_name(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    process: ProcessId,
    (at, radius): (Point, f32),
    least: f32,
    ink: Tone,
) {
    let font = Font::new((0.91 * radius).max(least)).weight(FontWeight::Id);
    let name = process.to_string();
    // In a room a name may come closer to the edge than be too small.
    let width = if least >= 22.0 { 1.8 } else { 1.5 } * radius;
    let (font, name) = fit_name(input.measure, &name, font, width);
    list.text(Text::new(name, at + pt(0.0, font.baseline_offset()), font, ink).middle());
}
