//! The summary of a process's state beside its disc.

use super::details::{DetailRows, details};
use super::layout::ArenaGeometry;
use crate::model::{LogCell, ProcessId, ProcessSummary, Set};
use crate::scene::draw::display_list::{DisplayList, Fill, Glyph};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::PendingEvent;

/// Draws the details beside a process, and returns the area that they take.
pub(super) fn draw_details(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    process: ProcessId,
) -> Option<Rect> {
    let (host, anchor) = (input.world.host(process)?, geometry.places.get(process.index())?);
    if input.viewpoint().is_some_and(|viewpoint| viewpoint.never_heard_of(process)) {
        return None;
    }
    let state = host.state.as_ref().filter(|_| anchor.room >= 40.0 * geometry.scale)?;
    let summary = input.world.algorithm().summary(&**state, input.process_count());
    let s = geometry.scale;
    if summary.recorded {
        let at = geometry.centres[process.index()] + pt(-0.8, 0.8) * geometry.disc;
        list.circle(at, 9.0 * s, Some(Fill::Solid(Tone::Canvas)), None);
        list.glyph(Glyph::new(GlyphKind::Snapshot, at, Tone::Hue(Hue::Magenta)).size(17.0 * s));
    }
    // Senders whose messages in flight will fill a quorum dot. Through a lens, these are unknown.
    let mut coming: Set<(u8, ProcessId)> = Set::new();
    if !summary.pips.is_empty() && input.viewpoint().is_none() {
        for pending in input.world.pending().iter() {
            let PendingEvent::Message(message) = &pending.what else { continue };
            if message.id.to == process {
                let counts_for = input.world.algorithm().counts_for(&**state, message.id.from, &*message.payload);
                coming.extend(counts_for.map(|row| (row, message.id.from)));
            }
        }
    }
    let erased = erased(input, process, &summary);
    let rows = DetailRows { portrait: &summary, process, coming, erased };
    Some(details(list, input, &rows, *anchor, if list.height < 260.0 * s { 1 } else { 2 }))
}

/// The log entries that the newest step has removed or overwritten.
pub fn erased(input: &SceneInput<'_>, process: ProcessId, now: &ProcessSummary) -> Vec<LogCell> {
    let row = input.recording.row(input.event).filter(|row| row.at_process() == Some(process));
    let Some(event) = row.and(input.event.checked_sub(1)).filter(|_| now.first > 0) else { return Vec::new() };
    let before = input.recording.world_at(event.max(input.recording.first()));
    let Some(state) = before.host(process).and_then(|host| host.state.as_ref()) else { return Vec::new() };
    let mut before = before.algorithm().summary(&**state, input.process_count());
    let mut index = before.first;
    before.cells.retain(|cell| {
        let kept = now.cells.get((index.saturating_sub(now.first)) as usize);
        let kept = index < now.first || kept.is_some_and(|kept| (&kept.text, kept.tint) == (&cell.text, cell.tint));
        index += 1;
        !kept
    });
    before.cells
}
