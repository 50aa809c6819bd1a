//! A grid of all processes, and above it how many have each role.

use crate::model::{ProcessId, Role, RoleStyle};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Hatch, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::run_view::rich_text::{Span, TextBlock, text_width};
use crate::scene::run_view::sizes::Sizes;
use crate::scene::words::sentence;

/// The role shown for a crashed process, which has no state to take one from.
const CRASHED: Role = Role { name: "crashed", style: RoleStyle::Retired };
/// The lines above the grid that are kept free for the counts.
const COUNT_LINES: usize = 4;

pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, sizes: &Sizes, area: Rect) {
    let processes = input.lanes();
    let line_height = 1.3 * sizes.label().size;
    for ((role, count), line) in role_counts(input, &processes).into_iter().take(COUNT_LINES).zip(0u8..) {
        let (left, radius) =
            (pt(area.x + 4.0, area.y + (f32::from(line) + 0.5) * line_height), 0.42 * sizes.label().size);
        draw_disc(list, (left + pt(radius, 0.0), radius), role, false);
        let spans = [
            Span::new(format!("{count} "), sizes.heading(), Tone::Ink0),
            Span::new(role.name, sizes.label(), Tone::Ink0),
        ];
        let width = area.w - 2.0 * radius - 10.0;
        TextBlock::wrapped(&spans, width).cut_to((width, 0.0)).draw_after(list, left + pt(2.0 * radius + 6.0, 0.0));
    }
    let top = area.y + COUNT_LINES as f32 * line_height + 4.0;
    let columns_at = |pitch: f32| ((area.w / pitch) as usize).max(1);
    let mut pitches = (3..=(44.0 * sizes.scale) as u16).rev().map(f32::from);
    let fits = |pitch: &f32| top + processes.len().div_ceil(columns_at(*pitch)) as f32 * pitch <= area.bottom();
    let pitch = pitches.find(fits).unwrap_or(3.0);
    let font = Font::new(if sizes.is_projector() { 22.0 } else { 11.0 }).weight(FontWeight::Id);
    for (index, process) in processes.iter().enumerate() {
        let (row, column) = (index / columns_at(pitch), index % columns_at(pitch));
        let (at, radius) = (pt(area.x + (column as f32 + 0.5) * pitch, top + (row as f32 + 0.5) * pitch), 0.43 * pitch);
        let target = HitTarget::Process(process.0);
        if input.selection == Selection::Process(*process) || input.hover == Some(target) {
            list.circle(at, radius + 3.0, Some(Fill::Solid(Tone::Ink2)), None);
        }
        draw_disc(list, (at, radius), role_of(input, *process), input.acting_process() == Some(*process));
        let name = process.to_string();
        if text_width(&name, font).max(font.size) <= 1.8 * radius {
            list.text(Text::new(name, at + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle());
        }
        list.hit(HitShape::Circle(at, radius), target, sentence::hit(input, target));
    }
}

fn role_of(input: &SceneInput<'_>, process: ProcessId) -> Role {
    let state = input.world.host(process).and_then(|host| host.state.as_ref());
    state.map_or(CRASHED, |state| input.world.algorithm().group_role(&**state))
}

/// How many of these processes have each role, starting with the most frequent.
pub fn role_counts(input: &SceneInput<'_>, processes: &[ProcessId]) -> Vec<(Role, u16)> {
    let mut counts: Vec<(Role, u16)> = Vec::new();
    for role in processes.iter().map(|process| role_of(input, *process)) {
        match counts.iter_mut().find(|(other, _)| *other == role) {
            Some((_, count)) => *count += 1,
            None => counts.push((role, 1)),
        }
    }
    counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    counts
}

/// Draws a process so that its fill, edge, and pattern tell its role, also without colors.
fn draw_disc(list: &mut DisplayList, (at, radius): (Point, f32), role: Role, is_highlighted: bool) {
    let ink = Stroke::new(Tone::Ink0, 1.25);
    let (tint, hue) = (|hue| Fill::Solid(Tone::Tint(hue)), |hue, width| Stroke::new(Tone::Hue(hue), width));
    let (fill, edge) = match role.style {
        _ if role == CRASHED => (Fill::Hatch(Hatch::Diagonal, Tone::Ink2), Stroke::new(Tone::Ink2, 1.5)),
        RoleStyle::Informed => (tint(Hue::Green), hue(Hue::Green, 2.0)),
        RoleStyle::Leader => (tint(Hue::Amber), hue(Hue::Amber, 3.5)),
        RoleStyle::Holder => (tint(Hue::Magenta), hue(Hue::Magenta, 3.5)),
        RoleStyle::Candidate => (Fill::Solid(Tone::Canvas), hue(Hue::Magenta, 1.75).dash(Dash::Of(6.0, 3.0))),
        RoleStyle::Coordinator => (Fill::Solid(Tone::Canvas), Stroke::new(Tone::Ink0, 3.0)),
        RoleStyle::Retired => (Fill::Solid(Tone::Tint(Hue::Slate)), ink),
        RoleStyle::Plain => (Fill::Solid(Tone::Canvas), ink.dash(Dash::Of(3.0, 2.5))),
    };
    list.circle(at, radius, Some(if is_highlighted { Fill::Solid(Tone::Selection) } else { fill }), Some(edge));
}
