//! Event that is drawn elsewhere on its lane, as far as causality permits; all others keep their order. It shows that
//! the order of concurrent events is arbitrary. Only the picture changes.

use super::caption::EdgeCaption;
use crate::scene::draw::display_list::{Dash, DisplayList, Stroke};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::moved_event::{EventSlide, MovedEvent};
use crate::scene::input::scene_input::SceneInput;

/// Draws the range in which the event may be moved, its original position, and the event that blocks it.
pub fn draw(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    slide: &EventSlide,
) -> EdgeCaption {
    let MovedEvent { event, process, to } = slide.shift;
    let (s, lane) = (geometry.scale, process.0);
    let across = geometry.across(lane) + (14.0 * s).min(geometry.pitch * 0.4);
    let clamped_px =
        |position: f32| geometry.along(position).max(geometry.near_edge() - 20.0).min(geometry.far_edge() + 20.0);
    let (first, last) = (clamped_px(slide.room.0 as f32), clamped_px(slide.room.1 as f32));
    let (line, half_tick) = (Stroke::new(Tone::Focus, 1.5), 5.0 * s);
    list.line(geometry.screen_point(first, across), geometry.screen_point(last, across), line);
    for end in [first, last] {
        list.line(
            geometry.screen_point(end, across - half_tick),
            geometry.screen_point(end, across + half_tick),
            Stroke::new(Tone::Focus, 3.0),
        );
    }
    let origin = geometry.point(event as f32, lane);
    if to != event {
        list.circle(origin, 7.0 * s, None, Some(Stroke::new(Tone::Ink1, 1.25).dash(Dash::Dots)));
    }
    let along = geometry.along(to as f32);
    if let Some(blocker) = slide.blocked {
        let blocker_lane = input.recording.row(blocker).and_then(|row| row.at_process()).unwrap_or(process);
        let at = geometry.point(input.time_scale().position_on_lane(blocker as f32, blocker_lane), blocker_lane.0);
        let red = Stroke::new(Tone::Hue(Hue::Red), 4.0);
        if blocker_lane == process {
            list.line(at, geometry.screen_point(along, geometry.across(lane)), red);
        }
        list.circle(at, 12.0 * geometry.glyph_scale(), None, Some(Stroke { width: 2.5, ..red }));
    }
    let edge = if slide.blocked.is_some() { Tone::Hue(Hue::Red) } else { Tone::Focus };
    EdgeCaption {
        along: along.max(geometry.near_edge()).min(geometry.far_edge()),
        sign: String::new(),
        text: slide.sentence.clone(),
        edge,
    }
}
