//! Part of a simulated run as a record, so that it can be drawn, changed and written in every form.

use super::conditions::Conditions;
use crate::model::{Map, ProcessId};
use crate::recorded::{RecordedError, RecordedEvent, RecordedMessage, RecordedRun, RunBuilder};
use crate::scene::words::generic::message_name;
use crate::scene::words::sentence;
use crate::sim::{DeliveryStatus, Effect, EventKind, EventRow, flags};
use crate::trace::{MessageRow, Recording};

/// Greatest number of events: nobody reads a larger drawing.
pub const MAX_EVENTS: u32 = 300;
/// Greatest length of the text at an event, in characters.
const MAX_TEXT_CHARS: usize = 40;

/// Record of the events `from` to `to`, both included.
pub fn record_of(recording: &Recording, title: &str, from: u32, to: u32) -> Result<RecordedRun, RecordedError> {
    record_without(recording, title, (from, to), &[])
}

/// Like [`record_of`], but without messages and timers whose names contain one of the `excluded_words`, such as
/// heartbeats.
pub fn record_without(
    recording: &Recording,
    title: &str,
    (from, to): (u32, u32),
    excluded_words: &[String],
) -> Result<RecordedRun, RecordedError> {
    if let Some(run) = recording.algorithm().recorded() {
        return Ok(run.clone());
    }
    let from = from.max(1);
    let filter = EventFilter { recording, excluded_words };
    let event_count = recording
        .rows(from, to)
        .filter(|(event, row)| filter.includes(*event, row))
        .take(MAX_EVENTS as usize + 1)
        .count();
    if event_count > MAX_EVENTS as usize {
        let event_count = to.saturating_sub(from) + 1;
        let text = format!(
            "a drawing can have at most {MAX_EVENTS} events, but this run has {event_count}; choose a shorter part \
             of the run"
        );
        return Err(RecordedError::Form(text));
    }
    let mut builder = RunBuilder::default();
    builder.run.title = title.to_owned();
    let process_count = recording.plan().processes;
    let start = recording.world_at(from);
    for process in ProcessId::all(process_count) {
        builder.intern_process(&recording.names().of(process).to_string());
        let role = start.role(process).map_or("", |role| role.name);
        builder.run.processes[process.index()].role = role.to_owned();
    }
    let mut conditions = Conditions::initial(&recording.world_at(from - 1));
    // Events of the drawing by their numbers in the run, and how many each process has so far.
    let mut drawn_index_of: Map<u32, u32> = Map::new();
    let mut lane_lengths = vec![0u32; usize::from(process_count)];
    for (event, row) in recording.rows(from, to) {
        // The span of a crash must end before the recovery is added.
        let recovers = row.kind == EventKind::Recover;
        if recovers {
            conditions
                .apply_event(recording, event, &|process| lane_lengths.get(process.index()).copied().unwrap_or(0));
        }
        if filter.includes(event, row) {
            let words = event_text(recording, event, row);
            let number = builder.add_event(RecordedEvent {
                process: row.process,
                words: words.into(),
                ..RecordedEvent::default()
            });
            drawn_index_of.insert(event, number);
            lane_lengths[row.process.index()] += 1;
        }
        if !recovers {
            conditions
                .apply_event(recording, event, &|process| lane_lengths.get(process.index()).copied().unwrap_or(0));
        }
    }
    builder.run.spans = conditions.spans;
    for (event, number) in drawn_index_of.clone().iter() {
        for serial in recording.sent_between(*event, *event) {
            let Some(row) = recording.message(serial).filter(|row| !filter.leaves_out(row)) else { continue };
            let arrived = matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored);
            let received = drawn_index_of.get(&row.ended).copied().filter(|_| arrived).into_iter().collect();
            let lost = !arrived && row.fate != DeliveryStatus::InFlight;
            builder.add_message(RecordedMessage {
                text: drawn_title(recording, row).into(),
                sent: Some(*number),
                from: Some(row.id.from),
                to: Some(row.id.to),
                received,
                lost,
                ..RecordedMessage::default()
            });
        }
        // Sent before the part that is drawn.
        let delivery = recording.row(*event).filter(|row| row.kind == EventKind::Deliver);
        let row = delivery.and_then(|row| recording.message(row.message));
        if let Some(row) = row.filter(|row| !drawn_index_of.contains_key(&row.sent) && !filter.leaves_out(row)) {
            let text = drawn_title(recording, row).into();
            let (from, to) = (Some(row.id.from), Some(row.id.to));
            builder.add_message(RecordedMessage {
                text,
                from,
                to,
                received: vec![*number],
                ..RecordedMessage::default()
            });
        }
    }
    builder.build()
}

/// Decides which events and messages a drawing includes.
struct EventFilter<'a> {
    recording: &'a Recording,
    excluded_words: &'a [String],
}

impl EventFilter<'_> {
    fn is_excluded_name(&self, name: &str) -> bool {
        let name = name.to_lowercase();
        self.excluded_words.iter().any(|word| name.contains(&word.to_lowercase()))
    }

    fn leaves_out(&self, message: &MessageRow) -> bool {
        !self.excluded_words.is_empty() && self.is_excluded_name(&drawn_title(self.recording, message))
    }

    fn includes(&self, event: u32, row: &EventRow) -> bool {
        let is_condition = matches!(row.kind, EventKind::Crash | EventKind::Pause | EventKind::Resume);
        let is_quiet_recovery = row.kind == EventKind::Recover && row.sent == 0;
        if is_condition || is_quiet_recovery || self.recording.causal_order().point(event).is_none() {
            return false;
        }
        if self.excluded_words.is_empty() || row.mark.is_some() || row.has(flags::CRASHED) {
            return true;
        }
        let has_excluded_trigger = match row.kind {
            EventKind::Deliver => self.recording.message(row.message).is_some_and(|message| self.leaves_out(message)),
            EventKind::Fire => self.is_excluded_name(self.recording.algorithm().timer_name(row.timer)),
            _ => false,
        };
        let mut sent = self.recording.sent_between(event, event).filter_map(|serial| self.recording.message(serial));
        !has_excluded_trigger || sent.any(|message| !self.leaves_out(message))
    }
}

/// What happened besides messages: a request, a timer, what the process indicates.
fn event_text(recording: &Recording, event: u32, row: &EventRow) -> String {
    let algorithm = recording.algorithm();
    let mut parts = Vec::new();
    match row.kind {
        EventKind::Request => parts.extend(recording.act(event).map(|act| sentence::action(algorithm.as_ref(), act))),
        EventKind::Fire => parts.push(format!("{} timer", algorithm.timer_name(row.timer))),
        EventKind::Recover => parts.push("recovers".to_owned()),
        _ => {}
    }
    if row.mark.is_some() {
        let replayed = recording.replayed(event);
        let applied_effects = replayed.step.effects.list.iter().take(replayed.step.done);
        parts.extend(applied_effects.filter_map(|entry| match &entry.effect {
            Effect::Indicate { indication, .. } => Some(algorithm.indication(&**indication).2),
            _ => None,
        }));
    }
    if row.has(flags::CRASHED) {
        parts.push("crashes".to_owned());
    }
    let full_text = parts.join("; ");
    let short: String = full_text.chars().take(MAX_TEXT_CHARS).collect();
    if short.len() < full_text.len() { format!("{}…", short.trim_end()) } else { full_text }
}

/// A drawing shows no fields, so its arrows keep the name of their kind, which tells a heartbeat from other messages.
fn drawn_title(recording: &Recording, row: &MessageRow) -> String {
    let (title, algorithm) = (sentence::message_title(recording, row), &**recording.algorithm());
    match algorithm.kinds().get(usize::from(row.kind)) {
        Some(kind) => title.replacen(message_name(algorithm, row.kind), kind.name, 1),
        None => title,
    }
}
