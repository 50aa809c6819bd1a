//! Consequence of an event in one sentence: "A has 3 of 5 votes: A leads term 1".

use super::sentence;
use crate::model::{IndicationKind, ProcessId, QuorumProgress, Value};
use crate::sim::{Effect, EventKind, World, flags};
use crate::trace::{Recording, ReplayedEvent};

/// Greatest number of variables that are named as lost in a crash.
const MAX_NAMED_VARIABLES: usize = 2;

/// Consequence of an event; `None` for a step that decides nothing yet.
pub fn consequence(replayed: &ReplayedEvent) -> Option<String> {
    let process = replayed.step.row.at_process()?;
    let mut said = indications(replayed, |mark| mark != IndicationKind::Note).peekable();
    said.peek()?;
    let said = said.collect::<Vec<_>>().join(", ");
    let cause = quorum_reached(replayed, process).map_or(String::new(), |enough| format!("{enough}: "));
    Some(format!("{cause}{process} {said}."))
}

/// Outcome of any event in one short sentence, for a reader who knows the run up to `until`.
pub fn outcome(recording: &Recording, event: u32, until: u32) -> String {
    let replayed = recording.replayed(event);
    let row = replayed.step.row;
    if let Some(consequence) = consequence(&replayed) {
        return consequence;
    }
    let Some(process) = row.at_process() else { return sentence::event(recording, event) };
    if row.kind == EventKind::Crash || row.has(flags::CRASHED) {
        return describe_crash(recording, (event, until), process, &replayed.before);
    }
    if row.kind == EventKind::Recover {
        let disk = if super::telling::has_new_disk(recording, event) { " with a new disk" } else { "" };
        return format!("{process} recovers{disk}.");
    }
    let said = indications(&replayed, |_| true).collect::<Vec<_>>().join(", ");
    if said.is_empty() { sentence::event(recording, event) } else { format!("{process} {said}.") }
}

/// Indications of the process in this event: "leads term 1".
fn indications(replayed: &ReplayedEvent, is_wanted: impl Fn(IndicationKind) -> bool) -> impl Iterator<Item = String> {
    let done = replayed.step.done.min(replayed.step.effects.list.len());
    replayed.step.effects.list[..done].iter().filter_map(move |entry| match &entry.effect {
        Effect::Indicate { indication, mark } if is_wanted(*mark) => {
            Some(replayed.after.algorithm().indication(&**indication).2)
        }
        _ => None,
    })
}

/// Quorum that the process has reached in this event: "A has 3 of 5 votes".
fn quorum_reached(replayed: &ReplayedEvent, process: ProcessId) -> Option<String> {
    let rows = |world: &World| -> Vec<QuorumProgress> {
        let state = world.host(process).and_then(|host| host.state.clone());
        state.map_or(Vec::new(), |state| world.algorithm().summary(&*state, world.plan().processes).pips)
    };
    let (before, after) = (rows(&replayed.before), rows(&replayed.after));
    let reached = |row: &&QuorumProgress| {
        let was = before.iter().find(|other| other.label == row.label).map_or(0, |other| other.have);
        row.enough > 0 && row.have >= row.enough && was < row.enough
    };
    let row = after.iter().find(reached)?;
    let (label, have, of) = (&row.label, row.have, row.of);
    match label.split(' ').count() {
        1 if label.contains('=') => Some(format!("{label} is on {have} of {of}")),
        1 if label.ends_with('s') => Some(format!("{process} has {have} of {of} {label}")),
        _ => None,
    }
}

/// "C crashes and forgets votedFor": what it does not know any more when it is back.
fn describe_crash(recording: &Recording, (event, until): (u32, u32), process: ProcessId, before: &World) -> String {
    let algorithm = recording.algorithm();
    let was = before.host(process).and_then(|host| host.state.as_ref()).map(|state| algorithm.variables(&**state));
    let recovery = recording.rows(event + 1, recording.last().min(until));
    let recovery = recovery.into_iter().find(|(_, row)| row.kind == EventKind::Recover && row.process == process);
    let is = recovery.and_then(|(event, _)| {
        let world = recording.world_at(event);
        world.host(process)?.state.as_ref().map(|state| algorithm.variables(&**state))
    });
    let (Some(was), Some(is)) = (was, is) else { return format!("{process} crashes.") };
    let is_empty = |value: &Value| matches!(value, Value::Nothing) || *value == Value::List(Vec::new());
    let forgotten = was.iter().filter(|variable| {
        let now = is.iter().find(|other| (other.name, other.layer) == (variable.name, variable.layer));
        variable.layer == 0 && !is_empty(&variable.value) && now.is_some_and(|now| is_empty(&now.value))
    });
    let names: Vec<&str> = forgotten.map(|variable| variable.name).take(MAX_NAMED_VARIABLES).collect();
    match names.is_empty() {
        true => format!("{process} crashes."),
        false => format!("{process} crashes and forgets {}.", names.join(" and ")),
    }
}
