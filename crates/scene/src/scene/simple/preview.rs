//! What a fault would hit, before it is caused: crosses on what would be lost, and the seam of a split.

use super::layout::Layout;
use super::messages::flight_progress;
use crate::faults::Fault;
use crate::model::{MessageId, ProcessId};
use crate::scene::draw::display_list::{DisplayList, Fill, Glyph, HitShape, HitTarget};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::symbols::mark::seam;

/// Length of a seam before the playhead, px.
const SEAM_LENGTH: f32 = 120.0;

/// Marks what the fault would hit, over the processes and messages already in `list`.
pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, layout: &Layout, fault: &Fault) {
    match fault {
        Fault::Crash { process } => {
            draw_crosses(list, input, layout, &|message| message.to == *process);
            if let Some(across) = layout.lane(*process) {
                let at = layout.point(layout.playhead(), across);
                list.glyph(Glyph::new(GlyphKind::Crash, at, Tone::Hue(Hue::Red)).size(1.5 * layout.disc_radius()));
            }
        }
        Fault::Drop { message } => draw_crosses(list, input, layout, &|other| other == *message),
        Fault::Isolate { group } => {
            draw_seams(list, layout, &|one, next| group.contains(&one) != group.contains(&next))
        }
        Fault::Cut { from, to, .. } => draw_seams(list, layout, &|one, next| (one, next) == (*from, *to)),
        _ => {}
    }
}

/// Draws a cross on each of these messages that is on its way.
fn draw_crosses(list: &mut DisplayList, input: &SceneInput<'_>, layout: &Layout, is_lost: &dyn Fn(MessageId) -> bool) {
    let centres = list.hits.iter().filter_map(|hit| {
        let (HitTarget::Message(serial), HitShape::Segment(from, to)) = (hit.id, &hit.shape) else { return None };
        let row = input.recording.message(serial).filter(|row| row.ended > input.event && is_lost(row.id))?;
        Some(from.lerp(*to, flight_progress(input, (serial, row))))
    });
    for at in centres.collect::<Vec<_>>() {
        list.circle(at, 8.0 * layout.mark_scale, Some(Fill::Solid(Tone::Canvas)), None);
        list.glyph(Glyph::new(GlyphKind::Lost, at, Tone::Hue(Hue::Red)).size(14.0 * layout.mark_scale));
    }
}

/// Draws a seam between each two neighbours that would be apart.
fn draw_seams(list: &mut DisplayList, layout: &Layout, are_apart: &dyn Fn(ProcessId, ProcessId) -> bool) {
    for pair in layout.lanes().windows(2).filter(|pair| are_apart(pair[0].0, pair[1].0)) {
        let (middle, playhead) = (f32::midpoint(pair[0].1, pair[1].1), layout.playhead());
        seam(
            list,
            layout.point(playhead - SEAM_LENGTH, middle),
            layout.point(playhead + layout.disc_radius(), middle),
            layout.mark_scale,
        );
    }
}
