//! Fog over a process of the arena of which little is known.

use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::knowledge::{age, last_heard_sentence};

/// Draws fog over a process of the arena, with the age of what the lens's process knows of it.
pub fn draw_process_fog(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    process: ProcessId,
    (at, radius): (Point, f32),
    is_card: bool,
) {
    let Some(viewpoint) = input.viewpoint().filter(|viewpoint| viewpoint.process != process) else { return };
    let s = input.scale;
    list.faded(0.55, |list| list.circle(at, radius + 6.0 * s, Some(Fill::DOTS), None));
    list.circle(at, radius + 6.0 * s, None, Some(Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots)));
    if !is_card {
        return;
    }
    let font = Font::MARK.scaled(s);
    if viewpoint.never_heard_of(process) {
        let name_font = Font::NODE.scaled(s);
        list.text(
            Text::new(process.to_string(), at + pt(0.0, name_font.baseline_offset()), name_font, Tone::Ink2)
                .middle()
                .halo(Tone::Canvas),
        );
    }
    let below = at + pt(0.0, radius + 18.0 * s);
    list.text(Text::new(age(viewpoint, process), below, font, Tone::Ink1).middle().halo(Tone::Canvas));
    list.hit(
        HitShape::Rect(Rect::centred(below, 60.0 * s, 12.0 * s)),
        HitTarget::Process(process.0),
        last_heard_sentence(viewpoint, process),
    );
}
