//! Process discs on the playhead, each at the end of its lane.

use super::labels::Labels;
use super::layout::Layout;
use crate::model::{ProcessId, RoleStyle};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, fit_name, shorten_name};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::symbols::role::{draw_role_disc, draw_role_sign};
use crate::scene::words::sentence;
use crate::sim::{Host, ProcessStatus};

/// Opacity of a process of which nothing is known.
const UNKNOWN_OPACITY: f32 = 0.26;
/// Longest name that stands in a disc, in letters.
const MAX_DISC_LETTERS: usize = 2;
/// Width of the longest box for a name, px on a laptop. What is longer is cut.
const MAX_NAME_WIDTH: f32 = 96.0;
/// Radius of the smallest disc that holds a name, px.
const MIN_NAMED_RADIUS: f32 = 8.0;
const MIN_PRESENTING_RADIUS: f32 = 12.0;

/// Draws the processes on the playhead. `highlighted`: the one that a question is about.
pub fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    highlighted: Option<ProcessId>,
    labels: &mut Labels<'_>,
) {
    for &(process, across) in layout.lanes() {
        let unknown = input.viewpoint().is_some_and(|viewpoint| viewpoint.process != process);
        match unknown {
            true => list.faded(UNKNOWN_OPACITY, |list| {
                draw_on_playhead(list, input, layout, (process, across), highlighted == Some(process))
            }),
            false => draw_on_playhead(list, input, layout, (process, across), highlighted == Some(process)),
        }
        let at = layout.point(layout.playhead(), across);
        labels.block(at, layout.disc_radius() + 2.0);
        if layout.disc_radius() < MIN_NAMED_RADIUS {
            // Too small for a hit area; the lane has one.
            continue;
        }
        let description = sentence::hit(input, HitTarget::Process(process.0));
        list.hit(HitShape::Circle(at, layout.disc_radius().max(12.0)), HitTarget::Process(process.0), description);
    }
}

fn draw_on_playhead(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    (process, across): (ProcessId, f32),
    is_highlighted: bool,
) {
    let (at, radius) = (layout.point(layout.playhead(), across), layout.disc_radius());
    if radius < if layout.is_presenting() { MIN_PRESENTING_RADIUS } else { MIN_NAMED_RADIUS } {
        let (fill, edge) = role_style(input.world.style(process));
        let fill = if is_highlighted { Fill::Solid(Tone::Selection) } else { fill };
        return list.circle(at, radius, Some(fill), Some(edge));
    }
    // Hides the playhead's line around the disc.
    list.circle(at, radius + 2.0, Some(Fill::Solid(Tone::Panel)), None);
    let crown_height = radius * 34.0 / 22.0;
    let placement = DiscPlacement::Playhead {
        is_highlighted,
        is_under_flag: at.y - crown_height < layout.now_flag_bottom(),
        is_presenting: layout.is_presenting(),
    };
    self::draw_process(list, input, process, (at, radius), placement);
}

/// Where a process is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiscPlacement {
    Playhead {
        is_highlighted: bool,
        /// Whether the playhead's flag leaves no space for a crown above the disc.
        is_under_flag: bool,
        is_presenting: bool,
    },
    /// In a ring or tree, which has less space: a candidate's raised hand is left out, because its dashed ring says the
    /// same.
    Shape { is_highlighted: bool },
}

/// Draws a process with its role, its name and the sign of its fault.
pub fn draw_process(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    process: ProcessId,
    (at, radius): (Point, f32),
    placement: DiscPlacement,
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
        _ if matches!(
            placement,
            DiscPlacement::Shape { is_highlighted: true } | DiscPlacement::Playhead { is_highlighted: true, .. }
        ) =>
        {
            Tone::Selection
        }
        _ if is_down => Tone::Raised,
        RoleStyle::Leader => Tone::Tint(Hue::Amber),
        RoleStyle::Informed => Tone::Tint(Hue::Green),
        RoleStyle::Holder | RoleStyle::Candidate => Tone::Tint(Hue::Magenta),
        _ => Tone::Canvas,
    };
    let name_font = Font::new(0.82 * radius).weight(FontWeight::Id);
    let name_width = input.measure.width(&process.to_string(), name_font);
    if !matches!(placement, DiscPlacement::Shape { .. }) && process.to_string().chars().count() > MAX_DISC_LETTERS {
        // A long name stands in a box.
        let area = Rect::centred(at, (name_width + 0.7 * radius).min(MAX_NAME_WIDTH * scale), 1.64 * radius);
        let (fill, edge) = if is_down { role_style(RoleStyle::Retired) } else { role_style(style) };
        list.rect(area.inflate(2.0), 9.0, Some(Fill::Solid(Tone::Panel)), None);
        list.rect(area, 8.0, Some(fill), Some(edge));
        let (font, name) = (name_font, process.to_string());
        let name = shorten_name(input.measure, &name, font, area.w - 0.4 * radius);
        list.text(Text::new(name, at + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle());
        return draw_fault_sign(list, input, host, at + pt(0.5 * area.w, -0.82 * radius), scale);
    }
    if is_down {
        let edge = Stroke::new(Tone::Ink2, 2.0).dash(Dash::Of(3.0, 3.0));
        list.circle(at, radius, Some(Fill::Solid(fill)), Some(edge));
    } else {
        draw_role_disc(list, (at, radius), role, fill, scale);
        let above = at - pt(0.0, radius + 2.0 * scale);
        match (style, placement) {
            (RoleStyle::Candidate, DiscPlacement::Shape { .. }) => {}
            // Straight above, the sign might overlap the playhead's flag.
            (RoleStyle::Candidate, _) => draw_role_sign(list, at - pt(0.95, 0.7) * radius, role, 8.0, scale),
            (_, DiscPlacement::Playhead { is_under_flag: true, .. }) => {
                draw_role_sign(list, at - pt(0.85, 0.8) * radius, role, 8.0, scale)
            }
            _ => draw_role_sign(list, above, role, 8.0, scale),
        }
    }
    let min_font_size =
        if matches!(placement, DiscPlacement::Playhead { is_presenting: true, .. }) { 22.0 } else { 0.0 };
    draw_name(list, input, process, (at, radius), min_font_size, if is_down { Tone::Ink2 } else { Tone::Ink0 });
    draw_fault_sign(list, input, host, at + pt(0.8, -0.8) * radius, scale);
}

/// Look of a small disc or box by its role. Fill, edge and pattern tell roles apart, also without colours.
pub fn role_style(style: RoleStyle) -> (Fill, Stroke) {
    let ink = Stroke::new(Tone::Ink0, 1.5);
    let (tint, hue) = (|hue| Fill::Solid(Tone::Tint(hue)), |hue, width| Stroke::new(Tone::Hue(hue), width));
    match style {
        RoleStyle::Informed => (tint(Hue::Green), hue(Hue::Green, 1.75)),
        RoleStyle::Leader => (tint(Hue::Amber), hue(Hue::Amber, 3.5)),
        RoleStyle::Holder => (tint(Hue::Magenta), hue(Hue::Magenta, 3.5)),
        RoleStyle::Candidate => (Fill::Solid(Tone::Canvas), hue(Hue::Magenta, 1.75).dash(Dash::Of(6.0, 3.0))),
        RoleStyle::Coordinator => (Fill::Solid(Tone::Canvas), Stroke::new(Tone::Ink0, 3.0)),
        RoleStyle::Retired => (Fill::Solid(Tone::Raised), ink.dash(Dash::Dots)),
        RoleStyle::Plain => (Fill::Solid(Tone::Canvas), ink.dash(Dash::Of(3.0, 2.5))),
    }
}

/// Draws beside a process that it is down, pauses or is byzantine.
fn draw_fault_sign(list: &mut DisplayList, input: &SceneInput<'_>, host: &Host, centre: Point, scale: f32) {
    let sign = match host.status() {
        ProcessStatus::Crashed => Some((GlyphKind::Crash, Hue::Red)),
        ProcessStatus::Paused => Some((GlyphKind::Pause, Hue::Amber)),
        ProcessStatus::Up => {
            (input.viewpoint().is_none() && host.is_byzantine()).then_some((GlyphKind::Bolt, Hue::Red))
        }
    };
    if let Some((kind, hue)) = sign {
        list.circle(centre, 8.0 * scale, Some(Fill::Solid(Tone::Panel)), None);
        list.glyph(Glyph::new(kind, centre, Tone::Hue(hue)).size(13.0 * scale));
    }
}

/// Writes the name of a process into its disc, at least this large.
pub fn draw_name(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    process: ProcessId,
    (at, radius): (Point, f32),
    min_font_size: f32,
    ink: Tone,
) {
    let font = Font::new((0.91 * radius).max(min_font_size)).weight(FontWeight::Id);
    let name = process.to_string();
    // When presenting, a name may come close to the edge rather than shrink.
    let width = if min_font_size >= 22.0 { 1.8 } else { 1.5 } * radius;
    let (font, name) = fit_name(input.measure, &name, font, width);
    list.text(Text::new(name, at + pt(0.0, font.baseline_offset()), font, ink).middle());
}
