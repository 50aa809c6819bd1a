//! Field names of JSON lines, and the synonyms that common loggers use for them.

use std::collections::BTreeSet;

use super::objects::{EVENT_SYNONYMS, JsonObjects};

/// The key that a file uses for each field of [`FieldNames::ALL`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldNames {
    names: [String; FieldNames::ALL.len()],
}

/// Other names of the fields, in the order of [`FieldNames::ALL`].
const SYNONYMS: [&[&str]; FieldNames::ALL.len()] = [
    &["host", "node", "service", "actor", "pid", "server", "instance", "thread"],
    EVENT_SYNONYMS,
    &["timestamp", "ts", "@timestamp", "at", "datetime", "date", "timeMillis", "@t", "__REALTIME_TIMESTAMP"],
    &["send", "sent", "message_sent", "out"],
    &["receive", "received", "recv", "recvs", "message_received", "in"],
    &["vector", "vector_clock", "vectorClock", "vc", "lamport"],
];

impl Default for FieldNames {
    fn default() -> FieldNames {
        FieldNames { names: FieldNames::ALL.map(str::to_owned) }
    }
}

impl FieldNames {
    /// Default names of all fields.
    pub const ALL: [&'static str; 6] = ["process", "event", "time", "sends", "receives", "clock"];

    /// Name of a field in the file.
    pub(super) fn name_in_file<'a>(&'a self, field: &'a str) -> &'a str {
        FieldNames::ALL.iter().position(|known| *known == field).map_or(field, |index| &self.names[index])
    }

    /// Name in the file of the field at this index of [`FieldNames::ALL`].
    pub fn get(&self, index: usize) -> &str {
        self.names.get(index).map_or("", String::as_str)
    }

    pub fn set(&mut self, index: usize, name: String) {
        if let Some(known) = self.names.get_mut(index) {
            *known = name;
        }
    }
}

/// Guesses the names of the fields in a text. Also returns up to `max_names` keys of its first JSON objects; none if it
/// has no objects.
pub fn field_names(text: &str, max_names: usize) -> (FieldNames, Vec<String>) {
    let mut known: Vec<String> = Vec::new();
    let mut seen = BTreeSet::new();
    let objects = JsonObjects::new(sampled_prefix(text))
        .take(SAMPLED_OBJECTS)
        .filter(|(_, object)| object.get("orrery").is_none());
    for (name, _) in objects.flat_map(|(_, object)| object.0) {
        if known.len() < max_names && seen.insert(name.to_string()) {
            known.push(name.into_owned());
        }
    }
    let mut names = FieldNames::default();
    if known.is_empty() {
        return (names, known);
    }
    for (index, synonyms) in SYNONYMS.iter().enumerate() {
        if !seen.contains(FieldNames::ALL[index]) {
            let is_taken = |name: &str| names.names.iter().any(|known| known == name);
            let found = synonyms.iter().find(|synonym| seen.contains(**synonym) && !is_taken(synonym));
            if let Some(found) = found {
                names.set(index, (*found).to_owned());
            }
        }
    }
    (names, known)
}

/// Size of the sample from which the meaning of fields is guessed.
const SAMPLED_OBJECTS: usize = 20;
const SAMPLED_BYTES: usize = 1 << 20;

/// The first whole lines of a text, from which its format is guessed.
pub(super) fn sampled_prefix(text: &str) -> &str {
    if text.len() <= SAMPLED_BYTES {
        return text;
    }
    let end =
        text.as_bytes()[..SAMPLED_BYTES].iter().rposition(|byte| *byte == b'\n').map_or(text.len(), |end| end + 1);
    &text[..end]
}
