//! The contents of messages in the command's output, as text and as JSON.

use std::fmt;

use orrery_core::internal::Definition;
use orrery_scene::internal::message_name;
use serde::ser::{Serialize, SerializeMap, Serializer};

use crate::model::Value;
use crate::sim::{DynAlgorithm, DynValue, Effect, Step};

/// A line of text cuts a value that is longer than this. JSON has all of it.
const MAX_VALUE_CHARS: usize = 48;

/// The fields of a message, in the order in which they are declared.
#[derive(Clone, PartialEq)]
pub struct Fields(pub Vec<(&'static str, Value)>);

impl Fields {
    /// Turns the times that Orrery inferred back into numbers, which is what scripts that read the JSON expect.
    pub fn restore_numbers(&mut self, program: &Definition, message: &str) {
        for (name, value) in &mut self.0 {
            if let Value::Time(time) = *value
                && program.is_inferred_time(message, name)
            {
                *value = Value::Number(i64::try_from(time.0).unwrap_or(i64::MAX));
            }
        }
    }
}

/// A message that an event sent. These names are public: add, never rename.
#[derive(serde::Serialize)]
pub struct SentMessage {
    pub message: String,
    /// The name that sentences use, which can differ from the kind's name in `message`.
    #[serde(skip)]
    shown_name: String,
    to: String,
    pub fields: Fields,
}

impl SentMessage {
    /// The messages that a handler sent in this step, as it wrote them.
    pub fn all(
        algorithm: &dyn DynAlgorithm,
        step: &Step,
        fields: &dyn Fn(&dyn DynValue) -> Fields,
    ) -> Vec<SentMessage> {
        let sent = step.effects.list.iter().take(step.done).filter_map(|entry| match &entry.effect {
            Effect::Send { to, message, kind, .. } => Some(SentMessage {
                message: algorithm.kinds().get(usize::from(*kind))?.name.to_owned(),
                shown_name: message_name(algorithm, *kind).to_owned(),
                to: to.to_string(),
                fields: fields(&**message),
            }),
            _ => None,
        });
        sent.collect()
    }
}

/// Writes each message's fields after its name in a sentence. Messages of one kind that differ from receiver to
/// receiver are left as they are, because their fields appear when they arrive.
pub fn with_contents(sentence: &str, received: Option<(&str, &Fields)>, sent: &[SentMessage]) -> String {
    let (receiving, sending) = sentence.split_at(sentence.find(" sends ").unwrap_or(sentence.len()));
    let mut sending = sending.to_owned();
    for alike in sent.chunk_by(|one, next| one.message == next.message) {
        if alike.iter().all(|message| message.fields == alike[0].fields) {
            sending = after_name(&sending, &alike[0].shown_name, &alike[0].fields);
        }
    }
    received.map_or(receiving.to_owned(), |(name, fields)| after_name(receiving, name, fields)) + &sending
}

/// Puts the fields after the first mention of the name that has none yet, in place of a verdict such as ": yes".
fn after_name(text: &str, name: &str, fields: &Fields) -> String {
    let is_mention = |(start, _): &(usize, &str)| {
        (*start == 0 || text[..*start].ends_with(' ')) && text[start + name.len()..].starts_with([' ', ':'])
    };
    let Some((start, _)) = text.match_indices(name).find(is_mention).filter(|_| !fields.0.is_empty()) else {
        return text.to_owned();
    };
    let (before, after) = text.split_at(start + name.len());
    let verdict_end = [" from ", " to "].iter().filter_map(|word| after.find(word)).min();
    let verdict = verdict_end.filter(|_| after.starts_with(": ")).map_or("", |end| &after[..end]);
    let spellings = match verdict.get(2..).unwrap_or_default() {
        "yes" => ["yes", "True"],
        "no" => ["no", "False"],
        other => [other; 2],
    };
    let is_in_fields = fields.0.iter().any(|(_, value)| spellings.contains(&value.to_string().as_str()));
    format!("{before}{fields}{}", if is_in_fields { &after[verdict.len()..] } else { after })
}

impl fmt::Display for Fields {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let field = |(name, value): &(&str, Value)| {
            let text = value.to_string();
            match text.char_indices().nth(MAX_VALUE_CHARS) {
                Some((end, _)) => format!("{name}={}…", &text[..end]),
                None => format!("{name}={text}"),
            }
        };
        write!(f, "({})", self.0.iter().map(field).collect::<Vec<_>>().join(", "))
    }
}

impl Serialize for Fields {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.0.len()))?;
        for (name, value) in &self.0 {
            map.serialize_entry(name, &json_of(value))?;
        }
        map.end()
    }
}

/// Numbers, truth values, and lists keep their types. Everything else is text.
fn json_of(value: &Value) -> serde_json::Value {
    match value {
        Value::Nothing => serde_json::Value::Null,
        Value::Truth(truth) => (*truth).into(),
        Value::Number(number) => (*number).into(),
        Value::List(values) => values.iter().map(json_of).collect(),
        Value::Processes(processes) => processes.iter().map(ToString::to_string).collect(),
        other => other.to_string().into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_follow_the_names_of_the_messages_that_are_received_and_sent() {
        let fields = |name: &'static str, value: Value| Fields(vec![(name, value)]);
        let sent = |to: &str| SentMessage {
            message: "VOTE".to_owned(),
            shown_name: "VOTE".to_owned(),
            to: to.to_owned(),
            fields: fields("vote", Value::Truth(true)),
        };
        let sentence = "B receives VOTE-REQ from A and sends VOTE: yes to A, C.";
        assert_eq!(
            with_contents(sentence, Some(("VOTE-REQ", &fields("id", Value::Number(2)))), &[sent("A"), sent("C")]),
            "B receives VOTE-REQ(id=2) from A and sends VOTE(vote=yes) to A, C."
        );
    }
}
