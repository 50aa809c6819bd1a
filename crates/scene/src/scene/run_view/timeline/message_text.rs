//! The contents of a message, as its label and its popover show them.

use std::rc::Rc;

use crate::model::Value;
use crate::scene::run_view::outline::{Fields, Outline, declared_label};
use crate::scene::words::generic::message_name;
use crate::scene::words::telling::payload_in_flight;
use crate::sim::{ColumnStyle, Effect, StateCell};
use crate::trace::Recording;

/// A label cuts a value that is longer than this. The popover shows all of it.
const MAX_VALUE_CHARS: usize = 28;
/// A message without a declared label shows this many of its fields.
const DEFAULT_FIELD_COUNT: usize = 2;
/// The longest key field that stays on the label of an older message.
const MAX_TAG_CHARS: usize = 10;
/// The same for the key fields of a landmark's message together.
const MAX_LANDMARK_TAG_CHARS: usize = 22;
/// The outline remembers the fields of about this many messages.
const MAX_REMEMBERED: usize = 4_096;

/// One key field on a label: pieces of text, each with whether it is a value.
pub(crate) type LabelPart = Vec<(String, bool)>;

/// The fields of a message as they were at this event, or at the message's end if that came earlier.
pub fn message_fields(recording: &Recording, serial: u32, event: u32) -> Vec<(&'static str, Value)> {
    let Some(row) = recording.message(serial).filter(|row| row.sent <= event && row.sent >= recording.first()) else {
        return Vec::new();
    };
    let last_in_flight = if row.forged { event.min(row.ended.saturating_sub(1)).max(row.sent) } else { row.sent };
    // A message that its link lost at once was never in flight.
    let payload = payload_in_flight(&recording.world_at(last_in_flight), serial).or_else(|| {
        recording.replayed(row.sent).step.effects.list.iter().find_map(|entry| match &entry.effect {
            Effect::Send { to, message, kind, .. } if (*to, *kind) == (row.id.to, row.kind) => Some(message.clone()),
            _ => None,
        })
    });
    payload.map_or(Vec::new(), |payload| recording.algorithm().shown_fields(&*payload))
}

/// A message's name and key fields as plain text, such as "PROMISE (2, C) · accepted none".
pub fn message_summary(recording: &Recording, serial: u32, event: u32) -> String {
    let Some(row) = recording.message(serial) else { return String::new() };
    let fields = message_fields(recording, serial, event);
    let parts = parts_of(recording, row.kind, &fields);
    let parts: Vec<String> = parts.into_iter().map(|part| part.into_iter().map(|(text, _)| text).collect()).collect();
    format!("{} {}", message_name(&**recording.algorithm(), row.kind), parts.join(" · ")).trim_end().to_owned()
}

/// The key fields of a message, the most important first.
pub(crate) fn key_fields(recording: &Recording, outline: &Outline, serial: u32, event: u32) -> Vec<LabelPart> {
    let Some(row) = recording.message(serial) else { return Vec::new() };
    let parts = parts_of(recording, row.kind, &known_fields(recording, outline, serial, event));
    parts.into_iter().skip(usize::from(outline.choice().omits_tags)).collect()
}

/// The first key field that was declared for a message, if it is short enough to follow the name, as in "DATA #3".
pub(crate) fn short_tag(recording: &Recording, outline: &Outline, serial: u32, event: u32) -> Option<String> {
    declared_label(recording, recording.message(serial)?.kind).filter(|label| !label.has_default_fields)?;
    let first = key_fields(recording, outline, serial, event).into_iter().next()?;
    Some(first.into_iter().map(|(text, _)| text).collect::<String>()).filter(|tag| tag.chars().count() <= MAX_TAG_CHARS)
}

/// " to B" if the same step sent this kind of message to other processes too, but with other key fields.
pub(crate) fn receiver_tag(recording: &Recording, outline: &Outline, serial: u32, event: u32) -> Option<String> {
    let (row, fields) = (recording.message(serial)?, |serial| key_fields(recording, outline, serial, event));
    let is_sibling = |other| recording.message(other).is_some_and(|it| it.kind == row.kind && it.id.to != row.id.to);
    let mut siblings = recording.sent_between(row.sent, row.sent).filter(|other| is_sibling(*other)).peekable();
    siblings.peek()?;
    // Equal messages share a label, which then has no single receiver.
    siblings.all(|other| fields(other) != fields(serial)).then(|| format!(" to {}", recording.names().of(row.id.to)))
}

/// What may follow the name of a landmark's message, the longest first, as in "(1, C) · value 2" and "(1, C)".
pub(crate) fn landmark_tags(fields: &[LabelPart]) -> Vec<String> {
    let (mut tags, mut tag) = (Vec::new(), String::new());
    for part in fields {
        part.iter().for_each(|(text, _)| tag.push_str(text));
        if tag.chars().count() <= MAX_LANDMARK_TAG_CHARS {
            tags.insert(0, tag.clone());
        }
        tag.push_str(" · ");
    }
    tags
}

/// Like [`message_fields`], but the outline remembers them.
pub(crate) fn known_fields(recording: &Recording, outline: &Outline, serial: u32, event: u32) -> Fields {
    let read = || Rc::new(message_fields(recording, serial, event));
    // A forgery changes the content at some point, so it isn't remembered.
    if recording.message(serial).is_some_and(|row| row.forged) {
        return read();
    }
    let mut known = outline.fields.borrow_mut();
    // A live run would go on adding to them forever.
    if known.len() > MAX_REMEMBERED {
        known.clear();
    }
    known.get_or_insert_with(serial, read).clone()
}

fn parts_of(recording: &Recording, kind: u16, fields: &[(&'static str, Value)]) -> Vec<LabelPart> {
    // The only field of a recorded message is its text, which its name begins with.
    if recording.algorithm().is_plain_record() {
        return Vec::new();
    }
    let Some(label) = declared_label(recording, kind).filter(|label| !label.has_default_fields) else {
        let part = |(name, value): &(&str, Value)| {
            let name = if recording.plan().program.is_some() { name.to_string() } else { name.replace('_', " ") };
            vec![(name + " ", false), (value_text(recording, value), true)]
        };
        return fields.iter().take(DEFAULT_FIELD_COUNT).map(part).collect();
    };
    let fill = |template: &str| {
        let mut pieces = template.split('{');
        let mut part: LabelPart = vec![(pieces.next()?.to_owned(), false)];
        for piece in pieces {
            let (name, after) = piece.split_once('}')?;
            let (_, value) = fields.iter().find(|(field, _)| *field == name)?;
            part.extend([(value_text(recording, value), true), (after.to_owned(), false)]);
        }
        part.retain(|(text, _)| !text.is_empty());
        (!part.is_empty()).then_some(part)
    };
    label.fields.split(" · ").filter_map(fill).collect()
}

fn value_text(recording: &Recording, value: &Value) -> String {
    let has_vectors =
        || recording.algorithm().view_spec().columns.iter().any(|column| matches!(column.style, ColumnStyle::Slots));
    let is_vector = |items: &[Value]| {
        items.len() == usize::from(recording.plan().processes)
            && items.iter().all(|item| matches!(item, Value::Number(_)))
    };
    let text = match value {
        Value::Truth(truth) => truth.to_string(),
        // A vector is written as in the table.
        Value::List(items) if is_vector(items) && has_vectors() => {
            StateCell::of_variable(value, ColumnStyle::Slots, recording.names()).to_string()
        }
        _ => value.to_text(recording.names()),
    };
    match text.char_indices().nth(MAX_VALUE_CHARS) {
        Some((end, _)) => format!("{}…", text[..end].trim_end()),
        None => text,
    }
}
