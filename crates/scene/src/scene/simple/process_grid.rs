//! Grid of all processes right of the playhead, and above it how many are in each state.

use super::discs::{draw_name, role_style};
use super::layout::Layout;
use super::now_panel::ProcessGrid;
use crate::model::{ProcessId, Role, RoleStyle};
use crate::scene::draw::display_list::{DisplayList, Fill, Hatch, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::words::sentence;
use crate::sim::ProcessStatus;

/// The role shown for a crashed process, which has no state to take one from.
const DOWN: Role = Role { name: "down", style: RoleStyle::Retired };

pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, layout: &Layout, grid: &ProcessGrid) {
    let acting = input.acting_process();
    let mut counts: Vec<(Role, bool, u16)> = Vec::new();
    for &process in &grid.processes {
        let Some(at) = grid.centre_of(process) else { continue };
        let (role, is_down) = role_and_is_down(input, process);
        match counts.iter_mut().find(|(other, ..)| *other == role) {
            Some((.., count)) => *count += 1,
            None => counts.push((role, is_down, 1)),
        }
        let target = HitTarget::Process(process.0);
        if input.selection == Selection::Process(process) || input.hover == Some(target) {
            list.circle(at, grid.radius + 3.0, Some(Fill::Solid(Tone::Ink2)), None);
        }
        draw_disc(list, (at, grid.radius), (role.style, is_down), acting == Some(process));
        let min_font_size = if layout.is_presenting() { 22.0 } else { 10.5 };
        let width = input.measure.width(&process.to_string(), Font::new(min_font_size).weight(FontWeight::Id));
        // A longer name would be too small to read.
        if grid.has_names && width <= 1.5 * grid.radius {
            let ink = if is_down { Tone::Ink1 } else { Tone::Ink0 };
            draw_name(list, input, process, (at, grid.radius), min_font_size, ink);
        }
        list.hit(HitShape::Circle(at, grid.radius), target, sentence::hit(input, target));
    }
    // Special roles first, then the plain one, then crashed processes; within each, the most frequent first.
    counts.sort_by_key(|(role, is_down, count)| (*is_down, role.style == RoleStyle::Plain, u16::MAX - count));
    draw_counts(list, input, layout, &counts);
}

fn role_and_is_down(input: &SceneInput<'_>, process: ProcessId) -> (Role, bool) {
    let host = input.world.host(process);
    let live_state = host.filter(|host| host.status() != ProcessStatus::Crashed).and_then(|host| host.state.as_ref());
    match live_state {
        Some(state) => (input.world.algorithm().group_role(&**state), false),
        None => (DOWN, true),
    }
}

/// Draws a process by its state, which colour, edge and pattern tell apart. The one that acted last is highlighted.
fn draw_disc(
    list: &mut DisplayList,
    (at, radius): (Point, f32),
    (style, is_down): (RoleStyle, bool),
    is_highlighted: bool,
) {
    let (fill, edge) = match is_down {
        true => (Fill::Hatch(Hatch::Diagonal, Tone::Ink2), Stroke::new(Tone::Ink2, 1.5)),
        false => role_style(style),
    };
    let fill = if is_highlighted { Fill::Solid(Tone::Selection) } else { fill };
    list.circle(at, radius, Some(fill), Some(edge));
}

/// Writes the number of processes in each role, each after a sample disc, as many as fit.
fn draw_counts(list: &mut DisplayList, input: &SceneInput<'_>, layout: &Layout, counts: &[(Role, bool, u16)]) {
    let font = Font::new(if layout.is_presenting() { 22.0 } else { 15.0 });
    let strong = font.weight(FontWeight::Strong);
    let (area, radius) = (layout.overview_area, 0.42 * font.size);
    let y = if layout.is_vertical() { area.bottom() + 0.9 * font.size } else { area.y - 0.9 * font.size };
    let mut x = area.x + 2.0;
    for (role, is_down, count) in counts {
        let number = count.to_string();
        let (number_width, name_width) = (input.measure.width(&number, strong), input.measure.width(role.name, font));
        let width = 2.0 * radius + 6.0 + number_width + 5.0 + name_width;
        if x + width > area.right() {
            break;
        }
        draw_disc(list, (pt(x + radius, y), radius), (role.style, *is_down), false);
        let at = pt(x + 2.0 * radius + 6.0, y + font.baseline_offset());
        list.text(Text::new(number, at, strong, Tone::Ink0));
        list.text(Text::new(role.name, at + pt(number_width + 5.0, 0.0), font, Tone::Ink0));
        x += width + 1.1 * font.size;
    }
}
