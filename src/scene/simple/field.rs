//! Field of all processes beyond the line of now, and over it how many are in each state.

use super::beyond::Field;
use super::layout::Layout;
use super::now::{role_style, write_name};
use crate::model::{ProcessId, Role, RoleStyle};
use crate::scene::draw::display_list::{DisplayList, Fill, Hatch, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::words::sentence;
use crate::sim::ProcessStatus;

/// A process that is down has no state.
const DOWN: Role = Role { name: "down", style: RoleStyle::Retired };

pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, layout: &Layout, field: &Field) {
    let acted = input.acting_process();
    let mut counts: Vec<(Role, bool, u16)> = Vec::new();
    for &process in &field.processes {
        let Some(at) = field.place(process) else { continue };
        let (role, is_down) = state(input, process);
        match counts.iter_mut().find(|(other, ..)| *other == role) {
            Some((.., count)) => *count += 1,
            None => counts.push((role, is_down, 1)),
        }
        let touched = HitTarget::Process(process.0);
        if input.selection == Selection::Process(process) || input.hover == Some(touched) {
            list.circle(at, field.radius + 3.0, Some(Fill::Solid(Tone::Ink2)), None);
        }
        disc(list, (at, field.radius), (role.style, is_down), acted == Some(process));
        let least = if layout.is_room() { 22.0 } else { 10.5 };
        let width = input.measure.width(&process.to_string(), Font::new(least).weight(FontWeight::Id));
        // A longer name would be too small to read.
        if field.has_names && width <= 1.5 * field.radius {
            let ink = if is_down { Tone::Ink1 } else { Tone::Ink0 };
            write_name(list, input, process, (at, field.radius), least, ink);
        }
        list.hit(HitShape::Circle(at, field.radius), touched, sentence::hit(input, touched));
    }
    // Those to whom nothing has happened come after those to whom something has.
    counts.sort_by_key(|(role, is_down, count)| (*is_down, role.style == RoleStyle::Plain, u16::MAX - count));
    numbers(list, input, layout, &counts);
}

fn state(input: &SceneInput<'_>, process: ProcessId) -> (Role, bool) {
    let host = input.world.host(process);
    let up = host.filter(|host| host.status() != ProcessStatus::Crashed).and_then(|host| host.state.as_ref());
    match up {
        Some(state) => (input.world.algorithm().group_role(&**state), false),
        None => (DOWN, true),
    }
}

/// Draws a process by its state, which colour, edge and pattern tell apart. The one that acted last is lit.
fn disc(list: &mut DisplayList, (at, radius): (Point, f32), (style, is_down): (RoleStyle, bool), lit: bool) {
    let (fill, edge) = match is_down {
        true => (Fill::Hatch(Hatch::Diagonal, Tone::Ink2), Stroke::new(Tone::Ink2, 1.5)),
        false => role_style(style),
    };
    let fill = if lit { Fill::Solid(Tone::Selection) } else { fill };
    list.circle(at, radius, Some(fill), Some(edge));
}

/// Writes how many are in each state, as far as there is room, each after the disc that stands for it.
fn numbers(list: &mut DisplayList, input: &SceneInput<'_>, layout: &Layout, counts: &[(Role, bool, u16)]) {
    let font = Font::new(if layout.is_room() { 22.0 } else { 15.0 });
    let strong = font.weight(FontWeight::Strong);
    let (area, radius) = (layout.beside, 0.42 * font.size);
    let line = if layout.is_down() { area.bottom() + 0.9 * font.size } else { area.y - 0.9 * font.size };
    let mut x = area.x + 2.0;
    for (role, is_down, count) in counts {
        let number = count.to_string();
        let (first, words) = (input.measure.width(&number, strong), input.measure.width(role.name, font));
        let width = 2.0 * radius + 6.0 + first + 5.0 + words;
        if x + width > area.right() {
            break;
        }
        disc(list, (pt(x + radius, line), radius), (role.style, *is_down), false);
        let at = pt(x + 2.0 * radius + 6.0, line + font.baseline_offset());
        list.text(Text::new(number, at, strong, Tone::Ink0));
        list.text(Text::new(role.name, at + pt(first + 5.0, 0.0), font, Tone::Ink0));
        x += width + 1.1 * font.size;
    }
}
