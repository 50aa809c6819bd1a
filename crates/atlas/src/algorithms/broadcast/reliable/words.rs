//! Steps of reliable broadcast in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell<P: Payload>(step: &StepView<'_, Reliable<P>>) -> Option<String> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Request(_) => {
            let m = broadcast_name((me, step.after.n));
            format!("{me} broadcasts {m}: {me} delivers {m} and sends it to all others.")
        }
        StepCause::Message { from, message: Message::Data(data) | Message::Relay(data) } => {
            tell_arrival(step, *from, data.key)?
        }
        StepCause::Message { from, .. } if step.ignore_reason() == Some(heartbeat::reason::SUSPICION_IS_FINAL) => {
            format!("{from} gives a sign, but {me} never takes a suspicion back: nothing changes.")
        }
        StepCause::Message { from, message: Message::Detector(message) } => tell_detection(step).or_else(|| {
            step.ignore_reason().is_none().then(|| match message {
                heartbeat::Message::Ping(_) => format!("{from} asks whether {me} is up, and {me} answers."),
                _ => format!("{me} hears from {from}: {from} is up."),
            })
        })?,
        StepCause::Timer { .. } => tell_detection(step).or_else(|| match step.ran_line(heartbeat::label::PING) {
            true => Some(format!("{me} asks all others whether they are up.")),
            false => step.ran_line(heartbeat::label::BEAT).then(|| format!("{me} tells all others that {me} is up.")),
        })?,
        StepCause::Start | StepCause::Recovery => return None,
    })
}

fn tell_arrival<P: Payload>(step: &StepView<'_, Reliable<P>>, from: ProcessId, key: BroadcastId) -> Option<String> {
    let (me, origin, m) = (step.me, key.0, broadcast_name(key));
    let is_duplicate = step.before?.delivered.contains(&key);
    let has_relayed = step.sent().next().is_some();
    Some(match step.ignore_reason() {
        Some(_) if origin == me => format!("{m} comes back to {me}, which sent it first: nothing changes."),
        Some(_) => format!("{me} has delivered {m} already: the copy from {from} changes nothing."),
        None if step.ran_line(label::ORPHAN) => match has_relayed {
            true => format!("{me} believes that {origin} is down: {me} delivers {m} and sends it to all others."),
            false => format!("{me} believes that {origin} is down: {me} delivers {m}, and still sends it to nobody."),
        },
        None if step.ran_line(label::KEEP) && is_duplicate => {
            format!("{me} does not remember {m}: {me} delivers {m} once more, and keeps a copy.")
        }
        None if step.ran_line(label::KEEP) => {
            format!("{m} is new to {me}: {me} delivers {m} and keeps a copy, in case {origin} has crashed.")
        }
        None if step.ran_line(label::EAGER) => match has_relayed {
            true if is_duplicate => {
                format!("{me} does not remember {m}: {me} delivers {m} once more, and sends it to all again.")
            }
            true => format!("{m} is new to {me}: {me} delivers {m} and sends it to all, in case {origin} has crashed."),
            false => format!("{m} is new to {me}: {me} delivers {m}, and sends it to nobody."),
        },
        None if is_duplicate => format!("{me} does not remember {m}: {me} delivers {m} once more."),
        None => format!("{m} is new to {me}: {me} delivers {m}. In this run nobody sends a message on."),
    })
}

/// Sentence for a change in whom the failure detector suspects.
fn tell_detection<P: Payload>(step: &StepView<'_, Reliable<P>>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let suspected: Vec<&ProcessId> = after.crashed.iter().filter(|p| !before.crashed.contains(*p)).collect();
    let restored: Vec<&ProcessId> = before.crashed.iter().filter(|p| !after.crashed.contains(*p)).collect();
    let has_messages_from = |p: ProcessId| after.from.range((p, 0)..=(p, u32::MAX)).next().is_some();
    Some(match (&suspected[..], &restored[..]) {
        ([], [p]) => format!("{p} is up after all: {me} no longer believes that {p} is down."),
        ([], _) => return None,
        ([p], _) if step.ran_line(label::REPAIR) => match step.sent().next() {
            Some(_) => {
                format!("{me} hears nothing from {p} and believes that {p} is down: {me} sends {p}’s messages to all.")
            }
            None => format!("{me} hears nothing from {p}, and still sends {p}’s messages to nobody."),
        },
        (_, _) if step.ran_line(label::REPAIR) => {
            let count = suspected.len();
            format!("{me} hears nothing from {count} others, and sends on what it has of them, in case they crashed.")
        }
        ([p], _) if has_messages_from(**p) => {
            format!("{me} believes that {p} is down, and still sends nobody what came from {p} before.")
        }
        ([p], _) => format!("{me} believes that {p} is down, and has no message of {p} to send on."),
        _ => format!("{me} hears nothing from {}, and believes that they are down.", names(suspected)),
    })
}
