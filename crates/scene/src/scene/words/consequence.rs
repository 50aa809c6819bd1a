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
    let mut indicated = indications(replayed, |mark| mark != IndicationKind::Note).peekable();
    indicated.peek()?;
    let indicated = indicated.collect::<Vec<_>>().join(", ");
    let cause = quorum_reached(replayed, process).map_or(String::new(), |quorum| format!("{quorum}: "));
    Some(format!("{cause}{} {indicated}.", replayed.after.names().of(process)))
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
        let disk = if super::telling::has_new_disk(recording, event) { " with an empty disk" } else { "" };
        return format!("{} recovers{disk}.", recording.names().of(process));
    }
    let indicated = indications(&replayed, |_| true).collect::<Vec<_>>().join(", ");
    if indicated.is_empty() {
        sentence::event(recording, event)
    } else {
        format!("{} {indicated}.", recording.names().of(process))
    }
}

/// Indications of the process in this event: "leads term 1".
fn indications(replayed: &ReplayedEvent, is_wanted: impl Fn(IndicationKind) -> bool) -> impl Iterator<Item = String> {
    let applied_count = replayed.step.done.min(replayed.step.effects.list.len());
    replayed.step.effects.list[..applied_count].iter().filter_map(move |entry| match &entry.effect {
        Effect::Indicate { indication, mark } if is_wanted(*mark) => {
            Some(replayed.after.algorithm().indication(&**indication).2)
        }
        _ => None,
    })
}

/// Quorum that the process has reached in this event: "A has 3 of 5 votes".
fn quorum_reached(replayed: &ReplayedEvent, process: ProcessId) -> Option<String> {
    let quorums_in = |world: &World| -> Vec<QuorumProgress> {
        let state = world.host(process).and_then(|host| host.state.clone());
        state.map_or(Vec::new(), |state| world.algorithm().summary(&*state, world.plan().processes).pips)
    };
    let (before, after) = (quorums_in(&replayed.before), quorums_in(&replayed.after));
    let reached = |quorum: &&QuorumProgress| {
        let had = before.iter().find(|other| other.label == quorum.label).map_or(0, |other| other.have);
        quorum.enough > 0 && quorum.have >= quorum.enough && had < quorum.enough
    };
    let quorum = after.iter().find(reached)?;
    let (label, have, total) = (&quorum.label, quorum.have, quorum.of);
    match label.split(' ').count() {
        1 if label.contains('=') => Some(format!("{label} is on {have} of the {total} processes")),
        1 if label.ends_with('s') => {
            Some(format!("{} has {have} of {total} {label}", replayed.after.names().of(process)))
        }
        _ => None,
    }
}

/// A crash, with the variables that are empty after the recovery: "C crashes and forgets votedFor".
fn describe_crash(recording: &Recording, (event, until): (u32, u32), process: ProcessId, before: &World) -> String {
    let algorithm = recording.algorithm();
    let before_crash =
        before.host(process).and_then(|host| host.state.as_ref()).map(|state| algorithm.variables(&**state));
    let recovery = recording.rows(event + 1, recording.last().min(until));
    let recovery = recovery.into_iter().find(|(_, row)| row.kind == EventKind::Recover && row.process == process);
    let after_recovery = recovery.and_then(|(event, _)| {
        let world = recording.world_at(event);
        world.host(process)?.state.as_ref().map(|state| algorithm.variables(&**state))
    });
    let (Some(before_crash), Some(after_recovery)) = (before_crash, after_recovery) else {
        return format!("{} crashes.", recording.names().of(process));
    };
    let is_empty = |value: &Value| matches!(value, Value::Nothing) || *value == Value::List(Vec::new());
    let forgotten = before_crash.iter().filter(|variable| {
        let now = after_recovery.iter().find(|other| (other.name, other.layer) == (variable.name, variable.layer));
        variable.layer == 0 && !is_empty(&variable.value) && now.is_some_and(|now| is_empty(&now.value))
    });
    let names: Vec<&str> = forgotten.map(|variable| variable.name).take(MAX_NAMED_VARIABLES).collect();
    match names.is_empty() {
        true => format!("{} crashes.", recording.names().of(process)),
        false => format!("{} crashes and loses {}.", recording.names().of(process), names.join(" and ")),
    }
}
