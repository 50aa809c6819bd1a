//! Objects in JSON, one after the other, as logs have them: one a line, over several lines, or in a list.

use std::borrow::Cow;

use serde_json::Value;

use super::members::JsonObject;

/// Other names of the field `event`.
pub const EVENT_SYNONYMS: &[&str] =
    &["msg", "message", "action", "name", "what", "text", "MESSAGE", "@m", "@mt", "log"];

/// Whether a field of this name says what happened.
fn is_event_field(name: &str) -> bool {
    name == "event" || EVENT_SYNONYMS.contains(&name)
}

/// Iterator over the JSON objects of a text, each with its first line number. It records the lines that it skips.
pub struct JsonObjects<'a> {
    rest: &'a str,
    line: u32,
    /// Lines that are no objects: how many, and the first.
    pub unread_lines: (u32, u32),
    /// Numbers of the lines at which an invalid or truncated object begins.
    pub malformed_lines: Vec<u32>,
}

/// Fields under which some loggers nest the logged data.
const PAYLOAD_FIELDS: [&str; 2] = ["fields", "jsonPayload"];

impl<'a> JsonObjects<'a> {
    pub fn new(text: &'a str) -> JsonObjects<'a> {
        JsonObjects { rest: text, line: 1, unread_lines: (0, 0), malformed_lines: Vec::new() }
    }

    fn advance(&mut self, length: usize) {
        let (skipped, rest) = self.rest.split_at(length);
        self.line += skipped.bytes().filter(|byte| *byte == b'\n').count() as u32;
        self.rest = rest;
    }

    /// Length of the line that begins here.
    fn line_length(&self) -> usize {
        self.rest.find('\n').unwrap_or(self.rest.len())
    }
}

impl<'a> Iterator for JsonObjects<'a> {
    type Item = (u32, JsonObject<'a, Value>);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let separator_length = self.rest.len() - self.rest.trim_start_matches([' ', '\t', '\r', '\n', ',']).len();
            self.advance(separator_length);
            let first_char = self.rest.chars().next()?;
            let is_list = first_char == '[' && self.rest[1..].trim_start().starts_with(['{', ']']);
            if is_list || first_char == ']' {
                self.advance(1);
                continue;
            }
            if first_char != '{' {
                self.unread_lines =
                    (self.unread_lines.0 + 1, if self.unread_lines.0 == 0 { self.line } else { self.unread_lines.1 });
                self.advance(self.line_length());
                continue;
            }
            let line = self.line;
            let mut stream = serde_json::Deserializer::from_str(self.rest).into_iter::<JsonObject<'a, Value>>();
            match stream.next() {
                Some(Ok(object)) => {
                    let length = stream.byte_offset();
                    self.advance(length);
                    return Some((line, flatten_payload(object)));
                }
                _ => {
                    self.malformed_lines.push(line);
                    self.advance(self.line_length());
                }
            }
        }
    }
}

/// Moves the members of a nested payload to the top level, unless the object names its event there already.
fn flatten_payload<'a>(mut object: JsonObject<'a, Value>) -> JsonObject<'a, Value> {
    if object.0.iter().any(|(name, _)| is_event_field(name)) {
        return object;
    }
    for name in PAYLOAD_FIELDS {
        match object.take(name) {
            Some(Value::Object(inner)) => {
                object.0.extend(inner.into_iter().map(|(name, value)| (Cow::Owned(name), value)));
            }
            Some(other) => object.0.push((name.into(), other)),
            None => {}
        }
    }
    object.0.sort_by(|(a, _), (b, _)| a.cmp(b));
    object.0.dedup_by(|(later, _), (first, _)| later == first);
    object
}
