//! Run of services, from the spans of the requests that they worked on.
//!
//! The start, the end and the events of a span are events of its service. A parent in another service sends at its start to the
//! start of the child, and a server answers its client at the end. A client whose span has several servers, one after the other, has
//! tried again: between two of them it gets an answer and asks anew.

use std::collections::{BTreeMap, BTreeSet};

use super::builder::{RecordedError, RunBuilder};
use super::run::{EventDetails, MAX_PROCESSES, RecordedEvent, RecordedMessage, RecordedRun};
use super::source::Source;
use super::span_forms::{Fields, RequestSpan, SpanId, SpanKind, parse_spans};
use crate::history::counted;
use crate::model::ProcessId;

/// Length to which the name of a service's instance is cut, in characters.
const MAX_INSTANCE_CHARS: usize = 8;

/// Process of a span, with the numbers of its first and last event.
#[derive(Clone, Copy, Default)]
struct SpanEnds {
    process: ProcessId,
    start: u32,
    end: u32,
}

/// What an event is for its span.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EventRole {
    Start,
    /// The client retries, with the server span at this index.
    Retry(usize),
    Within,
    End,
}

/// Event before its lane is in order.
struct SpanEvent {
    time: i64,
    /// Order among events with the same time: a span starts after its parent and ends before it.
    rank: (u32, u32),
    description: String,
    fields: Fields,
    span: usize,
    role: EventRole,
}

pub fn read_spans(sources: &[Source<'_>]) -> Result<RecordedRun, RecordedError> {
    let mut spans = parse_spans(sources)?;
    let untimed = remove_untimed(&mut spans);
    let mut index_by_id: BTreeMap<SpanId, usize> = BTreeMap::new();
    for (number, span) in spans.iter().enumerate() {
        index_by_id.insert(span.id.clone(), number);
    }
    let parents: Vec<Option<usize>> =
        spans.iter().map(|span| index_by_id.get(span.parent.as_ref()?).copied()).collect();
    let ranks = tie_break_ranks(&spans, &parents);
    let retries = find_retries(&spans, &parents);
    let mut builder = RunBuilder::default();
    if untimed > 0 {
        let text = format!("{} without a time, and left out.", counted(untimed, "span is", "spans are"));
        builder.add_remark(0, None, text);
    }
    let names = process_names(&spans);
    // Whoever was first at work stands on top.
    let mut first: Vec<usize> = (0..spans.len()).collect();
    first.sort_by_key(|number| (spans[*number].start, ranks[*number]));
    first.iter().for_each(|number| _ = builder.intern_process(&names[*number]));
    if builder.run.processes.len() > MAX_PROCESSES {
        return Err(RecordedError::ManyProcesses { given: builder.run.processes.len() });
    }
    let mut ends: Vec<SpanEnds> =
        names.iter().map(|name| SpanEnds { process: builder.intern_process(name), ..SpanEnds::default() }).collect();
    let mut lanes: Vec<Vec<SpanEvent>> = (0..builder.run.processes.len()).map(|_| Vec::new()).collect();
    for (number, span) in spans.iter_mut().enumerate() {
        let lane = &mut lanes[ends[number].process.index()];
        let (first, last) = ranks[number];
        let span_event = |time, rank, description, fields| SpanEvent {
            time,
            rank,
            description,
            fields,
            span: number,
            role: EventRole::Within,
        };
        let fields = std::mem::take(&mut span.fields);
        lane.push(SpanEvent {
            role: EventRole::Start,
            ..span_event(span.start, (first, 0), span.name.clone(), fields)
        });
        for (nth, (time, description, fields)) in (1..).zip(std::mem::take(&mut span.events)) {
            lane.push(span_event(time, (first, nth), description, fields));
        }
        for Retry { server, time, .. } in retries.get(&number).into_iter().flatten() {
            let again = span_event(*time, (first, u32::MAX), format!("{} again", span.name), Fields::new());
            lane.push(SpanEvent { role: EventRole::Retry(*server), ..again });
        }
        let (description, fields) = describe_end(span);
        lane.push(SpanEvent {
            role: EventRole::End,
            ..span_event(span.end.max(span.start), (last, 0), description, fields)
        });
    }
    // The event at which a client asks a server, if that is not its first.
    let mut again: BTreeMap<usize, u32> = BTreeMap::new();
    for (process, mut lane) in (0..).map(ProcessId).zip(lanes) {
        lane.sort_by_key(|span_event| (span_event.time, span_event.rank));
        for SpanEvent { time, description, fields, span, role, .. } in lane {
            let details = (!fields.is_empty()).then(|| Box::new(EventDetails { fields, ..EventDetails::default() }));
            let (description, time) = (description.into(), Some(time));
            let event = builder.add_event(RecordedEvent {
                process,
                words: description,
                time,
                details,
                ..RecordedEvent::default()
            });
            match role {
                EventRole::Start => ends[span].start = event,
                EventRole::End => ends[span].end = event,
                EventRole::Retry(server) => _ = again.insert(server, event),
                EventRole::Within => {}
            }
        }
    }
    for (number, span) in spans.iter().enumerate() {
        let own = ends[number];
        match parents[number] {
            Some(parent) if ends[parent].process != own.process => {
                let (caller_span, caller_ends) = (&spans[parent], ends[parent]);
                let asked_at = again.get(&number).copied().unwrap_or(caller_ends.start);
                send(&mut builder, (caller_ends.process, asked_at), (own.process, own.start), &span.name);
                let is_call = span.kind == SpanKind::Server && caller_span.kind == SpanKind::Client;
                if is_call && span.end - span.start <= caller_span.end - caller_span.start {
                    // An answer after which the client has asked anew came before that.
                    let next = retries.get(&parent).into_iter().flatten().find(|retry| retry.previous_server == number);
                    let next = next.and_then(|retry| again.get(&retry.server)).copied().unwrap_or(caller_ends.end);
                    send(&mut builder, (own.process, own.end), (caller_ends.process, next), "");
                }
            }
            Some(_) => {}
            None if span.parent.is_some() => {
                let (to, received, text) = (Some(own.process), vec![own.start], span.name.as_str().into());
                builder.add_message(RecordedMessage { to, received, text, ..RecordedMessage::default() });
            }
            None => {}
        }
        let causes = span.links.iter().filter_map(|link| index_by_id.get(link)).map(|cause| ends[*cause]);
        for cause in causes.filter(|cause| cause.process != own.process) {
            send(&mut builder, (cause.process, cause.start), (own.process, own.start), "link");
        }
    }
    builder.build(false)
}

/// Description and fields of the last event of a span.
fn describe_end(span: &RequestSpan) -> (String, Fields) {
    let Some(why) = &span.error else { return (format!("{} ends", span.name), Fields::new()) };
    let mut fields = vec![("status".to_owned(), "error".to_owned())];
    if why.is_empty() || why == "true" {
        return (format!("{} fails", span.name), fields);
    }
    fields.push(("status message".to_owned(), why.clone()));
    (format!("{} fails: {why}", span.name), fields)
}

/// A client that asks a server after another one has answered.
struct Retry {
    previous_server: usize,
    server: usize,
    time: i64,
}

/// What each client has tried again.
fn find_retries(spans: &[RequestSpan], parents: &[Option<usize>]) -> BTreeMap<usize, Vec<Retry>> {
    let mut servers: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (number, parent) in parents.iter().enumerate() {
        let Some(parent) = *parent else { continue };
        if spans[number].kind == SpanKind::Server && spans[parent].kind == SpanKind::Client {
            servers.entry(parent).or_default().push(number);
        }
    }
    servers.retain(|_, servers| servers.len() > 1);
    let mut retries: BTreeMap<usize, Vec<Retry>> = BTreeMap::new();
    for (client, mut servers) in servers {
        servers.sort_by_key(|number| spans[*number].start);
        for pair in servers.windows(2) {
            let (end, start) = (spans[pair[0]].end, spans[pair[1]].start);
            if end <= start {
                // Between the two, but not outside the client's own span, whose clock may be another.
                let time = end
                    .saturating_add_unsigned(start.abs_diff(end) / 2)
                    .min(spans[client].end)
                    .max(spans[client].start);
                retries.entry(client).or_default().push(Retry { previous_server: pair[0], server: pair[1], time });
            }
        }
    }
    retries
}

fn send(builder: &mut RunBuilder, (from, sent): (ProcessId, u32), (to, received): (ProcessId, u32), text: &str) {
    builder.add_message(RecordedMessage {
        text: text.into(),
        sent: Some(sent),
        from: Some(from),
        to: Some(to),
        received: vec![received],
        ..RecordedMessage::default()
    });
}

/// Takes out the spans that say no time at which they began, if others do, and counts them.
fn remove_untimed(spans: &mut Vec<RequestSpan>) -> usize {
    let before = spans.len();
    if spans.iter().any(|span| span.start != 0) {
        spans.retain(|span| span.start != 0);
    }
    before - spans.len()
}

/// Name of the process of each span: its service, and where that has several instances, the beginning of the instance's name.
fn process_names(spans: &[RequestSpan]) -> Vec<String> {
    let mut instances: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for span in spans {
        instances.entry(&span.service).or_default().insert(&span.instance);
    }
    let name = |span: &RequestSpan| {
        let service = if span.service.is_empty() { "unknown service" } else { &span.service };
        let several = &instances[span.service.as_str()];
        let short = |name: &str| name.chars().take(MAX_INSTANCE_CHARS).collect::<String>();
        match several.iter().filter(|other| short(other) == short(&span.instance)).count() {
            _ if several.len() == 1 || span.instance.is_empty() => service.to_owned(),
            1 => format!("{service} {}", short(&span.instance)),
            _ => format!("{service} {}", span.instance),
        }
    };
    spans.iter().map(name).collect()
}

/// Ranks of the start and the end of each span, which order events that have the same time.
fn tie_break_ranks(spans: &[RequestSpan], parents: &[Option<usize>]) -> Vec<(u32, u32)> {
    let mut children: Vec<Vec<usize>> = vec![Vec::new(); spans.len()];
    let mut open: Vec<(usize, bool)> = Vec::new();
    for (number, parent) in parents.iter().enumerate() {
        match parent {
            Some(parent) => children[*parent].push(number),
            None => open.push((number, false)),
        }
    }
    // The last one is taken first.
    let order = |number: &usize| std::cmp::Reverse((spans[*number].start, *number));
    open.sort_by_key(|(number, _)| order(number));
    // Spans whose parents form a cycle are never reached, and keep these ranks.
    let mut ranks = vec![(u32::MAX - 1, u32::MAX); spans.len()];
    let mut rank = 0;
    while let Some((number, is_begun)) = open.pop() {
        rank += 1;
        if is_begun {
            ranks[number].1 = rank;
            continue;
        }
        ranks[number].0 = rank;
        open.push((number, true));
        let mut next = std::mem::take(&mut children[number]);
        next.sort_by_key(order);
        open.extend(next.into_iter().map(|child| (child, false)));
    }
    ranks
}
