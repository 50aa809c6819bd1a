//! JSON lines: one object a line, one line an event, as a program writes them.

use std::collections::BTreeMap;

use serde_json::Value;

use super::arrange::{RecordedError, RunBuilder};
use super::clocks::join_by_clocks;
use super::fields::{FieldNames, beginning, field_names};
use super::header::Heading;
use super::members::Members;
use super::names::name_processes;
use super::objects::Objects;
use super::printed::{is_printed, read_printed};
use super::run::{EventDetails, Note, RecordedEvent, RecordedMessage, RecordedRun, Span, StatedClock};
use super::source::{Source, words};
use crate::model::{ProcessId, parse_timestamp};

/// Whether a text has JSON lines of events: its objects name a process or an event, and little stands between them.
pub fn is_lines(text: &str) -> bool {
    has_fields(text, &field_names(text, usize::MAX).0)
}

/// Whether its objects name a process or an event by these names.
pub fn has_fields(text: &str, names: &FieldNames) -> bool {
    let mut objects = Objects::new(beginning(text));
    let Some((_, first)) = objects.next() else { return false };
    let has = |field| first.get(names.of(field)).is_some();
    let is_event = first.get("orrery").is_some_and(is_header) || has("event") || has("process");
    // What clients asked and were told is no log.
    let is_history = first.get("f").is_some() && first.get("type").is_some();
    let count = 1 + objects.by_ref().take(1_000).count();
    is_event && !is_history && objects.unread_lines.0 as usize <= count
}

/// Whether a line is the first one of such a file, by its field `orrery`.
fn is_header(kind: &Value) -> bool {
    kind == "events"
}

/// Line that was read.
#[derive(Default)]
pub(super) struct Line<'a> {
    number: u32,
    /// Place of the file among all.
    pub file: usize,
    pub process: String,
    pub fields: Members<'a, Value>,
}

/// Takes a field out of a line. One without a value is as good as none.
fn field(fields: &mut Members<'_, Value>, name: &str) -> Option<Value> {
    fields.take(name).filter(|value| !value.is_null())
}

/// Reads the files of one run.
pub fn read_lines(sources: &[Source<'_>], names: &FieldNames) -> Result<RecordedRun, RecordedError> {
    if sources.first().is_some_and(|source| is_printed(source.text)) {
        return read_printed(sources);
    }
    let mut builder = RunBuilder::default();
    let mut lines = Vec::new();
    let mut heading = Heading::default();
    for (file, source) in sources.iter().enumerate() {
        let mut objects = Objects::new(source.text);
        for (number, mut fields) in objects.by_ref() {
            if fields.get("orrery").is_some_and(is_header) {
                if let Some(title) = fields.get("title") {
                    builder.run.title = words(title);
                }
                for name in list(field(&mut fields, "processes")) {
                    builder.process(&name);
                }
                heading = Heading::take(&mut fields);
                continue;
            }
            let process = field(&mut fields, names.of("process")).map(|name| words(&name)).unwrap_or_default();
            lines.push(Line { number, file, process, fields });
        }
        for line in objects.broken {
            builder.remark(line, None, "this line breaks off, so it was left out.".to_owned());
        }
        if let (count @ 1.., first) = objects.unread_lines {
            let text = if count == 1 {
                "this line is no object in JSON, and was"
            } else {
                "some lines, from this one on, are no objects in JSON; they were"
            };
            builder.remark(first, None, format!("{text} left out."));
        }
    }
    name_processes(&mut lines, sources, names);
    sort_shared(&mut lines, names)?;
    let mut ids = Ids::default();
    for line in lines {
        event(&mut builder, &mut ids, line, names);
    }
    let joined = ids.join(&mut builder);
    let has_clock = |event: &RecordedEvent| {
        event.details.as_ref().is_some_and(|details| matches!(details.clock, Some(StatedClock::Vector(_))))
    };
    if !joined && builder.run.events.iter().any(has_clock) {
        join_by_clocks(&mut builder);
    }
    heading.add(&mut builder);
    builder.arranged(false)
}

/// Puts the lines of a process that is in several files in the order of their times.
fn sort_shared(lines: &mut [Line<'_>], names: &FieldNames) -> Result<(), RecordedError> {
    let mut files: BTreeMap<&str, (usize, bool)> = BTreeMap::new();
    for line in lines.iter() {
        let (first, shared) = files.entry(&line.process).or_insert((line.file, false));
        *shared |= *first != line.file;
    }
    let shared: Vec<String> =
        files.iter().filter(|(_, (_, shared))| *shared).map(|(name, _)| (*name).to_owned()).collect();
    for process in shared {
        let places: Vec<usize> = (0..lines.len()).filter(|place| lines[*place].process == process).collect();
        let time = |place: &usize| lines[*place].fields.get(names.of("time")).and_then(time);
        let Some(mut times) = places.iter().map(|place| Some((time(place)?, *place))).collect::<Option<Vec<_>>>()
        else {
            let text = format!("{process} is in several files, and without times nobody knows the order of its events");
            return Err(RecordedError::Form(text));
        };
        times.sort_unstable();
        let sorted: Vec<Line<'_>> = times.iter().map(|(_, place)| std::mem::take(&mut lines[*place])).collect();
        places.into_iter().zip(sorted).for_each(|(place, line)| lines[place] = line);
    }
    Ok(())
}

fn event(
    builder: &mut RunBuilder,
    ids: &mut Ids,
    Line { number, process, mut fields, .. }: Line<'_>,
    names: &FieldNames,
) {
    let process = builder.process(&process);
    let lane = ids.next_in_lane(process);
    let mut take = |name: &str| field(&mut fields, names.of(name));
    let happened = take("event").map(|text| words(&text)).unwrap_or_default();
    let when = take("time").as_ref().and_then(time);
    let (sends, loses, receives) = (take("sends"), take("loses"), take("receives"));
    // One text for all messages, or a list with a text for each.
    let (texts, to) = (take("text"), take("to").map(|to| words(&to)));
    let texts: Vec<String> = list(texts).collect();
    let (begins, ends, note, name) = (take("begins"), take("ends"), take("note"), take("name"));
    let (clock, state) = (take("clock"), take("state"));
    let clock = clock.and_then(|clock| stated(builder, &clock));
    let state = state.map(|state| match state {
        Value::Object(state) => state.iter().map(|(name, value)| (name.clone(), words(value))).collect(),
        other => vec![("state".to_owned(), words(&other))],
    });
    let rest: Vec<(String, String)> = fields.0.iter().map(|(name, value)| (name.to_string(), words(value))).collect();
    let details = (clock.is_some() || state.is_some() || !rest.is_empty())
        .then(|| Box::new(EventDetails { clock, state, fields: rest }));
    for words in list(ends) {
        let open = ids.spans.get_mut(&(process, words)).and_then(Vec::pop);
        if let Some(span) = open.and_then(|span| builder.run.spans.get_mut(span)) {
            (span.to, span.times.1) = (Some(lane), when);
        }
    }
    for words in list(begins) {
        ids.spans.entry((process, words.clone())).or_default().push(builder.run.spans.len());
        builder.run.spans.push(Span { process, words, from: lane, to: None, times: (when, None) });
    }
    let name = name.map(|name| words(&name)).unwrap_or_default();
    let known = RecordedEvent {
        process,
        name: name.into(),
        words: happened.into(),
        time: when,
        line: number,
        details,
        ..RecordedEvent::default()
    };
    let event = builder.event(known);
    if let Some(text) = note {
        builder.run.notes.push(Note { events: vec![event], text: words(&text) });
    }
    let to = to.map(|to| builder.process(&to));
    let sent = list(sends).map(|id| (id, false));
    for (place, (id, lost)) in sent.chain(list(loses).map(|id| (id, true))).enumerate() {
        let text = texts.get(place).or(texts.first()).cloned().unwrap_or_default();
        ids.sent(id, Sending { event, process, to, text, lost, times: 0, other: None, received: Vec::new() });
    }
    ids.received.extend(list(receives).map(|id| (id, event)));
}

/// Ids of messages and beginnings of spans, until all lines are read.
#[derive(Default)]
struct Ids {
    sent: BTreeMap<String, Sending>,
    received: Vec<(String, u32)>,
    /// Number of events of each process so far.
    lanes: Vec<u32>,
    /// Spans that are open, by process and words.
    spans: BTreeMap<(ProcessId, String), Vec<usize>>,
}

/// Sending of one id.
struct Sending {
    event: u32,
    process: ProcessId,
    to: Option<ProcessId>,
    text: String,
    lost: bool,
    /// How often the process has sent it.
    times: u32,
    /// Other process that has sent the same id.
    other: Option<(u32, ProcessId)>,
    received: Vec<u32>,
}

impl Ids {
    /// Counts an event of a process, and returns how many it had before.
    fn next_in_lane(&mut self, process: ProcessId) -> u32 {
        if self.lanes.len() <= process.index() {
            self.lanes.resize(process.index() + 1, 0);
        }
        let lane = &mut self.lanes[process.index()];
        *lane += 1;
        *lane - 1
    }

    fn sent(&mut self, id: String, new: Sending) {
        let (event, process) = (new.event, new.process);
        let known = self.sent.entry(id).or_insert(new);
        if known.process == process {
            known.times += 1;
        } else {
            known.other.get_or_insert((event, process));
        }
    }

    /// Makes messages of what was sent and received. Returns whether there is any.
    fn join(mut self, builder: &mut RunBuilder) -> bool {
        let line = |builder: &RunBuilder, event: u32| builder.run.events[event as usize].line;
        let name = |builder: &RunBuilder, process: ProcessId| builder.run.processes[process.index()].name.clone();
        let any = !self.sent.is_empty() || !self.received.is_empty();
        for (id, event) in std::mem::take(&mut self.received) {
            let to = builder.run.events[event as usize].process;
            let sending = self.sent.get_mut(&id);
            if let Some(known) = sending.filter(|known| known.process != to && known.other.is_none()) {
                known.received.push(event);
                continue;
            }
            let (receiver, shown) = (name(builder, to), id.chars().take(40).collect::<String>());
            let open = match self.sent.get(&id) {
                Some(Sending { event: sent, process, other: Some((second, rival)), .. }) => {
                    let (a, b) = (name(builder, *process), name(builder, *rival));
                    format!(
                        "{a} and {b} both send “{shown}” (lines {} and {}), so nobody can tell whose message {receiver} receives. \
                         Put the sender's name into the id.",
                        line(builder, *sent),
                        line(builder, *second)
                    )
                }
                Some(_) => format!("{receiver} receives “{shown}”, which it has sent itself."),
                None => {
                    format!("{receiver} receives “{shown}”, which nobody sends here. Is the file of a process missing?")
                }
            };
            builder.remark(line(builder, event), Some(event), open);
            let (to, received) = (Some(to), vec![event]);
            builder.message(RecordedMessage { to, received, line: line(builder, event), ..RecordedMessage::default() });
        }
        for (id, sending) in self.sent {
            let Sending { event, process, to, text, lost, times, received, other: _ } = sending;
            if times > 1 {
                let (shown, name): (String, String) = (id.chars().take(40).collect(), name(builder, process));
                let text = format!("{name} sends “{shown}” {times} times; its receipts are joined to the first.");
                builder.remark(line(builder, event), Some(event), text);
            }
            let (sent, from, line) = (Some(event), Some(process), line(builder, event));
            let one = RecordedMessage { text: text.into(), sent, from, to, lost, line, ..RecordedMessage::default() };
            if let [event] = received[..] {
                let to = Some(builder.run.events[event as usize].process);
                builder.message(RecordedMessage { to, received, lost: false, ..one });
                continue;
            }
            // One id may go to several processes; each of them has its own message.
            let mut receivers: BTreeMap<ProcessId, Vec<u32>> = BTreeMap::new();
            for event in received {
                receivers.entry(builder.run.events[event as usize].process).or_default().push(event);
            }
            if receivers.is_empty() {
                builder.message(one.clone());
            }
            for (to, received) in receivers {
                builder.message(RecordedMessage { to: Some(to), received, lost: false, ..one.clone() });
            }
        }
        any
    }
}

/// One id, or a list of ids.
fn list(value: Option<Value>) -> impl Iterator<Item = String> {
    let (ids, one) = match value {
        Some(Value::Array(ids)) => (ids, None),
        one => (Vec::new(), one),
    };
    ids.into_iter().chain(one).map(|id| words(&id))
}

/// Time in microseconds: a date with a time, or a number, which counts seconds. One that is too large for these has counted since 1970 in
/// smaller units.
fn time(value: &Value) -> Option<i64> {
    const UNITS: [(f64, f64); 4] = [(1e11, 1e6), (1e14, 1e3), (1e17, 1.0), (1e20, 1e-3)];
    let number = match value {
        Value::Number(number) => number.as_f64()?,
        Value::String(text) => match text.trim().parse() {
            Ok(number) => number,
            // Go's usual log has strokes in its dates.
            Err(_) => return i64::try_from(parse_timestamp(&text.replace('/', "-"))? / 1_000).ok(),
        },
        _ => return None,
    };
    let (_, micros) = UNITS.iter().find(|(limit, _)| number.abs() < *limit)?;
    let whole = value.as_i64().filter(|_| *micros <= 1.0);
    Some(whole.map_or((number * micros).round() as i64, |whole| if *micros < 1.0 { whole / 1_000 } else { whole }))
}

fn stated(builder: &mut RunBuilder, clock: &Value) -> Option<StatedClock> {
    match clock {
        Value::Number(number) => number.as_u64().map(StatedClock::Lamport),
        Value::Object(entries) => {
            let entries = entries.iter().filter_map(|(name, value)| Some((builder.process(name), value.as_u64()?)));
            Some(StatedClock::Vector(entries.collect()))
        }
        _ => None,
    }
}
