//! A split of the network that is being chosen: a line through the arena, and which processes are on one side of it.

use super::drawing::arena_geometry;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Stroke};
use crate::scene::draw::path::Point;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;

/// The processes on that side of the line through these points where the first process is.
pub fn side(input: &SceneInput<'_>, [from, to]: [Point; 2], width: f32, height: f32) -> Vec<ProcessId> {
    let normal = (to - from).perp();
    let is_left = |at: &Point| (*at - from).x * normal.x + (*at - from).y * normal.y > 0.0;
    let centres = arena_geometry(input, width, height).centres;
    let first_side = centres.first().map(is_left);
    ProcessId::all(input.process_count())
        .zip(&centres)
        .filter(|(_, at)| Some(is_left(at)) == first_side)
        .map(|(process, _)| process)
        .collect()
}

/// Circles the processes of `group`, and draws the dividing `line` if there is one.
pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, group: &[ProcessId], line: Option<[Point; 2]>) {
    let geometry = arena_geometry(input, list.width, list.height);
    let stroke = Stroke::new(Tone::Hue(Hue::Blue), 2.5 * geometry.scale);
    for at in group.iter().filter_map(|process| geometry.centres.get(process.index())) {
        list.circle(*at, geometry.disc + 15.0 * geometry.scale, None, Some(stroke.dash(Dash::Slow)));
    }
    if let Some([from, to]) = line {
        // The network is split along the whole line, not only the dragged segment.
        let extension = (to - from).unit() * (list.width + list.height);
        list.line(from - extension, to + extension, stroke.dash(Dash::Dots));
        list.line(from, to, stroke);
        for end in [from, to] {
            list.circle(end, 5.0 * geometry.scale, Some(Fill::Solid(Tone::Canvas)), Some(stroke));
        }
    }
}
