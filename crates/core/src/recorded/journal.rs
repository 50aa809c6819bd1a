//! Maelstrom's journal of messages: an entry for each sending and each receipt, in EDN or JSON.

use std::collections::{BTreeMap, BTreeSet};

use super::builder::{RecordedError, RunBuilder};
use super::fressian::TRUNCATED_ENTRY;
use super::run::{EventDetails, RecordedEvent, RecordedMessage, RecordedRun};
use super::source::{Source, sanitise_line};
use crate::history::{Form, FormKind, FormReader};

/// Whether a text has entries of sent and received messages.
pub fn is_journal(text: &str) -> bool {
    let prefix: String = text.chars().take(2_000).collect();
    let contains_any = |names: [&str; 2]| names.iter().any(|name| prefix.contains(name));
    contains_any([":type :send", ":type :recv"])
        || (contains_any(["\"send\"", "\"recv\""])
            && contains_any(["\"message\"", ":message"])
            && contains_any(["\"src\"", ":src"]))
}

pub fn read_journal(sources: &[Source<'_>]) -> Result<RecordedRun, RecordedError> {
    let mut builder = RunBuilder::default();
    let mut message_by_id: BTreeMap<String, u32> = BTreeMap::new();
    let mut receipts: Vec<(String, u32, u32)> = Vec::new();
    let mut all_entries = Vec::new();
    for source in sources {
        let entries =
            FormReader::new(source.text, 1).read_all().map_err(|error| RecordedError::Form(error.to_string()))?;
        all_entries.extend(entries.into_iter().flat_map(|entry| match entry.kind {
            FormKind::List(entries) => entries,
            _ => vec![entry],
        }));
    }
    // Each thread of Maelstrom writes its own file, and the ids order the entries across all files.
    let id = |entry: &Form| match entry.get("id").map(|id| &id.kind) {
        Some(FormKind::Number(id)) => *id,
        _ => i64::MAX,
    };
    all_entries.sort_by_key(id);
    // Sort the processes naturally, n2 before n10, and not by their first appearance.
    let messages = all_entries.iter().filter_map(|entry| entry.get("message"));
    let names = messages.flat_map(|message| [message.get("src"), message.get("dest")]).flatten().map(scalar_text);
    let sort_key = |name: String| {
        let prefix = name.trim_end_matches(|letter: char| letter.is_ascii_digit()).to_owned();
        let number = name[prefix.len()..].parse::<u64>().unwrap_or(0);
        (prefix, number, name)
    };
    for (.., name) in names.map(sort_key).collect::<BTreeSet<_>>() {
        builder.intern_process(&name);
    }
    for entry in all_entries {
        let Some((kind, message)) = entry.get("type").zip(entry.get("message")) else { continue };
        if kind.is_word(TRUNCATED_ENTRY) {
            let text = "this entry breaks off, so it and what follows were left out.";
            builder.add_remark(entry.line, None, text.to_owned());
        }
        let field = |name: &str| message.get(name).map(scalar_text).unwrap_or_default();
        let body = message.get("body").and_then(|body| body.get("type")).map(scalar_text).unwrap_or_default();
        let (source, target, id) = (field("src"), field("dest"), field("id"));
        let nanos = entry.get("time").and_then(|time| match time.kind {
            FormKind::Number(nanos) => Some(nanos),
            _ => None,
        });
        let is_sending = kind.is_word("send");
        if !is_sending && !kind.is_word("recv") {
            continue;
        }
        let process = builder.intern_process(if is_sending { &source } else { &target });
        let (line, time) = (entry.line, nanos.map(|nanos| nanos / 1_000));
        let fields = message.get("body").map(body_fields).unwrap_or_default();
        let details = (!fields.is_empty()).then(|| Box::new(EventDetails { fields, ..EventDetails::default() }));
        let event = builder.add_event(RecordedEvent { process, line, time, details, ..RecordedEvent::default() });
        if is_sending {
            let (from, to) = (Some(process), Some(builder.intern_process(&target)));
            let text = sanitise_line(&body).into();
            let message = RecordedMessage { text, sent: Some(event), from, to, line, ..RecordedMessage::default() };
            message_by_id.insert(id, builder.add_message(message));
        } else {
            receipts.push((id, event, line));
        }
    }
    for (id, event, line) in receipts {
        let process = builder.run.events[event as usize].process;
        match message_by_id.get(&id) {
            Some(&message) => {
                builder.run.messages[message as usize].received.push(event);
                builder.run.events[event as usize].receives.push(message);
            }
            None => {
                let name = builder.run.processes[process.index()].name.clone();
                builder.add_remark(
                    line,
                    Some(event),
                    format!("{name} receives message {id}, which nobody sends here. Is a file of the journal missing?"),
                );
                builder.add_message(RecordedMessage {
                    to: Some(process),
                    received: vec![event],
                    line,
                    ..RecordedMessage::default()
                });
            }
        }
    }
    builder.build()
}

/// Fields of a message body, except `type`.
fn body_fields(body: &Form) -> Vec<(String, String)> {
    let FormKind::Map(fields) = &body.kind else { return Vec::new() };
    let value = |value: &Form| match &value.kind {
        FormKind::Text(_) | FormKind::Number(_) => scalar_text(value),
        _ => value.to_datum().to_string(),
    };
    let other_fields = fields.iter().filter(|(name, _)| !name.is_word("type"));
    other_fields.map(|(name, form)| (sanitise_line(&scalar_text(name)), sanitise_line(&value(form)))).collect()
}

fn scalar_text(form: &Form) -> String {
    match &form.kind {
        FormKind::Text(text) => text.trim_start_matches(':').to_owned(),
        FormKind::Number(number) => number.to_string(),
        _ => String::new(),
    }
}
