//! Spans as OpenTelemetry prints them on a console: for Python, Go and JavaScript.

use serde_json::Value;

use super::source::{one_line, words};
use super::span_forms::{
    Fields, RequestSpan, SpanKind, attributes, failure, hexadecimal, items, of_service, pairs, text, whole,
};
use crate::model::parse_timestamp;

/// Span of one of the consoles; `None` if the value is none.
pub fn of_console(span: &Value) -> Option<RequestSpan> {
    match () {
        () if span.get("context").is_some() => Some(of_python(span)),
        () if span.get("SpanContext").is_some() => Some(of_go(span)),
        () if span.get("traceId").is_some() && span.get("resource").is_some() => Some(of_javascript(span)),
        () => None,
    }
}

fn date(of: &Value, name: &str) -> i64 {
    parse_timestamp(&text(of, name)).map_or(0, |nanos| (nanos / 1_000) as i64)
}

fn of_python(span: &Value) -> RequestSpan {
    let id = |of: &Value| {
        let context = of.get("context").unwrap_or(of);
        (hexadecimal(&text(context, "trace_id")), hexadecimal(&text(context, "span_id")))
    };
    let event = |event: &Value| (date(event, "timestamp"), one_line(&text(event, "name")), attributes(event));
    let own = id(span);
    let parent = hexadecimal(&text(span, "parent_id"));
    RequestSpan {
        name: one_line(&text(span, "name")),
        kind: SpanKind::of(&text(span, "kind")),
        parent: Some((own.0.clone(), parent)).filter(|(_, parent)| !parent.is_empty()),
        id: own,
        links: items(span, "links").map(id).collect(),
        start: date(span, "start_time"),
        end: date(span, "end_time"),
        fields: attributes(span),
        events: items(span, "events").map(event).collect(),
        error: failure(span.get("status")),
        ..of_service(&span.get("resource").map(attributes).unwrap_or_default())
    }
}

fn of_go(span: &Value) -> RequestSpan {
    let id = |of: &Value, name: &str| {
        let context = of.get(name).unwrap_or(of);
        (hexadecimal(&text(context, "TraceID")), hexadecimal(&text(context, "SpanID")))
    };
    let event = |event: &Value| (date(event, "Time"), one_line(&text(event, "Name")), pairs(event, "Attributes"));
    RequestSpan {
        name: one_line(&text(span, "Name")),
        kind: SpanKind::of(&span.get("SpanKind").map(words).unwrap_or_default()),
        id: id(span, "SpanContext"),
        parent: Some(id(span, "Parent")).filter(|(_, parent)| !parent.is_empty()),
        links: items(span, "Links").map(|link| id(link, "SpanContext")).collect(),
        start: date(span, "StartTime"),
        end: date(span, "EndTime"),
        fields: pairs(span, "Attributes"),
        events: items(span, "Events").map(event).collect(),
        error: failure(span.get("Status")),
        ..of_service(&pairs(span, "Resource"))
    }
}

/// Its times are in microseconds, and its kinds are numbers that begin one lower than those of the protocol.
fn of_javascript(span: &Value) -> RequestSpan {
    let trace = hexadecimal(&text(span, "traceId"));
    let context = |of: &Value| (hexadecimal(&text(of, "traceId")), hexadecimal(&text(of, "spanId")));
    // Before version 2 it was a field of its own.
    let parent = match span.get("parentSpanContext").filter(|parent| parent.is_object()) {
        Some(parent) => context(parent).1,
        None => hexadecimal(&text(span, "parentId")),
    };
    let event = |event: &Value| {
        let parts: Vec<i64> = items(event, "time").filter_map(Value::as_i64).collect();
        let time = if let [seconds, nanos] = parts[..] { seconds * 1_000_000 + nanos / 1_000 } else { 0 };
        (time, one_line(&text(event, "name")), attributes(event))
    };
    let start = whole(span, "timestamp");
    let fields: Fields = attributes(span);
    RequestSpan {
        name: one_line(&text(span, "name")),
        kind: match span.get("kind").and_then(Value::as_i64) {
            Some(1 | 4) => SpanKind::Server,
            Some(2 | 3) => SpanKind::Client,
            _ => SpanKind::Other,
        },
        id: (trace.clone(), hexadecimal(&text(span, "id"))),
        parent: Some((trace, parent)).filter(|(_, parent)| !parent.is_empty()),
        links: items(span, "links").filter_map(|link| link.get("context")).map(context).collect(),
        start,
        end: start.saturating_add(whole(span, "duration")),
        fields,
        events: items(span, "events").map(event).collect(),
        error: failure(span.get("status")),
        ..of_service(&span.get("resource").map(attributes).unwrap_or_default())
    }
}
