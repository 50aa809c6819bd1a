//! Calls and published messages whose other end wrote no span, as is usual for databases and brokers.
//!
//! The caller's span shows that something was sent. If it also names the other end, that gets a lane with inferred
//! events. Nothing is inferred for a call that failed, or for a service that has a lane of its own spans.

use std::collections::{BTreeMap, BTreeSet};

use super::builder::{RecordedError, RunBuilder};
use super::run::{MAX_PROCESSES, RecordedEvent, RecordedMessage};
use super::span_forms::{Fields, RequestSpan, SpanId, SpanKind};
use super::spans::{SpanEnds, add_span_message};
use crate::model::ProcessId;

/// Most lanes that the remark names.
const MAX_NAMED_LANES: usize = 5;

/// The other end of a call, as the attributes of OpenTelemetry and OpenTracing name it; may be empty.
pub fn remote_name(fields: &Fields) -> String {
    let first_of = |keys: &[&str]| {
        let value = |key: &&str| fields.iter().find(|(name, value)| name == key && !value.is_empty());
        keys.iter().find_map(value).map(|(_, value)| value.clone())
    };
    let database = || {
        let system = first_of(&["db.system.name", "db.system", "db.type"]);
        let parts = [system, first_of(&["db.namespace", "db.name", "db.instance"])];
        parts.into_iter().flatten().reduce(|system, name| format!("{system} {name}"))
    };
    first_of(&["peer.service"])
        .or_else(database)
        .or_else(|| first_of(&["messaging.system", "server.address", "net.peer.name", "peer.hostname"]))
        .unwrap_or_default()
}

/// The spans that send something which no other span receives or passes on.
pub fn unanswered_spans(
    spans: &[RequestSpan],
    parents: &[Option<usize>],
    ends: &[SpanEnds],
    index_by_id: &BTreeMap<SpanId, usize>,
) -> Vec<usize> {
    let mut is_continued = vec![false; spans.len()];
    for (index, span) in spans.iter().enumerate() {
        let is_step = |parent: &usize| span.kind != SpanKind::Other || ends[*parent].process != ends[index].process;
        let mut ancestor = parents[index].filter(is_step);
        while let Some(next) = ancestor.filter(|next| !is_continued[*next]) {
            is_continued[next] = true;
            ancestor = parents[next];
        }
    }
    for linked in spans.iter().flat_map(|span| &span.links).filter_map(|link| index_by_id.get(link)) {
        is_continued[*linked] = true;
    }
    (0..spans.len()).filter(|index| spans[*index].kind.is_outgoing() && !is_continued[*index]).collect()
}

/// Inferred event of the other end: it receives the request, or it replies.
struct RemoteEvent<'a> {
    process: ProcessId,
    /// The event of the caller at the other end of the message.
    caller: (ProcessId, u32),
    span: &'a RequestSpan,
    is_reply: bool,
}

/// Adds the messages of the `unanswered` spans, and lanes for their other ends.
pub fn add_remote_calls(
    builder: &mut RunBuilder,
    spans: &[RequestSpan],
    ends: &[SpanEnds],
    unanswered: &[usize],
) -> Result<(), RecordedError> {
    let services: BTreeSet<&str> = spans.iter().map(|span| span.service.as_str()).collect();
    let traced_count = builder.run.processes.len();
    let mut remote_events = Vec::new();
    for (span, ends) in unanswered.iter().map(|index| (&spans[*index], ends[*index])) {
        let may_get_lane = !span.remote.is_empty()
            && !services.contains(span.remote.as_str())
            && builder.run.processes.len() < MAX_PROCESSES;
        let to =
            if may_get_lane { Some(builder.intern_process(&span.remote)) } else { builder.find_process(&span.remote) };
        match to.filter(|to| *to != ends.process) {
            Some(process) if process.index() >= traced_count && span.error.is_none() => {
                remote_events.push(RemoteEvent { process, caller: (ends.process, ends.start), span, is_reply: false });
                if span.kind == SpanKind::Client {
                    remote_events.push(RemoteEvent { process, caller: (ends.process, ends.end), span, is_reply: true });
                }
            }
            to => {
                let (text, sent, from) = (span.name.as_str().into(), Some(ends.start), Some(ends.process));
                builder.add_message(RecordedMessage { text, sent, from, to, ..RecordedMessage::default() });
            }
        }
    }
    if builder.run.processes.len() > traced_count {
        let text = inferred_lanes_remark(builder, traced_count);
        builder.add_remark(0, None, text);
    }
    if !remote_events.is_empty() {
        // Sorting by time would make causal cycles wherever the clocks of two callers differ.
        let positions = causal_positions(builder)?;
        remote_events.sort_by_key(|event| positions[event.caller.1 as usize]);
    }
    for RemoteEvent { process, caller, span, is_reply } in remote_events {
        let words = if is_reply { format!("{} ends", span.name) } else { span.name.clone() };
        let time = builder.run.events[caller.1 as usize].time;
        let event = builder.add_event(RecordedEvent { process, words: words.into(), time, ..RecordedEvent::default() });
        match is_reply {
            true => add_span_message(builder, (process, event), caller, ""),
            false => add_span_message(builder, caller, (process, event), &span.name),
        }
    }
    Ok(())
}

/// The position that each event added so far has in the finished run.
fn causal_positions(builder: &RunBuilder) -> Result<Vec<u32>, RecordedError> {
    let run = builder.clone().build()?;
    let mut lane_lengths = vec![0; run.processes.len()];
    let position = |event: &RecordedEvent| {
        lane_lengths[event.process.index()] += 1;
        run.lane(event.process)[lane_lengths[event.process.index()] - 1]
    };
    Ok(builder.run.events.iter().map(position).collect())
}

fn inferred_lanes_remark(builder: &RunBuilder, traced_count: usize) -> String {
    let inferred = &builder.run.processes[traced_count..];
    let names: Vec<&str> = inferred.iter().take(MAX_NAMED_LANES).map(|process| process.name.as_str()).collect();
    let more = match inferred.len() - names.len() {
        0 => String::new(),
        count => format!(", and {count} more"),
    };
    let their = if inferred.len() == 1 { "its" } else { "their" };
    format!(
        "The trace has no spans from {}{more}, so {their} events and their order are inferred from the callers' spans.",
        names.join(", ")
    )
}
