//! Objects in JSON, one after the other, as logs have them: one a line, over several lines, or in a list.

use std::borrow::Cow;

use serde_json::Value;

use super::fields::names_event;
use super::members::Members;

/// Objects of a text with the numbers of their first lines, and what stands between them.
pub struct Objects<'a> {
    rest: &'a str,
    line: u32,
    /// Lines that are no objects: how many, and the first.
    pub unread_lines: (u32, u32),
    /// Lines that break off.
    pub broken: Vec<u32>,
}

/// Objects in which some programs keep what they log.
const INNER: [&str; 2] = ["fields", "jsonPayload"];

impl<'a> Objects<'a> {
    pub fn new(text: &'a str) -> Objects<'a> {
        Objects { rest: text, line: 1, unread_lines: (0, 0), broken: Vec::new() }
    }

    fn advance(&mut self, length: usize) {
        let (before, rest) = self.rest.split_at(length);
        self.line += before.bytes().filter(|byte| *byte == b'\n').count() as u32;
        self.rest = rest;
    }

    /// Length of the line that begins here.
    fn line_length(&self) -> usize {
        self.rest.find('\n').unwrap_or(self.rest.len())
    }
}

impl<'a> Iterator for Objects<'a> {
    type Item = (u32, Members<'a, Value>);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let blank = self.rest.len() - self.rest.trim_start_matches([' ', '\t', '\r', '\n', ',']).len();
            self.advance(blank);
            let first = self.rest.chars().next()?;
            let is_list = first == '[' && self.rest[1..].trim_start().starts_with(['{', ']']);
            if is_list || first == ']' {
                self.advance(1);
                continue;
            }
            if first != '{' {
                self.unread_lines =
                    (self.unread_lines.0 + 1, if self.unread_lines.0 == 0 { self.line } else { self.unread_lines.1 });
                self.advance(self.line_length());
                continue;
            }
            let line = self.line;
            let mut stream = serde_json::Deserializer::from_str(self.rest).into_iter::<Members<'a, Value>>();
            match stream.next() {
                Some(Ok(object)) => {
                    let length = stream.byte_offset();
                    self.advance(length);
                    return Some((line, flat(object)));
                }
                _ => {
                    self.broken.push(line);
                    self.advance(self.line_length());
                }
            }
        }
    }
}

/// An object with what it logs beside its other members, and not one level deeper.
fn flat<'a>(mut object: Members<'a, Value>) -> Members<'a, Value> {
    if object.0.iter().any(|(name, _)| names_event(name)) {
        return object;
    }
    for name in INNER {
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
