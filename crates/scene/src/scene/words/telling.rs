//! Step of a run in one sentence for somebody who watches it: cause first, in everyday words, at most 90 characters.
//!
//! The algorithm's own sentence ([`Appearance::tell`](crate::sim::prelude::Appearance::tell)) is preferred; events that
//! can happen in every run have generic ones.

use super::{consequence, recorded, sentence};
use crate::faults::{ByzantineStrategy, Fault};
use crate::links::CutPolicy;
use crate::model::ProcessId;
use crate::sim::{
    Action, DeliveryStatus, EventKind, EventRow, Host, PendingEvent, ProcessStep, ProcessStepCause, World, flags,
};
use crate::trace::{Recording, ReplayedEvent};

/// Greatest length of a sentence, in characters: two lines at the size of a question.
pub const MAX_SENTENCE_CHARS: usize = 90;

/// What happened in this event, and why.
pub fn narrate(recording: &Recording, event: u32) -> String {
    let Some(row) = recording.row(event) else { return String::new() };
    if recorded::event(recording, row).is_some() {
        return first_that_fits([Some(sentence::event(recording, event))]);
    }
    let replayed = recording.replayed(event);
    let generic = || generic_sentence(recording, (event, row), &replayed);
    let outcome = || Some(consequence::outcome(recording, event, event));
    let text = match violation_sentence(recording, event) {
        Some(violated) => first_that_fits([Some(violated), outcome()]),
        None => {
            // An algorithm's sentence for a recovery assumes that the disk has survived.
            let specific = algorithm_sentence(recording, row, &replayed).filter(|_| !has_new_disk(recording, event));
            first_that_fits([specific, generic(), outcome(), Some(sentence::event(recording, event))])
        }
    };
    if row.has(flags::USER) && row.kind.is_injected_fault() { in_second_person(&text, row) } else { text }
}

/// The first of these that is short enough, else the beginning of the last one, up to a comma or a word.
fn first_that_fits<const N: usize>(forms: [Option<String>; N]) -> String {
    let forms: Vec<String> = forms.into_iter().flatten().filter(|form| !form.is_empty()).collect();
    if let Some(short) = forms.iter().find(|form| form.chars().count() <= MAX_SENTENCE_CHARS) {
        return short.clone();
    }
    let last_form = forms.last().cloned().unwrap_or_default();
    let beginning: String = last_form.chars().take(MAX_SENTENCE_CHARS - 2).collect();
    let end = beginning.rfind([',', ';', ':']).or_else(|| beginning.rfind(' ')).unwrap_or(beginning.len());
    format!("{}.", beginning[..end].trim_end_matches([',', ';', ':', '.', ' ']))
}

/// The algorithm's own sentence for a step of one of its processes.
fn algorithm_sentence(recording: &Recording, row: &EventRow, replayed: &ReplayedEvent) -> Option<String> {
    with_process_step(recording, row, replayed, |step| recording.algorithm().tell(step)).flatten()
}

/// Calls `read` with the step that a process took in this event; `None` if no process took one.
pub fn with_process_step<T>(
    recording: &Recording,
    row: &EventRow,
    replayed: &ReplayedEvent,
    read: impl FnOnce(&ProcessStep<'_>) -> T,
) -> Option<T> {
    let process = row.at_process().unwrap_or(ProcessId(0));
    let state = |world: &'_ World| world.host(process).and_then(|host| host.state.clone());
    let (old_state, new_state) = (state(&replayed.before), state(&replayed.after)?);
    let message = payload_in_flight(&replayed.before, row.message);
    let cause = match row.kind {
        EventKind::Start => ProcessStepCause::Start,
        EventKind::Recover => ProcessStepCause::Recovery,
        EventKind::Deliver => {
            let message = message.as_deref()?;
            ProcessStepCause::Message { from: row.peer, message }
        }
        EventKind::Fire => {
            let timers = &replayed.before.host(process)?.timers;
            let armed = timers.iter().find(|armed| armed.timer == row.timer)?;
            let (waited, early) = (row.at.since(armed.set), row.has(flags::SCRIPT | flags::USER));
            ProcessStepCause::Timer { timer: row.timer, waited_micros: waited, is_early: early }
        }
        EventKind::Request => match replayed.step.act {
            Some(Action::Request { offer, argument, .. }) => ProcessStepCause::Request { offer, argument },
            _ => return None,
        },
        _ => return None,
    };
    let before = old_state.as_deref().filter(|_| !matches!(row.kind, EventKind::Start | EventKind::Recover));
    let processes = recording.plan().processes;
    Some(read(&ProcessStep {
        process,
        process_count: processes,
        before,
        after: &*new_state,
        cause,
        step: &replayed.step,
    }))
}

/// Content of a message that was on its way in this world.
fn payload_in_flight(before: &World, serial: u32) -> Option<std::rc::Rc<dyn crate::sim::DynValue>> {
    before.pending().iter().find_map(|pending| match &pending.what {
        PendingEvent::Message(message) if message.serial == serial => Some(message.payload.clone()),
        _ => None,
    })
}

/// Sentence for the first violation in this event.
fn violation_sentence(recording: &Recording, event: u32) -> Option<String> {
    let violated = recording.head().violations().iter().find(|violated| violated.event == event)?;
    let what = sentence::capital(violated.violation.sentence.trim_end_matches('.'));
    Some(first_that_fits([Some(format!("{what}: that must never happen.")), Some(format!("{what}."))]))
}

/// Sentence for an event that can happen with any algorithm, such as a fault.
fn generic_sentence(recording: &Recording, (event, row): (u32, &EventRow), replayed: &ReplayedEvent) -> Option<String> {
    let process = row.process;
    let message = recording.message(row.message);
    let ends = message.map(|message| (message.id.from, message.id.to));
    let about_message = |fate: &str| ends.map(|(from, to)| format!("{from}’s message to {to} {fate}"));
    let reason = replayed.step.effects.ignored.map(|ignored| ignored.reason);
    Some(match row.kind {
        _ if row.has(flags::CRASHED) => mid_step_crash_sentence(recording, row),
        EventKind::Crash => {
            let has_disk = replayed.before.host(process).is_some_and(has_stable_state);
            match has_disk {
                true => format!("{process} crashes: only what is on its disk is left."),
                false => format!("{process} crashes, and forgets everything."),
            }
        }
        EventKind::Recover if has_new_disk(recording, event) => {
            format!("{process} is back with a new disk: all that it had stored is gone.")
        }
        EventKind::Recover => match replayed.before.host(process).is_some_and(has_stable_state) {
            true => format!("{process} is back, with all that was on its disk."),
            false => format!("{process} is back, and has forgotten everything."),
        },
        EventKind::Pause => format!("{process} is paused: it forgets nothing, and its timers and messages wait."),
        EventKind::Resume => format!("{process} goes on where it stopped."),
        EventKind::Slow => match recording.act(event) {
            Some(Action::Fault(Fault::Slow { percent: 100, .. })) => {
                format!("{process} is as fast as the others again.")
            }
            _ => format!("{process} works at another speed from now on."),
        },
        EventKind::Clock => format!("{process}’s clock changes, and {process} does not notice."),
        EventKind::LostAtCrashed => {
            let (from, to) = ends?;
            format!("{to} is down: {from}’s message reaches nobody.")
        }
        EventKind::Omitted => {
            let (from, to) = ends?;
            format!("{to} does not notice {from}’s message.")
        }
        EventKind::Corrupted => {
            let (from, to) = ends?;
            format!("{from}’s message was damaged on its way: {to} cannot read it.")
        }
        EventKind::Drop => about_message("is lost on its way, and neither of them notices.")?,
        EventKind::Hold => about_message("is held back on its way.")?,
        EventKind::Release => about_message("is no longer held back, and goes on.")?,
        EventKind::Delay => about_message("is slow: it comes later.")?,
        EventKind::Duplicate => about_message("is doubled: a copy of it is on its way too.")?,
        EventKind::Corrupt => about_message("is damaged on its way.")?,
        EventKind::Byzantine => return byzantine_sentence(recording, event),
        EventKind::Cut | EventKind::Heal => return network_sentence(recording, event),
        EventKind::Deliver => {
            let (from, to) = ends?;
            match (message?.fate, reason) {
                (DeliveryStatus::Ignored, Some(_)) if message?.id.copy > 0 => {
                    format!("{from}’s message comes a second time, and changes nothing.")
                }
                (DeliveryStatus::Ignored, Some(reason)) => {
                    format!("{from}’s message changes nothing for {to}: {reason}.")
                }
                _ => return None,
            }
        }
        EventKind::Request => format!("{process} does nothing about this request, because {}.", reason?),
        EventKind::Fire if row.sent == 0 && reason.is_some() => {
            format!("{process} has waited long enough, but nothing is left to do.")
        }
        _ => return None,
    })
}

/// Whether a process comes back with a new disk in this event.
pub fn has_new_disk(recording: &Recording, event: u32) -> bool {
    matches!(recording.act(event), Some(Action::Fault(Fault::NewDisk { .. })))
}

/// Whether a process has anything on its disk.
fn has_stable_state(host: &Host) -> bool {
    host.stable.is_some()
}

fn mid_step_crash_sentence(recording: &Recording, row: &EventRow) -> String {
    let process = row.process;
    let sent: Vec<ProcessId> = sentence::sent_by(recording, row).iter().map(|message| message.id.to).collect();
    match sent.is_empty() {
        true => format!("{process} crashes in the middle of a step: none of its messages has left."),
        false => {
            let names = sentence::names(&sent);
            format!("{process} crashes in the middle of a step: its message is on its way to {names} only.")
        }
    }
}

/// Sentence for a cut, a partition or a healing.
fn network_sentence(recording: &Recording, event: u32) -> Option<String> {
    let Action::Fault(fault) = recording.act(event)? else { return None };
    let others = |group: &[ProcessId]| -> Vec<ProcessId> {
        ProcessId::all(recording.plan().processes).filter(|process| !group.contains(process)).collect()
    };
    let split = |group: &[ProcessId]| (sentence::names(group), sentence::names(&others(group)));
    Some(match fault {
        Fault::Isolate { group } => {
            let (group, others) = split(group);
            format!("The network splits: nothing passes between {group} and {others} any more.")
        }
        Fault::Partition { groups, one_way, in_transit } => {
            let (group, others) = split(groups.first()?);
            match in_transit {
                CutPolicy::Wait if *one_way => {
                    format!("Messages from {group} to {others} must wait. The other way still works.")
                }
                CutPolicy::Arrive if *one_way => {
                    format!("Nothing new from {group} reaches {others}. The other way still works.")
                }
                CutPolicy::Lose if *one_way => {
                    format!("Nothing from {group} reaches {others} any more. The other way still works.")
                }
                CutPolicy::Lose => {
                    format!("The network splits: nothing passes between {group} and {others} any more.")
                }
                CutPolicy::Arrive => {
                    format!("The network splits {group} from {others}: only what is on its way still arrives.")
                }
                CutPolicy::Wait => format!("The network splits: what {group} and {others} send each other must wait."),
            }
        }
        Fault::Cut { from, to, both: true } => {
            format!("The link between {from} and {to} is cut: nothing passes any more.")
        }
        Fault::Cut { from, to, both: false } => {
            format!("Nothing from {from} reaches {to} any more. The other way still works.")
        }
        Fault::Heal { from, to, .. } => format!("The link between {from} and {to} works again."),
        Fault::HealAll => "All links work again. What was lost stays lost.".to_owned(),
        _ => return None,
    })
}

/// Sentence for processes that become Byzantine, or honest again.
fn byzantine_sentence(recording: &Recording, event: u32) -> Option<String> {
    let Action::Fault(Fault::Byzantine { processes, to, strategy, .. }) = recording.act(event)? else { return None };
    let (who, whom) = (sentence::names(processes), sentence::names(to));
    let targets = if to.is_empty() { "all others".to_owned() } else { whom };
    Some(match strategy {
        ByzantineStrategy::Honest => format!("From now on {who} keeps to the rules again."),
        ByzantineStrategy::Silent => format!("From now on {who} may keep silent towards {targets}."),
        _ => format!("From now on {who} may lie to {targets}."),
    })
}

/// The sentence of something that the reader did: “You crash B: only what is on its disk is left.”
fn in_second_person(text: &str, row: &EventRow) -> String {
    let process = row.process;
    let verbs = [("crashes", "crash"), ("is paused", "pause")];
    let rewritten = verbs.iter().find_map(|(does, you_do)| {
        let rest = text.strip_prefix(&format!("{process} {does}"))?;
        // The process is no longer the subject, so a second verb needs its own.
        let rest = rest.replacen(" and forgets", " and it forgets", 1);
        Some(format!("You {you_do} {process}{rest}"))
    });
    rewritten.unwrap_or_else(|| text.to_owned())
}
