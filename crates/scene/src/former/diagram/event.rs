//! The mark of an event.

use crate::model::IndicationKind;
use crate::scene::draw::display_list::{Glyph, HitTarget};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::Point;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::symbols::mark::MarkState;
use crate::sim::{EventKind, EventRow, flags};

/// The mark of an event.
pub(crate) fn glyph_of(row: &EventRow, at: Point, tone: Tone) -> Glyph {
    let kind = match row.kind {
        EventKind::Crash => return Glyph::new(GlyphKind::Crash, at, Tone::Hue(Hue::Red)),
        EventKind::Recover => return Glyph::new(GlyphKind::Recover, at, Tone::Hue(Hue::Green)),
        EventKind::Pause => return Glyph::new(GlyphKind::Pause, at, Tone::Hue(Hue::Amber)),
        EventKind::Slow => return Glyph::new(GlyphKind::Slow, at, Tone::Hue(Hue::Amber)),
        EventKind::Resume => return Glyph::new(GlyphKind::Resume, at, Tone::Hue(Hue::Amber)),
        kind if kind.is_lost_arrival() => {
            return Glyph::new(GlyphKind::Lost, at, Tone::Hue(Hue::Red));
        }
        EventKind::CrashArmed => GlyphKind::TimerSet,
        EventKind::Request => GlyphKind::Invoke,
        EventKind::Fire => GlyphKind::TimerFires,
        _ if row.has(flags::IGNORED) => GlyphKind::Ignored,
        _ => GlyphKind::Local,
    };
    let green = Tone::Hue(Hue::Green);
    match row.mark {
        Some(IndicationKind::Decide) => Glyph::new(GlyphKind::Star, at, green).size(18.0),
        Some(IndicationKind::Learn) => Glyph::new(GlyphKind::Star, at, green).size(14.0),
        Some(IndicationKind::Snapshot) => Glyph::new(GlyphKind::Snapshot, at, Tone::Hue(Hue::Magenta)),
        Some(IndicationKind::Deliver) => Glyph::new(GlyphKind::Deliver, at, tone),
        Some(IndicationKind::Enter) => Glyph::new(GlyphKind::Enter, at, Tone::Hue(Hue::Magenta)),
        Some(IndicationKind::Leave) => Glyph::new(GlyphKind::Leave, at, Tone::Hue(Hue::Magenta)),
        Some(IndicationKind::Abort) => Glyph::new(GlyphKind::ReturnFail, at, Tone::Ink0),
        _ => Glyph::new(kind, at, tone),
    }
}

/// State of the mark of an event.
pub(super) fn mark_state(input: &SceneInput<'_>, event: u32) -> MarkState {
    if input.selection == Selection::Event(event) {
        MarkState::Selected
    } else if input.hover == Some(HitTarget::Event(event)) {
        MarkState::Hovered
    } else if let Some(causal_state) = input.event_state(event) {
        causal_state
    } else if event as f32 > input.moment {
        MarkState::NotYet
    } else {
        MarkState::Rest
    }
}
