//! JSON lines: one object a line, one line an event, as an application logs them.

use std::collections::BTreeMap;

use serde_json::Value;

use super::builder::{RecordedError, RunBuilder};
use super::clocks::infer_messages;
use super::fields::{FieldNames, field_names, sampled_prefix};
use super::header::HeaderAnnotations;
use super::members::JsonObject;
use super::names::{EventLine, fill_missing_process_names};
use super::objects::JsonObjects;
use super::printed::{is_orrery_run_output, read_run_output};
use super::run::{EventDetails, Note, RecordedEvent, RecordedMessage, RecordedRun, Span, StatedClock};
use super::source::{Source, value_text};
use crate::model::{ProcessId, parse_timestamp};

/// Whether a text is JSON lines of events: its first object names a process or an event, and other lines do not
/// outnumber the objects.
pub fn is_json_lines(text: &str) -> bool {
    let (guessed_names, _all_keys) = field_names(text, usize::MAX);
    has_event_fields(text, &guessed_names)
}

/// Whether the objects of a text name a process or an event under these field names.
pub fn has_event_fields(text: &str, names: &FieldNames) -> bool {
    let mut objects = JsonObjects::new(sampled_prefix(text));
    let Some((_, first)) = objects.next() else { return false };
    let has_field = |field| first.get(names.name_in_file(field)).is_some();
    let is_event = first.get("orrery").is_some_and(is_header) || has_field("event") || has_field("process");
    // A Jepsen history of client operations is not a log of events.
    let is_history = first.get("f").is_some() && first.get("type").is_some();
    let object_count = 1 + objects.by_ref().take(1_000).count();
    is_event && !is_history && objects.unread_lines.0 as usize <= object_count
}

/// Whether this value of the field `orrery` identifies the header line.
fn is_header(kind: &Value) -> bool {
    kind == "events"
}

/// Removes a field from a line and returns it. `null` counts as absent.
fn take_field(fields: &mut JsonObject<'_, Value>, name: &str) -> Option<Value> {
    fields.take(name).filter(|value| !value.is_null())
}

/// Reads the files of one run.
pub fn read_lines(sources: &[Source<'_>], names: &FieldNames) -> Result<RecordedRun, RecordedError> {
    if sources.first().is_some_and(|source| is_orrery_run_output(source.text)) {
        return read_run_output(sources);
    }
    let mut builder = RunBuilder::default();
    let mut lines = Vec::new();
    let mut annotations = HeaderAnnotations::default();
    for (file, source) in sources.iter().enumerate() {
        let mut objects = JsonObjects::new(source.text);
        for (number, mut fields) in objects.by_ref() {
            if fields.get("orrery").is_some_and(is_header) {
                if let Some(title) = fields.get("title") {
                    builder.run.title = value_text(title);
                }
                for name in string_items(take_field(&mut fields, "processes")) {
                    builder.intern_process(&name);
                }
                annotations = HeaderAnnotations::take_from(&mut fields);
                continue;
            }
            let process = take_field(&mut fields, names.name_in_file("process"))
                .map(|name| value_text(&name))
                .unwrap_or_default();
            lines.push(EventLine { line_number: number, file_index: file, process, fields });
        }
        for line in objects.malformed_lines {
            builder.add_remark(line, None, "this line breaks off, so it was left out.".to_owned());
        }
        if let (count @ 1.., first_line) = objects.unread_lines {
            let text = if count == 1 {
                "this line is no object in JSON, and was"
            } else {
                "some lines, from this one on, are no objects in JSON; they were"
            };
            builder.add_remark(first_line, None, format!("{text} left out."));
        }
    }
    fill_missing_process_names(&mut lines, sources, names);
    merge_files_by_time(&mut lines, names)?;
    let mut matcher = IdMatcher::default();
    for line in lines {
        add_line(&mut builder, &mut matcher, line, names);
    }
    let has_message_ids = matcher.add_messages(&mut builder);
    let has_clock = |event: &RecordedEvent| {
        event.details.as_ref().is_some_and(|details| matches!(details.clock, Some(StatedClock::Vector(_))))
    };
    if !has_message_ids && builder.run.events.iter().any(has_clock) {
        infer_messages(&mut builder);
    }
    annotations.add_to(&mut builder);
    builder.build()
}

/// Puts the lines of a process that is in several files in the order of their times.
fn merge_files_by_time(lines: &mut [EventLine<'_>], names: &FieldNames) -> Result<(), RecordedError> {
    let mut files: BTreeMap<&str, (usize, bool)> = BTreeMap::new();
    for line in lines.iter() {
        let (first_file, shared) = files.entry(&line.process).or_insert((line.file_index, false));
        *shared |= *first_file != line.file_index;
    }
    let shared: Vec<String> =
        files.iter().filter(|(_, (_, shared))| *shared).map(|(name, _)| (*name).to_owned()).collect();
    for process in shared {
        let indices: Vec<usize> = (0..lines.len()).filter(|index| lines[*index].process == process).collect();
        let time = |index: &usize| lines[*index].fields.get(names.name_in_file("time")).and_then(parse_time);
        let Some(mut times) = indices.iter().map(|index| Some((time(index)?, *index))).collect::<Option<Vec<_>>>()
        else {
            let text = format!("{process} is in several files, and without times nobody knows the order of its events");
            return Err(RecordedError::Form(text));
        };
        times.sort_unstable();
        let sorted: Vec<EventLine<'_>> = times.iter().map(|(_, index)| std::mem::take(&mut lines[*index])).collect();
        indices.into_iter().zip(sorted).for_each(|(index, line)| lines[index] = line);
    }
    Ok(())
}

fn add_line(
    builder: &mut RunBuilder,
    matcher: &mut IdMatcher,
    EventLine { line_number: number, process, mut fields, .. }: EventLine<'_>,
    names: &FieldNames,
) {
    let process = builder.intern_process(&process);
    let index_in_lane = matcher.next_in_lane(process);
    let mut take = |name: &str| take_field(&mut fields, names.name_in_file(name));
    let description = take("event").map(|text| value_text(&text)).unwrap_or_default();
    let time = take("time").as_ref().and_then(parse_time);
    let (sends, loses, receives) = (take("sends"), take("loses"), take("receives"));
    // One text for all messages, or a list with a text for each.
    let (texts, to) = (take("text"), take("to").map(|to| value_text(&to)));
    let texts: Vec<String> = string_items(texts).collect();
    let (begins, ends, note, name) = (take("begins"), take("ends"), take("note"), take("name"));
    let (clock, state) = (take("clock"), take("state"));
    let clock = clock.and_then(|clock| parse_clock(builder, &clock));
    let state = state.map(|state| match state {
        Value::Object(state) => state.iter().map(|(name, value)| (name.clone(), value_text(value))).collect(),
        other => vec![("state".to_owned(), value_text(&other))],
    });
    let other_fields: Vec<(String, String)> =
        fields.0.iter().map(|(name, value)| (name.to_string(), value_text(value))).collect();
    let details = (clock.is_some() || state.is_some() || !other_fields.is_empty())
        .then(|| Box::new(EventDetails { clock, state, fields: other_fields }));
    for label in string_items(ends) {
        let span_index = matcher.open_spans.get_mut(&(process, label)).and_then(Vec::pop);
        if let Some(span) = span_index.and_then(|span| builder.run.spans.get_mut(span)) {
            (span.to, span.times.1) = (Some(index_in_lane), time);
        }
    }
    for label in string_items(begins) {
        matcher.open_spans.entry((process, label.clone())).or_default().push(builder.run.spans.len());
        builder.run.spans.push(Span { process, words: label, from: index_in_lane, to: None, times: (time, None) });
    }
    let name = name.map(|name| value_text(&name)).unwrap_or_default();
    let recorded = RecordedEvent {
        process,
        name: name.into(),
        words: description.into(),
        time,
        line: number,
        details,
        ..RecordedEvent::default()
    };
    let event = builder.add_event(recorded);
    if let Some(text) = note {
        builder.run.notes.push(Note { events: vec![event], text: value_text(&text) });
    }
    let to = to.map(|to| builder.intern_process(&to));
    let sent = string_items(sends).map(|id| (id, false));
    for (index, (id, lost)) in sent.chain(string_items(loses).map(|id| (id, true))).enumerate() {
        let text = texts.get(index).or(texts.first()).cloned().unwrap_or_default();
        matcher.record_sending(
            id,
            Sending { event, process, to, text, lost, send_count: 0, other_sender: None, received: Vec::new() },
        );
    }
    matcher.receipts.extend(string_items(receives).map(|id| (id, event)));
}

/// Matches receipts to sendings by message id, and ends of spans to their beginnings, while lines are read.
#[derive(Default)]
struct IdMatcher {
    sendings_by_id: BTreeMap<String, Sending>,
    receipts: Vec<(String, u32)>,
    /// Number of events of each process so far.
    lane_lengths: Vec<u32>,
    /// Indices of the spans that have not ended yet, by process and label.
    open_spans: BTreeMap<(ProcessId, String), Vec<usize>>,
}

/// Sending of one id.
struct Sending {
    event: u32,
    process: ProcessId,
    to: Option<ProcessId>,
    text: String,
    lost: bool,
    /// How often the process has sent it.
    send_count: u32,
    /// Other process that has sent the same id.
    other_sender: Option<(u32, ProcessId)>,
    received: Vec<u32>,
}

impl IdMatcher {
    /// Counts an event of a process, and returns how many it had before.
    fn next_in_lane(&mut self, process: ProcessId) -> u32 {
        if self.lane_lengths.len() <= process.index() {
            self.lane_lengths.resize(process.index() + 1, 0);
        }
        let lane_length = &mut self.lane_lengths[process.index()];
        *lane_length += 1;
        *lane_length - 1
    }

    fn record_sending(&mut self, id: String, new: Sending) {
        let (event, process) = (new.event, new.process);
        let first_sending = self.sendings_by_id.entry(id).or_insert(new);
        if first_sending.process == process {
            first_sending.send_count += 1;
        } else {
            first_sending.other_sender.get_or_insert((event, process));
        }
    }

    /// Adds the matched messages to the run. Returns whether the log had any message ids.
    fn add_messages(mut self, builder: &mut RunBuilder) -> bool {
        let line = |builder: &RunBuilder, event: u32| builder.run.events[event as usize].line;
        let name = |builder: &RunBuilder, process: ProcessId| builder.run.processes[process.index()].name.clone();
        let has_messages = !self.sendings_by_id.is_empty() || !self.receipts.is_empty();
        for (id, event) in std::mem::take(&mut self.receipts) {
            let to = builder.run.events[event as usize].process;
            let sending = self.sendings_by_id.get_mut(&id);
            if let Some(known) = sending.filter(|known| known.process != to && known.other_sender.is_none()) {
                known.received.push(event);
                continue;
            }
            let (receiver, short_id) = (name(builder, to), id.chars().take(40).collect::<String>());
            let remark = match self.sendings_by_id.get(&id) {
                Some(Sending { event: sent, process, other_sender: Some((other_event, other_process)), .. }) => {
                    let (a, b) = (name(builder, *process), name(builder, *other_process));
                    format!(
                        "{a} and {b} both send “{short_id}” (lines {} and {}), so nobody can tell whose message {receiver} receives. \
                         Put the sender's name into the id.",
                        line(builder, *sent),
                        line(builder, *other_event)
                    )
                }
                Some(_) => format!("{receiver} receives “{short_id}”, which it has sent itself."),
                None => {
                    format!(
                        "{receiver} receives “{short_id}”, which nobody sends here. Is the file of a process missing?"
                    )
                }
            };
            builder.add_remark(line(builder, event), Some(event), remark);
            let (to, received) = (Some(to), vec![event]);
            builder.add_message(RecordedMessage {
                to,
                received,
                line: line(builder, event),
                ..RecordedMessage::default()
            });
        }
        for (id, sending) in self.sendings_by_id {
            let Sending { event, process, to, text, lost, send_count, received, other_sender: _ } = sending;
            if send_count > 1 {
                let (short_id, name): (String, String) = (id.chars().take(40).collect(), name(builder, process));
                let text =
                    format!("{name} sends “{short_id}” {send_count} times; its receipts are joined to the first.");
                builder.add_remark(line(builder, event), Some(event), text);
            }
            let (sent, from, line) = (Some(event), Some(process), line(builder, event));
            let message =
                RecordedMessage { text: text.into(), sent, from, to, lost, line, ..RecordedMessage::default() };
            if let [event] = received[..] {
                let to = Some(builder.run.events[event as usize].process);
                builder.add_message(RecordedMessage { to, received, lost: false, ..message });
                continue;
            }
            // One id may go to several processes; each of them has its own message.
            let mut receivers: BTreeMap<ProcessId, Vec<u32>> = BTreeMap::new();
            for event in received {
                receivers.entry(builder.run.events[event as usize].process).or_default().push(event);
            }
            if receivers.is_empty() {
                builder.add_message(message.clone());
            }
            for (to, received) in receivers {
                builder.add_message(RecordedMessage { to: Some(to), received, lost: false, ..message.clone() });
            }
        }
        has_messages
    }
}

/// The items of an array, or a single value, as strings.
fn string_items(value: Option<Value>) -> impl Iterator<Item = String> {
    let (items, single) = match value {
        Some(Value::Array(items)) => (items, None),
        single => (Vec::new(), single),
    };
    items.into_iter().chain(single).map(|item| value_text(&item))
}

/// Parses a time into microseconds: a date with a time, or a number of seconds. A number too large for seconds is taken
/// as Unix time in milli-, micro- or nanoseconds.
fn parse_time(value: &Value) -> Option<i64> {
    const UNITS: [(f64, f64); 4] = [(1e11, 1e6), (1e14, 1e3), (1e17, 1.0), (1e20, 1e-3)];
    let number = match value {
        Value::Number(number) => number.as_f64()?,
        Value::String(text) => match text.trim().parse() {
            Ok(number) => number,
            // Go's standard logger writes dates with slashes.
            Err(_) => return i64::try_from(parse_timestamp(&text.replace('/', "-"))? / 1_000).ok(),
        },
        _ => return None,
    };
    let (_, micros_per_unit) = UNITS.iter().find(|(limit, _)| number.abs() < *limit)?;
    let integer = value.as_i64().filter(|_| *micros_per_unit <= 1.0);
    Some(integer.map_or((number * micros_per_unit).round() as i64, |integer| {
        if *micros_per_unit < 1.0 { integer / 1_000 } else { integer }
    }))
}

fn parse_clock(builder: &mut RunBuilder, clock: &Value) -> Option<StatedClock> {
    match clock {
        Value::Number(number) => number.as_u64().map(StatedClock::Lamport),
        Value::Object(entries) => {
            let entries =
                entries.iter().filter_map(|(name, value)| Some((builder.intern_process(name), value.as_u64()?)));
            Some(StatedClock::Vector(entries.collect()))
        }
        _ => None,
    }
}
