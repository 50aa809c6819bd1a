//! The legend's entries for the messages in Network.

use super::Network;
use super::flights::{Flight, Stage};
use super::messages::is_arrow;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::run_view::legend::Symbol;
use crate::scene::words::generic::message_name;
use crate::trace::MessageRow;

/// The legend names the kinds of this many of the newest messages, so that it doesn't flicker in a live run.
const MAX_EXPLAINED: u32 = 120;

impl Network<'_> {
    /// Adds the kinds of message to the legend, and says what the picture leaves out.
    pub(super) fn explain_messages(&mut self, flights: &[Flight]) {
        let recording = self.input.recording;
        let sent = self.input.world.serials();
        let explains_recent = self.options.clock.is_some() || self.layout.is_crowd;
        let recent = if explains_recent { sent.saturating_sub(MAX_EXPLAINED)..sent } else { 0..0 };
        let on_screen = flights.iter().filter(|flight| !is_arrow(flight)).map(|flight| &flight.row);
        let mut kinds: Vec<&MessageRow> = Vec::new();
        for row in on_screen.chain(recent.filter_map(|serial| recording.message(serial))) {
            if let Err(index) = kinds.binary_search_by(|known| known.kind.cmp(&row.kind)) {
                kinds.insert(index, row);
            }
        }
        // Replies share one entry, except for a rejection with a color of its own.
        let has_entry = |row: &&&MessageRow| {
            !self.palette.is_reply(row) || self.palette.is_rejection(row) && self.palette.color(row) != Hue::Magenta
        };
        for row in kinds.iter().filter(has_entry).copied().collect::<Vec<_>>() {
            let is_heartbeat = self.palette.is_heartbeat(row);
            let name = message_name(&**recording.algorithm(), row.kind);
            // A heartbeat may go by the name of another kind, from which the legend has to tell it apart.
            let own_name = recording.algorithm().kinds().get(usize::from(row.kind)).map_or(name, |kind| kind.name);
            let name = if is_heartbeat { own_name } else { name }.to_owned();
            // Without colors, only a dot needs explaining, because a capsule has its own words.
            if self.outline.samples.parts.has_colors && !is_heartbeat {
                continue;
            }
            let color = self.color_of_kind(row);
            let shape = self.palette.shape(row);
            self.explain(Symbol::Capsule {
                color,
                shape,
                is_dot: is_heartbeat,
                is_hollow: self.palette.is_reply(row),
                name,
            });
        }
        if kinds.iter().any(|row| self.palette.is_reply(row)) && !self.layout.is_crowd {
            let name = "reply".to_owned();
            self.explain(Symbol::Capsule { color: Hue::Slate, shape: 0, is_dot: false, is_hollow: true, name });
        }
        if self.options.clock.is_none() && flights.iter().any(|flight| matches!(flight.stage, Stage::Lost(_))) {
            self.explain(Symbol::Event(GlyphKind::Lost, Tone::Hue(Hue::Red), "lost"));
        }
        if flights.iter().any(|flight| flight.is_current && matches!(flight.stage, Stage::Arrived(_))) {
            self.explain(Symbol::ThisStep);
        }
        if self.layout.is_crowd && kinds.iter().any(|row| self.palette.is_reply(row)) {
            self.explain(Symbol::Note("Most replies are hidden at this size.".to_owned()));
        }
        if let stride @ 2.. = self.sample_stride() {
            self.explain(Symbol::Note(format!("Only 1 in {stride} messages is shown.")));
        }
    }
}
