//! The small signs beside an event: which way it sent, what it wrote to disk, which timer it armed, what it changed.
//!
//! They are shown only where steps are wide enough, so that the default picture stays uncluttered.

use super::labels::{LabelKind, LabelLayout};
use crate::model::{IndicationKind, ProcessId};
use crate::scene::draw::display_list::{DisplayList, Fill, Glyph};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Path, Point};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::sim::{EventKind, EventRow, flags};

#[doc(hidden)]
pub use crate::former::items::diagram_signs::*;

/// Least width of a step at which writes to disk and important changes have signs, px.
pub const MIN_STEP_PX_FOR_NOTES: f32 = 16.0;
/// Least width of a step at which all signs are shown, px.
pub const MIN_STEP_PX_FOR_ALL: f32 = 34.0;

/// Draws the signs of an event around its `glyph`.
pub fn signs(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (event, row): (u32, &EventRow),
    glyph: &Glyph,
    labels: &mut LabelLayout<'_>,
) {
    let (s, at) = (geometry.glyph_scale(), glyph.centre);
    let step_px = geometry.view.per_step;
    let offset_by = |along: f32, across: f32| at + geometry.screen_point(along * s, across * s);
    let mut draw_sign = |kind: GlyphKind, at: Point, tone: Tone, size: f32| {
        list.glyph(Glyph::new(kind, at, tone).size(size * s));
        labels.block(at, size * s);
    };
    if step_px >= MIN_STEP_PX_FOR_NOTES && geometry.pitch > 30.0 * geometry.scale {
        if row.has(flags::STORED) {
            draw_sign(GlyphKind::Disk, offset_by(0.0, 13.0), Tone::Hue(Hue::Slate), 13.0);
        }
        // The sign does not fit beside a mark at the near edge.
        let fits = geometry.along_of(at) - 15.0 * s >= geometry.near_edge() - 4.0;
        if row.mark == Some(IndicationKind::Note) && fits {
            draw_sign(GlyphKind::Change, offset_by(-9.0, -13.0), Tone::Ink0, 12.0);
        }
    }
    if step_px >= MIN_STEP_PX_FOR_ALL && geometry.pitch > 30.0 * geometry.scale {
        let timer = match row.flags & (flags::TIMER_SET | flags::TIMER_CANCELLED) {
            0 => None,
            flags::TIMER_CANCELLED => Some(GlyphKind::TimerCancelled),
            _ => Some(GlyphKind::TimerSet),
        };
        if let Some(kind) = timer {
            draw_sign(kind, offset_by(13.0, 12.0), Tone::Hue(Hue::Slate), 11.0);
        }
    }
    if glyph.kind != GlyphKind::Local {
        return add_ignore_reason(input, (event, row), at, labels);
    }
    let sender = (row.kind == EventKind::Deliver && !row.has(flags::IGNORED)).then_some(row.peer);
    let first_sent = input.recording.message(row.first_sent).filter(|_| row.sent > 0);
    for (peer, is_outgoing) in [(sender, false), (first_sent.map(|sent| sent.id.to), true)] {
        let Some(peer) = peer.filter(|peer| peer.0 < input.process_count() && *peer != row.process) else { continue };
        if step_px >= MIN_STEP_PX_FOR_ALL || (step_px >= 8.0 && input.is_hidden(peer)) {
            draw_wedge(list, geometry, (at, row.process), peer, is_outgoing, glyph.tone);
        }
    }
}

/// Writes the reason why the selected event was ignored.
fn add_ignore_reason(input: &SceneInput<'_>, (event, row): (u32, &EventRow), at: Point, labels: &mut LabelLayout<'_>) {
    if input.selection == Selection::Event(event) && row.has(flags::IGNORED) {
        // One event is replayed, and only while it is looked at.
        if let Some(ignored) = input.recording.replayed(event).step.effects.ignored {
            labels.add_beside(LabelKind::Act, ignored.reason.to_owned(), at);
        }
    }
}

/// A wedge on the side of the other's lane: outward for what was sent, inward for what was received.
fn draw_wedge(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    (at, process): (Point, ProcessId),
    peer: ProcessId,
    is_outgoing: bool,
    tone: Tone,
) {
    let s = geometry.glyph_scale();
    let side = if geometry.across(peer.0) < geometry.across(process.0) { -1.0 } else { 1.0 };
    let (tip, base) = if is_outgoing { (10.0, 5.2) } else { (4.2, 9.0) };
    let point = |along: f32, across: f32| at + geometry.screen_point(along * s, across * side * s);
    list.fill_path(Path::polygon(&[point(-3.2, base), point(3.2, base), point(0.0, tip)]), Fill::Solid(tone));
}
