//! The few characters that a message carries in Network, and which messages are only dots.

use super::Network;
use super::flights::Flight;
use crate::scene::run_view::outline::declared_label;
use crate::scene::run_view::rich_text::text_width;
use crate::scene::run_view::timeline::message_text::{LabelPart, key_fields, known_fields};
use crate::scene::words::generic::message_name;
use crate::trace::MessageRow;

/// A capsule has at most this many characters, unless it has only the message's name.
const MAX_CAPSULE_CHARS: usize = 11;
/// On a long link of a network that is at least this wide, it can have more.
const MAX_LONG_LINK_CHARS: usize = 18;
const WIDE_NETWORK: f32 = 1_000.0;
const MAX_NAME_CHARS: usize = 13;
/// If there is only one kind of message, even a longer field says more than its name.
const MAX_ONLY_KIND_CHARS: usize = 15;
/// With more messages than this on screen, only the current one is a capsule.
const MAX_CAPSULES: usize = 40;
/// A message that goes to at least this many other processes counts as a broadcast.
const MIN_BROADCAST: usize = 3;

impl Network<'_> {
    /// When everybody answers a broadcast with a broadcast, only the copy for each sender's next neighbor is labeled.
    fn is_echo(&self, row: &MessageRow) -> bool {
        let (recording, count) = (self.input.recording, self.input.process_count());
        // How far around the circle each copy of a message goes.
        let distance = |row: &MessageRow| (row.id.to.0 + count - row.id.from.0 - 1) % count;
        let copies = |row: &MessageRow| -> Vec<&MessageRow> {
            let serials = recording.row(row.sent).map_or(0..0, |it| it.first_sent..it.first_sent + u32::from(it.sent));
            let siblings = serials.filter_map(|serial| recording.message(serial));
            siblings.filter(|other| other.kind == row.kind && other.id.to != other.id.from).collect()
        };
        let (own, cause) = (copies(row), recording.row(row.sent).and_then(|sent| recording.message(sent.message)));
        own.len() >= MIN_BROADCAST
            && cause.is_some_and(|cause| copies(cause).len() >= MIN_BROADCAST)
            && own.iter().any(|other| other.ended != other.sent && distance(other) < distance(row))
    }

    /// The text of a message's capsule, or `None` if it's only a dot.
    pub(super) fn capsule_text(&self, flight: &Flight, count: usize) -> Option<String> {
        let row = &flight.row;
        let is_routine =
            self.palette.is_heartbeat(row) && (self.palette.is_idle_reply(row) || !self.palette.is_reply(row));
        if !self.needs_label(flight)
            && !self.hides_other_messages()
            && (is_routine || self.layout.is_crowd || count > MAX_CAPSULES || self.is_echo(row))
        {
            return None;
        }
        self.short_text(flight.serial, row)
    }

    /// A message in a few characters: its name, its first field, or both.
    pub(super) fn short_text(&self, serial: u32, row: &MessageRow) -> Option<String> {
        let recording = self.input.recording;
        let (algorithm, event) = (recording.algorithm(), self.input.event);
        let name = message_name(&**algorithm, row.kind);
        let parts = key_fields(recording, self.outline, serial, event);
        let first = parts.first().map(joined).unwrap_or_default();
        let field = declared_label(recording, row.kind).map_or("", |label| label.capsule_field);
        let fields = known_fields(recording, self.outline, serial, event);
        let declared =
            fields.iter().find(|(other, _)| *other == field).map(|(_, value)| value.to_text(self.input.names()));
        let detail = match (declared, row.sign) {
            (Some(value), _) => value.trim_matches(['[', ']']).to_owned(),
            (None, Some(sign)) => algorithm.verdict(row.kind, sign).to_owned(),
            (None, None) => first.clone(),
        };
        let short = algorithm.kinds().get(usize::from(row.kind)).map_or("", |kind| kind.short);
        // The name says nothing if there is only one kind of message, and a ring has no room for it.
        let needs_name = algorithm.kinds().len() > 1 && (field.is_empty() || self.layout.ring.is_none());
        let fits = |text: &str, most: usize| (1..=most).contains(&text.chars().count());
        let both = format!("{name} {detail}");
        let link = self.layout.place(row.id.to) - self.layout.place(row.id.from);
        let has_room = link.y.abs() >= self.layout.radius
            || link.x.abs() >= 2.0 * self.layout.outer_radius() + 1.3 * text_width(&both, self.sizes.heading());
        let is_long =
            link.length() >= 3.0 * text_width(&both, self.sizes.heading()) && self.layout.area.w >= WIDE_NETWORK;
        let text = match () {
            () if needs_name
                && has_room
                && fits(&both, if is_long { MAX_LONG_LINK_CHARS } else { MAX_CAPSULE_CHARS }) =>
            {
                both.trim_end()
            }
            () if algorithm.kinds().len() == 1 && fits(&detail, MAX_ONLY_KIND_CHARS) => &detail,
            () if (!needs_name || !field.is_empty()) && fits(&detail, MAX_CAPSULE_CHARS) => &detail,
            () if fits(name, MAX_NAME_CHARS) => name,
            () => [detail.as_str(), &first].into_iter().find(|text| fits(text, MAX_CAPSULE_CHARS)).unwrap_or(short),
        };
        Some(text.to_owned()).filter(|text| !text.is_empty())
    }
}

pub(super) fn joined(part: &LabelPart) -> String {
    part.iter().map(|(text, _)| text.as_str()).collect()
}
