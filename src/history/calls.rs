//! Histories that have an entry for each call and one for each answer, as Jepsen, Knossos and Porcupine write them.

use super::datum::Datum;
use super::error::HistoryError;
use super::number::{Number, number};
use super::operation::{History, HistoryBuilder, OperationOutcome};
use super::parser::{Form, FormKind};
use super::points::in_order;
use super::spec::OperationKind;
use super::time::time;
use crate::model::{Map, Set};

/// Type of an entry, as Jepsen names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryType {
    Invoke,
    Ok,
    Fail,
    Info,
}

impl EntryType {
    pub fn named(word: &str) -> Option<EntryType> {
        let word = word.trim().trim_start_matches(':');
        let all = [
            ("invoke", EntryType::Invoke),
            ("ok", EntryType::Ok),
            ("fail", EntryType::Fail),
            ("info", EntryType::Info),
        ];
        all.into_iter().find(|(name, _)| word.eq_ignore_ascii_case(name)).map(|(_, found)| found)
    }

    pub fn of(form: &Form) -> Result<EntryType, HistoryError> {
        let wanted = "invoke, ok, fail or info";
        form.text().and_then(EntryType::named).ok_or(HistoryError::Field { line: form.line, field: "type", wanted })
    }
}

/// Names of the processes that are clients. Clients have numbers or names. A nemesis, which brings in faults, has a
/// name too, but only reports what it does, and calls nothing.
#[derive(Default)]
pub struct Callers(Set<String>);

impl Callers {
    /// Notes whether an entry shows its process to be a client. All entries come before [`Callers::client`] is called.
    pub fn note_entry(&mut self, process: &Form, kind: &Form) {
        let told = kind.text().and_then(EntryType::named).is_none_or(|kind| kind == EntryType::Info);
        if let (false, Some(name)) = (told, process.text()) {
            self.0.insert(name.to_owned());
        }
    }

    /// The name of a client; none if it is no client.
    pub fn client(&self, process: &Form) -> Result<Option<String>, HistoryError> {
        let nemesis = |name: &str| name.get(..7).is_some_and(|start| start.eq_ignore_ascii_case("nemesis"));
        Ok(match &process.kind {
            FormKind::Text(name) => match number(name) {
                Some(Number::Whole(number)) => Some(number.to_string()),
                _ => Some(name.clone()).filter(|name| !nemesis(name) && self.0.contains(name)),
            },
            _ => Some(client(process)?),
        })
    }
}

/// The name of a client that is known to be one.
pub fn client(process: &Form) -> Result<String, HistoryError> {
    match &process.kind {
        FormKind::Text(name) => Ok(name.clone()),
        FormKind::Number(number) => Ok(number.to_string()),
        _ => Err(HistoryError::Field { line: process.line, field: "process", wanted: "a name or a number" }),
    }
}

pub fn function(form: &Form) -> Result<OperationKind, HistoryError> {
    let transaction = ["txn", "transaction"].iter().any(|name| form.is(name));
    if transaction {
        return Err(transactions(form.line));
    }
    OperationKind::ALL.into_iter().find(|function| form.is(function.name())).ok_or_else(|| {
        HistoryError::UnknownFunction {
            line: form.line,
            name: form.text().unwrap_or_default().to_owned(),
            known: OperationKind::ALL.map(OperationKind::name).join(", "),
        }
    })
}

fn transactions(line: u32) -> HistoryError {
    let what =
        "this is a transaction; only operations on one object each can be judged here, and Elle judges transactions";
    HistoryError::Syntax { line, what }
}

/// Whether a value is a list of reads and writes, `[[:r 3 nil] [:append 4 1]]`: a transaction.
fn is_transaction(value: &Form) -> bool {
    let FormKind::List(steps) = &value.kind else { return false };
    let step = |step: &Form| match &step.kind {
        FormKind::List(parts) => parts.len() == 3 && ["r", "w", "append"].iter().any(|name| parts[0].is(name)),
        _ => false,
    };
    !steps.is_empty() && steps.iter().all(step)
}

/// An entry: a call, or an answer.
pub struct Call {
    line: u32,
    client: String,
    kind: EntryType,
    function: OperationKind,
    key: Option<Datum>,
    value: Datum,
    /// Time and index of the entry, if the file gives them.
    pub time: Option<i128>,
    index: Option<i64>,
}

impl Call {
    pub fn new(
        line: u32,
        client: String,
        kind: EntryType,
        name: Option<&Form>,
        value: Option<&Form>,
    ) -> Result<Call, HistoryError> {
        let name = match name.filter(|name| name.kind != FormKind::Nil) {
            Some(name) => name,
            None if value.is_some_and(is_transaction) => return Err(transactions(line)),
            None => return Err(HistoryError::Missing { line, field: "f" }),
        };
        let function = function(name)?;
        // What it writes must be said.
        if value.is_none() && (kind, function) == (EntryType::Invoke, OperationKind::Write) {
            return Err(HistoryError::Missing { line, field: "value" });
        }
        let value = value.map_or(Datum::Nil, Form::datum);
        Ok(Call { line, client, kind, function, key: None, value, time: None, index: None })
    }
}

/// Entries as maps. `keyed`: each names its key.
pub fn read_maps(maps: &[Form], keyed: bool) -> Result<History, HistoryError> {
    let (mut calls, mut skipped, mut callers) = (Vec::with_capacity(maps.len()), 0, Callers::default());
    for map in maps {
        if let (Some(process), Some(kind)) = (map.get("process"), map.get("type")) {
            callers.note_entry(process, kind);
        }
    }
    for map in maps {
        let line = map.line;
        if !matches!(map.kind, FormKind::Map(_)) {
            return Err(HistoryError::Syntax { line, what: "an operation should be a map" });
        }
        let field = |field| map.get(field).ok_or(HistoryError::Missing { line, field });
        let Some(client) = callers.client(field("process")?)? else {
            skipped += 1;
            continue;
        };
        let mut call = Call::new(line, client, EntryType::of(field("type")?)?, map.get("f"), map.get("value"))?;
        call.key = if keyed { Some(field("key")?) } else { map.get("key") }.map(Form::datum);
        call.time = map.get("time").and_then(|form| time(&form.kind));
        call.index = match map.get("index").map(|form| &form.kind) {
            Some(FormKind::Number(index)) => Some(*index),
            _ => None,
        };
        calls.push(call);
    }
    history(calls, skipped)
}

/// The history of these entries.
pub fn history(calls: Vec<Call>, skipped: u32) -> Result<History, HistoryError> {
    let (mut calls, by_time) = ordered(calls)?;
    if calls.iter().all(|call| call.key.is_none()) && calls.iter().any(is_keyed) {
        split_keys(&mut calls);
    }
    clear_prefilled_answers(&mut calls);
    let mut history = built(calls).map_err(|error| match error {
        HistoryError::Overlap { line, .. } | HistoryError::Unmatched { line, .. } if by_time => HistoryError::Syntax {
            line,
            what: "the lines are not in the order of their times, and a client has several at one time: finer times are needed",
        },
        error => error,
    })?;
    history.skipped = skipped;
    Ok(history)
}

/// The entries in the order in which they happened, and whether their times had to say which that is.
///
/// Jepsen's order is that of `:index` and of the lines; its times are taken a moment before, and may be a little out of order.
/// Where the lines have one client's operations after the other's, their times tell the order. Log viewers write the newest first.
fn ordered(mut calls: Vec<Call>) -> Result<(Vec<Call>, bool), HistoryError> {
    let indexes: Option<Vec<i128>> = calls.iter().map(|call| call.index.map(i128::from)).collect();
    let by_index = indexes.map(|indexes| order_of(&indexes)).filter(|(_, unique)| *unique);
    let (order, by_time) = match by_index {
        Some((order, _)) => (order, false),
        None => {
            let backwards =
                !calls_and_answers_alternate(calls.iter()) && calls_and_answers_alternate(calls.iter().rev());
            if has_newest_first(&calls) {
                calls.reverse();
            } else if backwards && calls.iter().any(|call| call.time.is_none()) {
                let what = "the newest line seems to come first, and not every line has a time that could tell; put the \
                            oldest first";
                return Err(HistoryError::Syntax { line: calls[0].line, what });
            }
            if !is_shuffled(&calls) {
                return Ok((calls, false));
            }
            // At the same time calls come before answers.
            let times =
                calls.iter().map(|call| call.time.unwrap_or(0) * 2 + i128::from(call.kind != EntryType::Invoke));
            (order_of(&times.collect::<Vec<i128>>()).0, true)
        }
    };
    let mut calls: Vec<Option<Call>> = calls.into_iter().map(Some).collect();
    Ok((order.into_iter().filter_map(|place| calls[place as usize].take()).collect(), by_time))
}

/// Whether each client is answered after it has called, and calls after it was answered.
fn calls_and_answers_alternate<'a>(calls: impl Iterator<Item = &'a Call>) -> bool {
    let mut open = Set::new();
    for call in calls {
        let client = call.client.as_str();
        let fits = if call.kind == EntryType::Invoke { open.insert(client) } else { open.remove(&client) };
        if !fits {
            return false;
        }
    }
    true
}

/// Whether times go back from line to line. Single ones may not: they are taken a moment before the line is written.
fn has_newest_first(calls: &[Call]) -> bool {
    let times: Option<Vec<i128>> = calls.iter().map(|call| call.time).collect();
    times.is_some_and(|times| {
        let steps = |goes: fn(&[i128]) -> bool| times.windows(2).filter(|pair| goes(pair)).count();
        steps(|pair| pair[1] < pair[0]) > steps(|pair| pair[1] > pair[0])
    })
}

/// The places in the order of what they hold, and whether that differs everywhere.
fn order_of(all: &[i128]) -> (Vec<u32>, bool) {
    let order = in_order(all.iter().copied().zip(0..).collect());
    let unique = order.windows(2).all(|pair| all[pair[0] as usize] < all[pair[1] as usize]);
    (order, unique)
}

/// Whether an operation that was answered before another was called, by the lines, was called only after that one's answer,
/// by the times.
fn is_shuffled(calls: &[Call]) -> bool {
    // The latest call among the operations that have been answered, and that moment for each open one.
    let mut latest = i128::MIN;
    let mut open: Map<&str, (i128, i128)> = Map::new();
    for call in calls {
        let Some(time) = call.time else { return false };
        match call.kind {
            EntryType::Invoke => {
                open.insert(&call.client, (time, latest));
            }
            EntryType::Ok | EntryType::Fail => {
                let Some((called, before)) = open.remove(&call.client.as_str()) else { continue };
                if time < before {
                    return true;
                }
                latest = latest.max(called);
            }
            EntryType::Info => {}
        }
    }
    false
}

/// Whether this can only be a call for one of several keys, as Jepsen's `independent` writes it: `[key value]`. What asks for
/// nothing has nil for its value, or already what will be answered.
fn is_keyed(call: &Call) -> bool {
    let Datum::List(pair) = &call.value else { return false };
    call.kind == EntryType::Invoke
        && match (call.function, pair.as_slice()) {
            (OperationKind::Cas, [_, Datum::List(inner)]) => inner.len() == 2,
            (function, [_, _]) => answers(function),
            _ => false,
        }
}

/// Takes the keys out of the values, if every call has one.
fn split_keys(calls: &mut [Call]) {
    let has_key = |call: &Call| match (&call.value, call.function) {
        // Some write `[key from to]`.
        (Datum::List(list), OperationKind::Cas) if call.kind == EntryType::Invoke => is_keyed(call) || list.len() == 3,
        (Datum::List(pair), _) => pair.len() == 2 || call.function == OperationKind::Cas,
        _ => call.kind != EntryType::Invoke,
    };
    if !calls.iter().all(has_key) {
        return;
    }
    for call in calls {
        let Datum::List(list) = &mut call.value else { continue };
        if !list.is_empty() {
            call.key = Some(list.remove(0));
        }
        if list.len() == 1 {
            call.value = list.remove(0);
        }
    }
}

/// Whether an answer tells something, rather than repeat what was asked for.
fn answers(function: OperationKind) -> bool {
    matches!(function, OperationKind::Read | OperationKind::Get | OperationKind::Dequeue | OperationKind::Pop)
}

/// Knossos writes into a call what will be answered. Where each call has that, it asks for nothing.
fn clear_prefilled_answers(calls: &mut [Call]) {
    let mut asked: Map<&str, &Datum> = Map::new();
    let mut completed = false;
    for call in calls.iter().filter(|call| answers(call.function)) {
        match call.kind {
            EntryType::Invoke => {
                asked.insert(&call.client, &call.value);
            }
            EntryType::Ok => match asked.remove(&call.client.as_str()) {
                Some(value) if *value != call.value => return,
                value => completed |= value.is_some_and(|value| *value != Datum::Nil),
            },
            EntryType::Fail | EntryType::Info => {}
        }
    }
    // Entries of a log are read by their places, which may be what they hold.
    if completed && calls.iter().all(|call| call.function != OperationKind::Append) {
        for call in calls.iter_mut().filter(|call| answers(call.function) && call.kind == EntryType::Invoke) {
            call.value = Datum::Nil;
        }
    }
}

fn built(calls: Vec<Call>) -> Result<History, HistoryError> {
    let mut builder = HistoryBuilder::new();
    for Call { line, client, kind, function, key, value, time: _, index: _ } in calls {
        if kind == EntryType::Invoke {
            // What is asked for is written where the answer will be: as nil.
            builder.call(&client, function, key, value, None, line)?;
            continue;
        }
        let called = builder.pending(&client, line)?;
        let other = |what| HistoryError::Mismatch { line, client: client.clone(), what, open: called.line };
        if called.function != function {
            return Err(other("function"));
        }
        if key.is_some() && called.key != key {
            return Err(other("key"));
        }
        let outcome = match kind {
            EntryType::Ok => {
                OperationOutcome::Ok(Some(value).filter(|value| answers(function) || *value != called.argument))
            }
            EntryType::Fail => OperationOutcome::Fail,
            EntryType::Invoke | EntryType::Info => OperationOutcome::Open,
        };
        builder.answer(&client, outcome, None, line)?;
    }
    Ok(builder.finish())
}
