//! Writing a recorded run as the text in which a person would type it.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt::Write;

use super::run::{RecordedEvent, RecordedRun, Span};
use super::scan::ends_name;
use super::text::MAX_DRAWING_BYTES;
use crate::model::{ProcessId, is_control_or_bidi};

/// Events in one line of a lane.
const ITEMS_PER_LINE: usize = 24;

/// The run as text, if [`read_text`](super::read_text) takes a text of that length.
pub fn write_short_text(run: &RecordedRun) -> Option<String> {
    (min_text_length(run) <= MAX_DRAWING_BYTES).then(|| write_text(run)).filter(|text| text.len() <= MAX_DRAWING_BYTES)
}

/// Lower bound of the length of a run's text, in bytes. It saves writing out a long log at every step, only to find
/// that it fits into no link.
fn min_text_length(run: &RecordedRun) -> usize {
    if let Some(text) = &run.text {
        return text.len();
    }
    // An unnamed event is written as `A.3`.
    let label_length = |event: &RecordedEvent| match event.name.len() {
        0 => run.name_of(event.process).len() + 2,
        length => length,
    };
    let arrow_ends_length = |event: &RecordedEvent| label_length(event) * (event.sends.len() + event.receives.len());
    run.events.iter().map(|event| event.words.len() + event.name.len() + 1 + arrow_ends_length(event)).sum()
}

/// The run as text: as it was typed, or written anew. Logged clocks, variables and other fields are left out, because
/// the format cannot express them.
pub fn write_text(run: &RecordedRun) -> String {
    if let Some(text) = &run.text {
        return text.clone();
    }
    let mut out = String::new();
    let mut push_line = |text: String| {
        out.push_str(&text);
        out.push('\n');
    };
    if !run.title.is_empty() {
        push_line(format!("title: {}", escape_text(&run.title)));
    }
    for process in ProcessId::all(run.processes.len() as u16) {
        let recorded = &run.processes[process.index()];
        let role =
            if recorded.role.is_empty() { String::new() } else { format!(" {}", in_parentheses(&recorded.role)) };
        let items = lane_items(run, process);
        let mut parts = items.chunks(ITEMS_PER_LINE).map(|items| items.join(" ")).collect::<Vec<_>>();
        if parts.is_empty() {
            parts.push(String::new());
        }
        for (index, items) in parts.into_iter().enumerate() {
            let role = if index == 0 { &*role } else { "" };
            push_line(format!("{}{role}: {items}", quote_name(&recorded.name)).trim_end().to_owned());
        }
    }
    for message in &run.messages {
        let event = |event: u32| event_name(run, event);
        let unseen_end = |process: Option<ProcessId>| {
            format!("?{}", process.map_or(Cow::Borrowed(""), |process_id| quote_name(run.name_of(process_id))))
        };
        let from = message.sent.map_or_else(|| unseen_end(message.from), event);
        let (arrow, to) = match (message.lost, message.received.as_slice()) {
            (true, _) => ("-x", message.to.map_or("?".to_owned(), |to| quote_name(run.name_of(to)).into_owned())),
            (false, []) => ("->", unseen_end(message.to)),
            (false, [received]) => ("->", event(*received)),
            (false, received) => ("->", received.iter().map(|receipt| event(*receipt)).collect::<Vec<_>>().join(", ")),
        };
        let text = if message.text.is_empty() { String::new() } else { format!(": {}", escape_text(&message.text)) };
        push_line(format!("{from} {arrow} {to}{text}"));
    }
    for note in &run.notes {
        let events: Vec<String> = note.events.iter().map(|event| event_name(run, *event)).collect();
        push_line(format!("note {}: {}", events.join(" "), escape_text(&note.text)).replace("note :", "note:"));
    }
    for cut in &run.cuts {
        let last_events = ProcessId::all(run.processes.len() as u16).zip(&cut.inside);
        let last_events =
            last_events.filter_map(|(process, inside)| run.lane(process).get(inside.checked_sub(1)? as usize));
        let last_events: Vec<String> = last_events.map(|event| event_name(run, *event)).collect();
        let name_suffix = if cut.name.is_empty() { String::new() } else { format!(" {}", quote_name(&cut.name)) };
        push_line(format!("cut{name_suffix}: {}", last_events.join(" ")));
    }
    out
}

/// The items of a lane as text: events, gaps and the brackets of spans.
fn lane_items(run: &RecordedRun, process: ProcessId) -> Vec<String> {
    let lane = run.lane(process);
    // Both maps are keyed by the number of events before that point.
    let mut spans_by_start: BTreeMap<u32, Vec<&Span>> = BTreeMap::new();
    let mut spans_by_end = spans_by_start.clone();
    for span in run.spans.iter().filter(|span| span.process == process) {
        spans_by_start.entry(span.from).or_default().push(span);
        if let Some(to) = span.to.filter(|to| span.from < *to) {
            spans_by_end.entry(to).or_default().push(span);
        }
    }
    // Times are written relative to the earliest event, because logs use Unix time.
    let origin = run.events.iter().filter_map(|event| event.time).min().unwrap_or(0);
    let time = |time: Option<i64>| time.map_or(String::new(), |micros| format!("@{}us", micros - origin));
    let mut items = Vec::new();
    for index in 0..=lane.len() as u32 {
        for span in spans_by_end.get(&index).into_iter().flatten() {
            items.push(format!("]{}", time(span.times.1)));
        }
        for span in spans_by_start.get(&index).into_iter().flatten() {
            items.push(format!("[{}{}", in_parentheses(&span.words), time(span.times.0)));
            if span.to == Some(index) {
                items.push(format!("]{}", time(span.times.1)));
            }
        }
        let Some(event) = lane.get(index as usize).and_then(|event| run.event(*event)) else { continue };
        items.extend(std::iter::repeat_n(".".to_owned(), event.gap as usize));
        let description = if event.words.is_empty() { String::new() } else { in_parentheses(&event.words) };
        let item = match (event.name.is_empty(), description.is_empty()) {
            // An event without a name or a description is referred to by its number in the lane.
            (true, true) => "()".to_owned(),
            (true, false) => description,
            (false, true) => quote_name(&event.name).into_owned(),
            (false, false) => format!("{} {description}", quote_name(&event.name)),
        };
        items.push(if event.time.is_some() { item + &time(event.time) } else { item });
    }
    items
}

fn event_name(run: &RecordedRun, event: u32) -> String {
    let label = run.label(event);
    match quote_name(&label) {
        Cow::Borrowed(_) => label,
        Cow::Owned(name) => name,
    }
}

/// A name, in quotes where it needs them.
fn quote_name(name: &str) -> Cow<'_, str> {
    let is_plain = name.chars().any(char::is_alphanumeric) && !name.contains(ends_name) && !name.contains("->");
    if is_plain { name.into() } else { format!("\"{}\"", escape_text(name).replace('"', "'")).into() }
}

/// Text on one line.
fn escape_text(text: &str) -> String {
    text.chars()
        .map(|letter| if is_control_or_bidi(letter) { ' ' } else { letter })
        .collect::<String>()
        .trim()
        .replace(" #", " \\#")
}

fn in_parentheses(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 2);
    out.push('(');
    for letter in text.chars() {
        match letter {
            '(' | ')' | '\\' => {
                let _always_fits = write!(out, "\\{letter}");
            }
            letter if is_control_or_bidi(letter) => out.push(' '),
            letter => out.push(letter),
        }
    }
    out.push(')');
    out
}
