//! Run of services, from the spans of the requests that they worked on.
//!
//! The start, the end and the events of a span are events of its service. A parent in another service sends at its start to the
//! start of the child, and a server answers its client at the end. A client whose span has several servers, one after the other, has
//! tried again: between two of them it gets an answer and asks anew.

use std::collections::{BTreeMap, BTreeSet};

use super::arrange::{RecordedError, RunBuilder};
use super::run::{EventDetails, MAX_PROCESSES, RecordedEvent, RecordedMessage, RecordedRun};
use super::source::Source;
use super::span_forms::{Fields, RequestSpan, SpanId, SpanKind, request_spans};
use crate::history::counted;
use crate::model::ProcessId;

/// Length to which the name of a service's instance is cut, in characters.
const INSTANCE_LETTERS: usize = 8;

/// Process of a span, with the numbers of its first and last event.
#[derive(Clone, Copy, Default)]
struct SpanEnds {
    process: ProcessId,
    start: u32,
    end: u32,
}

/// What an event is for its span.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Start,
    /// The client asks this server, after others.
    Again(usize),
    Within,
    End,
}

/// Event before its lane is in order.
struct SpanEvent {
    time: i64,
    /// Its place among what happens at once: a span starts after its parent and ends before it.
    rank: (u32, u32),
    words: String,
    fields: Fields,
    span: usize,
    part: Part,
}

pub fn read_spans(sources: &[Source<'_>]) -> Result<RecordedRun, RecordedError> {
    let mut spans = request_spans(sources)?;
    let untimed = without_time(&mut spans);
    let mut known: BTreeMap<SpanId, usize> = BTreeMap::new();
    for (number, span) in spans.iter().enumerate() {
        known.insert(span.id.clone(), number);
    }
    let parents: Vec<Option<usize>> = spans.iter().map(|span| known.get(span.parent.as_ref()?).copied()).collect();
    let ranks = ranks(&spans, &parents);
    let retries = retries(&spans, &parents);
    let mut builder = RunBuilder::default();
    if untimed > 0 {
        let text = format!("{} without a time, and left out.", counted(untimed, "span is", "spans are"));
        builder.remark(0, None, text);
    }
    let names = process_names(&spans);
    // Whoever was first at work stands on top.
    let mut first: Vec<usize> = (0..spans.len()).collect();
    first.sort_by_key(|number| (spans[*number].start, ranks[*number]));
    first.iter().for_each(|number| _ = builder.process(&names[*number]));
    if builder.run.processes.len() > MAX_PROCESSES {
        return Err(RecordedError::ManyProcesses { given: builder.run.processes.len() });
    }
    let mut places: Vec<SpanEnds> =
        names.iter().map(|name| SpanEnds { process: builder.process(name), ..SpanEnds::default() }).collect();
    let mut lanes: Vec<Vec<SpanEvent>> = (0..builder.run.processes.len()).map(|_| Vec::new()).collect();
    for (number, span) in spans.iter_mut().enumerate() {
        let lane = &mut lanes[places[number].process.index()];
        let (first, last) = ranks[number];
        let raw = |time, rank, words, fields| SpanEvent { time, rank, words, fields, span: number, part: Part::Within };
        let fields = std::mem::take(&mut span.fields);
        lane.push(SpanEvent { part: Part::Start, ..raw(span.start, (first, 0), span.name.clone(), fields) });
        for (nth, (time, words, fields)) in (1..).zip(std::mem::take(&mut span.events)) {
            lane.push(raw(time, (first, nth), words, fields));
        }
        for Retry { server, time, .. } in retries.get(&number).into_iter().flatten() {
            let again = raw(*time, (first, u32::MAX), format!("{} again", span.name), Fields::new());
            lane.push(SpanEvent { part: Part::Again(*server), ..again });
        }
        let (words, fields) = ending(span);
        lane.push(SpanEvent { part: Part::End, ..raw(span.end.max(span.start), (last, 0), words, fields) });
    }
    // The event at which a client asks a server, if that is not its first.
    let mut again: BTreeMap<usize, u32> = BTreeMap::new();
    for (process, mut lane) in (0..).map(ProcessId).zip(lanes) {
        lane.sort_by_key(|raw| (raw.time, raw.rank));
        for SpanEvent { time, words, fields, span, part, .. } in lane {
            let details = (!fields.is_empty()).then(|| Box::new(EventDetails { fields, ..EventDetails::default() }));
            let (words, time) = (words.into(), Some(time));
            let event = builder.event(RecordedEvent { process, words, time, details, ..RecordedEvent::default() });
            match part {
                Part::Start => places[span].start = event,
                Part::End => places[span].end = event,
                Part::Again(server) => _ = again.insert(server, event),
                Part::Within => {}
            }
        }
    }
    for (number, span) in spans.iter().enumerate() {
        let own = places[number];
        match parents[number] {
            Some(parent) if places[parent].process != own.process => {
                let (asked, asker) = (&spans[parent], places[parent]);
                let asked_at = again.get(&number).copied().unwrap_or(asker.start);
                send(&mut builder, (asker.process, asked_at), (own.process, own.start), &span.name);
                let is_call = span.kind == SpanKind::Server && asked.kind == SpanKind::Client;
                if is_call && span.end - span.start <= asked.end - asked.start {
                    // An answer after which the client has asked anew came before that.
                    let next = retries.get(&parent).into_iter().flatten().find(|retry| retry.after == number);
                    let next = next.and_then(|retry| again.get(&retry.server)).copied().unwrap_or(asker.end);
                    send(&mut builder, (own.process, own.end), (asker.process, next), "");
                }
            }
            Some(_) => {}
            None if span.parent.is_some() => {
                let (to, received, text) = (Some(own.process), vec![own.start], span.name.as_str().into());
                builder.message(RecordedMessage { to, received, text, ..RecordedMessage::default() });
            }
            None => {}
        }
        let causes = span.links.iter().filter_map(|link| known.get(link)).map(|cause| places[*cause]);
        for cause in causes.filter(|cause| cause.process != own.process) {
            send(&mut builder, (cause.process, cause.start), (own.process, own.start), "link");
        }
    }
    builder.arranged(false)
}

/// Words and fields of the last event of a span.
fn ending(span: &RequestSpan) -> (String, Fields) {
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
    after: usize,
    server: usize,
    time: i64,
}

/// What each client has tried again.
fn retries(spans: &[RequestSpan], parents: &[Option<usize>]) -> BTreeMap<usize, Vec<Retry>> {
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
                let time = (end + (start - end) / 2).min(spans[client].end).max(spans[client].start);
                retries.entry(client).or_default().push(Retry { after: pair[0], server: pair[1], time });
            }
        }
    }
    retries
}

fn send(builder: &mut RunBuilder, (from, sent): (ProcessId, u32), (to, received): (ProcessId, u32), text: &str) {
    builder.message(RecordedMessage {
        text: text.into(),
        sent: Some(sent),
        from: Some(from),
        to: Some(to),
        received: vec![received],
        ..RecordedMessage::default()
    });
}

/// Takes out the spans that say no time at which they began, if others do, and counts them.
fn without_time(spans: &mut Vec<RequestSpan>) -> usize {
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
        let short = |name: &str| name.chars().take(INSTANCE_LETTERS).collect::<String>();
        match several.iter().filter(|other| short(other) == short(&span.instance)).count() {
            _ if several.len() == 1 || span.instance.is_empty() => service.to_owned(),
            1 => format!("{service} {}", short(&span.instance)),
            _ => format!("{service} {}", span.instance),
        }
    };
    spans.iter().map(name).collect()
}

/// Ranks of the start and the end of each span, which order events that have the same time.
fn ranks(spans: &[RequestSpan], parents: &[Option<usize>]) -> Vec<(u32, u32)> {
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
    // Parents that form a circle have no beginning, and keep these.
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
