//! Header of Orrery's JSON lines: the first line, which holds what cannot be attached to a single event.

use serde_json::{Value, json};

use super::builder::RunBuilder;
use super::members::JsonObject;
use super::run::{Note, RecordedCut, RecordedRun, Span};
use super::source::value_text;
use crate::model::ProcessId;

/// Whether a span can be written as `begins` and `ends` fields of event lines. Other spans go into the header.
pub fn fits_event_lines(run: &RecordedRun, span: &Span) -> bool {
    let lane_length = run.lane(span.process).len() as u32;
    span.from < lane_length && span.to.is_none_or(|to| span.from < to && to < lane_length)
}

/// The line before those of the events.
pub fn header_json(run: &RecordedRun) -> Value {
    let names: Vec<&str> = run.processes.iter().map(|process| process.name.as_str()).collect();
    let mut header = json!({"orrery": "events", "version": 1, "title": run.title, "processes": names});
    let cuts = run.cuts.iter().map(|cut| json!({ "name": cut.name, "inside": cut.inside }));
    let notes = run.notes.iter().filter(|note| note.events.is_empty()).map(|note| note.text.as_str().into());
    let spans = run.spans.iter().filter(|span| !fits_event_lines(run, span)).map(|span| {
        let (begin, end) = span.times;
        json!({ "process": span.process.0, "words": span.words, "from": span.from, "to": span.to, "times": [begin, end] })
    });
    let lists: [(&str, Vec<Value>); 3] =
        [("cuts", cuts.collect()), ("notes", notes.collect()), ("spans", spans.collect())];
    for (name, list) in lists.into_iter().filter(|(_, list)| !list.is_empty()) {
        header[name] = list.into();
    }
    if has_written_order(run) {
        header["order"] = WRITTEN_ORDER.into();
    }
    header
}

/// Value of the header's `order` field that makes the events happen in the order of their lines.
const WRITTEN_ORDER: &str = "lines";

/// Whether every event has a column of its own, and would lose it without the gaps.
fn has_written_order(run: &RecordedRun) -> bool {
    run.events.iter().any(|event| event.gap > 0) && (1..).zip(&run.events).all(|(column, event)| event.place == column)
}

/// Cuts, notes and spans of the header, kept until all events are read.
#[derive(Default)]
pub struct HeaderAnnotations {
    cuts: Vec<Value>,
    notes: Vec<Value>,
    spans: Vec<Value>,
    has_written_order: bool,
}

impl HeaderAnnotations {
    pub fn take_from(fields: &mut JsonObject<'_, Value>) -> HeaderAnnotations {
        let has_written_order = fields.get("order").is_some_and(|order| order == WRITTEN_ORDER);
        let mut take_list = |name| match fields.take(name) {
            Some(Value::Array(take_list)) => take_list,
            _ => Vec::new(),
        };
        HeaderAnnotations {
            cuts: take_list("cuts"),
            notes: take_list("notes"),
            spans: take_list("spans"),
            has_written_order,
        }
    }

    /// Adds the annotations to the run, with their positions clamped to the lengths of the lanes.
    pub fn add_to(self, builder: &mut RunBuilder) {
        if self.has_written_order {
            builder.keep_written_order();
        }
        let mut lane_lengths = vec![0u32; builder.run.processes.len()];
        for event in &builder.run.events {
            if let Some(lane_length) = lane_lengths.get_mut(event.process.index()) {
                *lane_length += 1;
            }
        }
        let text_field = |value: &Value, name: &str| value.get(name).map(value_text).unwrap_or_default();
        let number =
            |value: Option<&Value>| value.and_then(Value::as_u64).map(|number| number.min(u64::from(u32::MAX)) as u32);
        for cut in self.cuts {
            let inside = cut.get("inside").and_then(Value::as_array);
            let position = |(process, lane_length): (usize, &u32)| {
                number(inside.and_then(|inside| inside.get(process))).unwrap_or(0).min(*lane_length)
            };
            let inside = lane_lengths.iter().enumerate().map(position).collect();
            builder.run.cuts.push(RecordedCut { name: text_field(&cut, "name"), inside });
        }
        builder.run.notes.extend(self.notes.iter().map(|note| Note { events: Vec::new(), text: value_text(note) }));
        for span in self.spans {
            let process = number(span.get("process")).unwrap_or(u32::MAX);
            let Some(&lane_length) = lane_lengths.get(process as usize) else { continue };
            let time = |position: usize| span.get("times")?.get(position)?.as_i64();
            let from = number(span.get("from")).unwrap_or(0).min(lane_length);
            builder.run.spans.push(Span {
                process: ProcessId(process as u16),
                words: text_field(&span, "words"),
                from,
                to: number(span.get("to")).map(|to| to.clamp(from, lane_length)),
                times: (time(0), time(1)),
            });
        }
    }
}
