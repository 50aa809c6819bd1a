//! The symbols that sum up a run on one line: its crashes, elections, decisions, and violations.

use crate::model::IndicationKind;
use crate::scene::draw::display_list::Glyph;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::sim::{EventKind, EventRow, flags};
use crate::trace::Recording;

/// Least distance between landmarks, px.
const MIN_LANDMARK_GAP: f32 = 15.0;
/// The greatest importance of a landmark: that of a violation.
const MAX_WEIGHT: u8 = 9;

/// Landmarks of a run after event `from`, each with its event. The most important come first; those that would overlap
/// them are left out.
pub fn landmarks_of(recording: &Recording, from: u32, point_of: impl Fn(f32) -> Point) -> Vec<(u32, Glyph)> {
    let events = recording.interesting();
    let mut found: Vec<(u32, Glyph, u8)> = Vec::new();
    for &event in thin_out(&events[events.partition_point(|event| *event <= from)..]).iter() {
        let Some(row) = recording.row(event) else { continue };
        if let Some((glyph, weight)) = landmark(row) {
            found.push((event, Glyph { centre: point_of(event as f32), ..glyph }, weight));
        }
    }
    let mut taken: Vec<(u32, Glyph)> = Vec::new();
    let by_weight = (0..=MAX_WEIGHT).rev().flat_map(|weight| found.iter().filter(move |landmark| landmark.2 == weight));
    for &(event, glyph, _) in by_weight {
        if !taken.iter().any(|(_, other)| (other.centre.x - glyph.centre.x).abs() < MIN_LANDMARK_GAP) {
            taken.push((event, glyph));
        }
    }
    taken
}

/// At most 2,000 of the events, evenly spread.
fn thin_out(events: &[u32]) -> Vec<u32> {
    let stride = events.len() / 2_000 + 1;
    events.iter().step_by(stride).copied().collect()
}

fn landmark(row: &EventRow) -> Option<(Glyph, u8)> {
    let glyph = |kind, tone| Glyph::new(kind, pt(0.0, 0.0), tone).size(14.0);
    let red = Tone::Hue(Hue::Red);
    if row.has(flags::VIOLATION) {
        return Some((glyph(GlyphKind::Violation, red).size(16.0), MAX_WEIGHT));
    }
    if row.has(flags::CRASHED) {
        return Some((glyph(GlyphKind::Crash, red), 7));
    }
    let by_kind = match row.kind {
        EventKind::Crash => Some((GlyphKind::Crash, red, 7)),
        EventKind::Recover => Some((GlyphKind::Recover, Tone::Hue(Hue::Green), 6)),
        EventKind::Cut => Some((GlyphKind::IconKnife, Tone::Ink0, 6)),
        EventKind::Heal => Some((GlyphKind::IconTick, Tone::Ink0, 5)),
        EventKind::Pause => Some((GlyphKind::Pause, Tone::Hue(Hue::Amber), 5)),
        EventKind::Slow => Some((GlyphKind::Slow, Tone::Hue(Hue::Amber), 5)),
        kind if kind == EventKind::Drop || kind.is_lost_arrival() => Some((GlyphKind::Lost, red, 4)),
        _ => None,
    };
    let by_indication = row.mark.and_then(|indication| match indication {
        IndicationKind::Elected => Some((GlyphKind::Crown, Tone::Hue(Hue::Amber), 8)),
        IndicationKind::Decide => Some((GlyphKind::Star, Tone::Hue(Hue::Green), 6)),
        IndicationKind::Enter => Some((GlyphKind::Enter, Tone::Hue(Hue::Magenta), 6)),
        IndicationKind::Leave => Some((GlyphKind::Leave, Tone::Hue(Hue::Magenta), 3)),
        IndicationKind::Snapshot => Some((GlyphKind::Snapshot, Tone::Hue(Hue::Magenta), 4)),
        IndicationKind::Learn => Some((GlyphKind::Star, Tone::Hue(Hue::Green), 1)),
        IndicationKind::Deliver => Some((GlyphKind::Deliver, Tone::Hue(Hue::Slate), 1)),
        IndicationKind::Abort => Some((GlyphKind::ReturnFail, Tone::Ink0, 6)),
        IndicationKind::Note => None,
    });
    by_kind.or(by_indication).map(|(kind, tone, weight)| (glyph(kind, tone), weight))
}
