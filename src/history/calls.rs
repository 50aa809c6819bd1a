//! Histories that have an entry for each call and one for each answer, as Jepsen, Knossos and Porcupine write them.

use super::datum::Datum;
use super::error::HistoryError;
use super::number::{Number, parse_number};
use super::operation::{History, HistoryBuilder, OperationOutcome};
use super::parser::{Form, FormKind};
use super::points::indices_by_key;
use super::spec::OperationKind;
use super::time::parse_time;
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
    pub fn from_name(word: &str) -> Option<EntryType> {
        let word = word.trim().trim_start_matches(':');
        let all = [
            ("invoke", EntryType::Invoke),
            ("ok", EntryType::Ok),
            ("fail", EntryType::Fail),
            ("info", EntryType::Info),
        ];
        all.into_iter().find(|(name, _)| word.eq_ignore_ascii_case(name)).map(|(_, found)| found)
    }

    pub fn from_form(form: &Form) -> Result<EntryType, HistoryError> {
        let wanted = "invoke, ok, fail or info";
        form.text().and_then(EntryType::from_name).ok_or(HistoryError::Field { line: form.line, field: "type", wanted })
    }
}

/// Names of the processes that are clients. Clients have numbers or names. A nemesis, which brings in faults, has a
/// name too, but only reports what it does, and calls nothing.
#[derive(Default)]
pub struct Callers(Set<String>);

impl Callers {
    /// Notes whether an entry shows its process to be a client. All entries come before [`Callers::client`] is called.
    pub fn note_entry(&mut self, process: &Form, kind: &Form) {
        let is_report = kind.text().and_then(EntryType::from_name).is_none_or(|kind| kind == EntryType::Info);
        if let (false, Some(name)) = (is_report, process.text()) {
            self.0.insert(name.to_owned());
        }
    }

    /// The name of a client; none if it is no client.
    pub fn client(&self, process: &Form) -> Result<Option<String>, HistoryError> {
        let nemesis = |name: &str| name.get(..7).is_some_and(|start| start.eq_ignore_ascii_case("nemesis"));
        Ok(match &process.kind {
            FormKind::Text(name) => match parse_number(name) {
                Some(Number::Whole(number)) => Some(number.to_string()),
                _ => Some(name.clone()).filter(|name| !nemesis(name) && self.0.contains(name)),
            },
            _ => Some(client_name(process)?),
        })
    }
}

/// The name of a client that is known to be one.
pub fn client_name(process: &Form) -> Result<String, HistoryError> {
    match &process.kind {
        FormKind::Text(name) => Ok(name.clone()),
        FormKind::Number(number) => Ok(number.to_string()),
        _ => Err(HistoryError::Field { line: process.line, field: "process", wanted: "a name or a number" }),
    }
}

pub fn operation_kind(form: &Form) -> Result<OperationKind, HistoryError> {
    let transaction = ["txn", "transaction"].iter().any(|name| form.is_word(name));
    if transaction {
        return Err(transaction_error(form.line));
    }
    OperationKind::ALL.into_iter().find(|function| form.is_word(function.name())).ok_or_else(|| {
        HistoryError::UnknownFunction {
            line: form.line,
            name: form.text().unwrap_or_default().to_owned(),
            known: OperationKind::ALL.map(OperationKind::name).join(", "),
        }
    })
}

fn transaction_error(line: u32) -> HistoryError {
    let what =
        "this is a transaction; only operations on one object each can be judged here, and Elle judges transactions";
    HistoryError::Syntax { line, what }
}

/// Whether a value is a list of reads and writes, `[[:r 3 nil] [:append 4 1]]`: a transaction.
fn is_transaction(value: &Form) -> bool {
    let FormKind::List(steps) = &value.kind else { return false };
    let step = |step: &Form| match &step.kind {
        FormKind::List(parts) => parts.len() == 3 && ["r", "w", "append"].iter().any(|name| parts[0].is_word(name)),
        _ => false,
    };
    !steps.is_empty() && steps.iter().all(step)
}

/// An entry: a call, or an answer.
pub struct HistoryEntry {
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

impl HistoryEntry {
    pub fn new(
        line: u32,
        client: String,
        kind: EntryType,
        name: Option<&Form>,
        value: Option<&Form>,
    ) -> Result<HistoryEntry, HistoryError> {
        let name = match name.filter(|name| name.kind != FormKind::Nil) {
            Some(name) => name,
            None if value.is_some_and(is_transaction) => return Err(transaction_error(line)),
            None => return Err(HistoryError::Missing { line, field: "f" }),
        };
        let function = operation_kind(name)?;
        // The call of a write must have a value.
        if value.is_none() && (kind, function) == (EntryType::Invoke, OperationKind::Write) {
            return Err(HistoryError::Missing { line, field: "value" });
        }
        let value = value.map_or(Datum::Nil, Form::to_datum);
        Ok(HistoryEntry { line, client, kind, function, key: None, value, time: None, index: None })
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
        let mut call =
            HistoryEntry::new(line, client, EntryType::from_form(field("type")?)?, map.get("f"), map.get("value"))?;
        call.key = if keyed { Some(field("key")?) } else { map.get("key") }.map(Form::to_datum);
        call.time = map.get("time").and_then(|form| parse_time(&form.kind));
        call.index = match map.get("index").map(|form| &form.kind) {
            Some(FormKind::Number(index)) => Some(*index),
            _ => None,
        };
        calls.push(call);
    }
    history(calls, skipped)
}

/// The history of these entries.
pub fn history(calls: Vec<HistoryEntry>, skipped: u32) -> Result<History, HistoryError> {
    let (mut calls, by_time) = sort_entries(calls)?;
    if calls.iter().all(|call| call.key.is_none()) && calls.iter().any(is_keyed) {
        split_keys(&mut calls);
    }
    clear_prefilled_answers(&mut calls);
    let mut history = pair_entries(calls).map_err(|error| match error {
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
fn sort_entries(mut calls: Vec<HistoryEntry>) -> Result<(Vec<HistoryEntry>, bool), HistoryError> {
    let indexes: Option<Vec<i128>> = calls.iter().map(|call| call.index.map(i128::from)).collect();
    let by_index = indexes.map(|indexes| sorted_indices(&indexes)).filter(|(_, unique)| *unique);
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
            if !lines_contradict_times(&calls) {
                return Ok((calls, false));
            }
            // At the same time calls come before answers.
            let times =
                calls.iter().map(|call| call.time.unwrap_or(0) * 2 + i128::from(call.kind != EntryType::Invoke));
            (sorted_indices(&times.collect::<Vec<i128>>()).0, true)
        }
    };
    let mut calls: Vec<Option<HistoryEntry>> = calls.into_iter().map(Some).collect();
    Ok((order.into_iter().filter_map(|index| calls[index as usize].take()).collect(), by_time))
}

/// Whether each client is answered after it has called, and calls after it was answered.
fn calls_and_answers_alternate<'a>(calls: impl Iterator<Item = &'a HistoryEntry>) -> bool {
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
fn has_newest_first(calls: &[HistoryEntry]) -> bool {
    let times: Option<Vec<i128>> = calls.iter().map(|call| call.time).collect();
    times.is_some_and(|times| {
        let steps = |goes: fn(&[i128]) -> bool| times.windows(2).filter(|pair| goes(pair)).count();
        steps(|pair| pair[1] < pair[0]) > steps(|pair| pair[1] > pair[0])
    })
}

/// Indices of the keys in ascending order of key, and whether all keys are distinct.
fn sorted_indices(keys: &[i128]) -> (Vec<u32>, bool) {
    let order = indices_by_key(keys.iter().copied().zip(0..).collect());
    let unique = order.windows(2).all(|pair| keys[pair[0] as usize] < keys[pair[1] as usize]);
    (order, unique)
}

/// Whether an operation that was answered before another was called, by the lines, was called only after that one's answer,
/// by the times.
fn lines_contradict_times(calls: &[HistoryEntry]) -> bool {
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

/// Whether the value of this call can only be `[key value]`, as Jepsen's `independent` writes it. An operation without
/// an argument has nil as the value, or its later answer.
fn is_keyed(call: &HistoryEntry) -> bool {
    let Datum::List(pair) = &call.value else { return false };
    call.kind == EntryType::Invoke
        && match (call.function, pair.as_slice()) {
            (OperationKind::Cas, [_, Datum::List(inner)]) => inner.len() == 2,
            (function, [_, _]) => returns_value(function),
            _ => false,
        }
}

/// Takes the keys out of the values, if every call has one.
fn split_keys(calls: &mut [HistoryEntry]) {
    let has_key = |call: &HistoryEntry| match (&call.value, call.function) {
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

/// Whether the answer carries a result, rather than repeating the argument.
fn returns_value(function: OperationKind) -> bool {
    matches!(function, OperationKind::Read | OperationKind::Get | OperationKind::Dequeue | OperationKind::Pop)
}

/// Resets the arguments of reads to nil if each call already holds its answer, as Knossos writes it.
fn clear_prefilled_answers(calls: &mut [HistoryEntry]) {
    let mut asked: Map<&str, &Datum> = Map::new();
    let mut completed = false;
    for call in calls.iter().filter(|call| returns_value(call.function)) {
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
    // Not for append logs: there the argument is an index, which may happen to equal the entry.
    if completed && calls.iter().all(|call| call.function != OperationKind::Append) {
        for call in calls.iter_mut().filter(|call| returns_value(call.function) && call.kind == EntryType::Invoke) {
            call.value = Datum::Nil;
        }
    }
}

fn pair_entries(calls: Vec<HistoryEntry>) -> Result<History, HistoryError> {
    let mut builder = HistoryBuilder::new();
    for HistoryEntry { line, client, kind, function, key, value, time: _, index: _ } in calls {
        if kind == EntryType::Invoke {
            // An operation without an argument has nil as its value.
            builder.call(&client, function, key, value, None, line)?;
            continue;
        }
        let called = builder.pending(&client, line)?;
        let mismatch = |what| HistoryError::Mismatch { line, client: client.clone(), what, open: called.line };
        if called.function != function {
            return Err(mismatch("function"));
        }
        if key.is_some() && called.key != key {
            return Err(mismatch("key"));
        }
        let outcome = match kind {
            EntryType::Ok => {
                OperationOutcome::Ok(Some(value).filter(|value| returns_value(function) || *value != called.argument))
            }
            EntryType::Fail => OperationOutcome::Fail,
            EntryType::Invoke | EntryType::Info => OperationOutcome::Open,
        };
        builder.answer(&client, outcome, None, line)?;
    }
    Ok(builder.finish())
}
