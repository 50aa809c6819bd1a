//! Narrates the steps of uniform reliable broadcast.

use super::*;
use crate::algorithms::broadcast::words::{
    BROADCASTING, RELAYING, about, delivery, detector_step, message_names, newly_suspected, origination, restart,
};
use crate::algorithms::words::names;

pub(super) const WAITING: &str = "Wait for acks";

type Step<'a> = StepView<'a, Uniform>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Start => Narration::new(
            "Every process starts with no pending messages.",
            "Uniform agreement means that if any process delivers a message, every correct process delivers it \
             too. This holds even if the first process later crashes.",
        ),
        StepCause::Recovery => restart(me),
        StepCause::Request(_) => {
            let key = (me, step.after.n);
            let m = broadcast_name(key);
            if step.after.delivered.contains(&key) {
                return delivery(
                    &[key],
                    format!("{me} broadcasts {m} in a DATA message and delivers it immediately."),
                    why_delivered(step, key),
                );
            }
            origination(
                key,
                BROADCASTING,
                format!("{me} broadcasts {m} in a DATA message but doesn’t deliver it yet."),
                why_waiting(step, key),
            )
        }
        StepCause::Message { from, message: Message::Data(reliable::Message::Data(data)) } => {
            arrival(step, *from, data.payload.key)?
        }
        StepCause::Message { message: Message::Data(_), .. } => return None,
        StepCause::Message { message: Message::Detector(message), .. } => detector_step(step, Some(message)),
        StepCause::Timer { .. } => suspicion(step).unwrap_or_else(|| detector_step(step, None)),
    })
}

fn arrival(step: &Step<'_>, from: ProcessId, key: BroadcastId) -> Option<Narration> {
    let (me, before, m) = (step.me, step.before?, broadcast_name(key));
    if step.ignore_reason().is_some() {
        return Some(Narration::routine(format!("{me} ignores a duplicate DATA message from {from}.")));
    }
    if before.delivered.contains(&key) {
        let mut narration =
            Narration::routine(format!("{me} receives {from}’s DATA message but has already delivered {m}."));
        narration.reason =
            format!("This copy shows that {from} has {m} too, but {me} is no longer waiting for acknowledgments.");
        return Some(narration);
    }
    let receives = format!("{me} receives {from}’s DATA message");
    match (before.pending.contains_key(&key), step.after.delivered.contains(&key)) {
        (false, true) => {
            delivery(&[key], format!("{receives}, relays {m}, and delivers it."), why_delivered(step, key))
        }
        (true, true) => delivery(&[key], format!("{receives} and delivers {m}."), why_delivered(step, key)),
        (false, false) => Some(about(
            key,
            RELAYING,
            format!("{receives} and relays {m} without delivering it."),
            why_waiting(step, key),
        )),
        (true, false) => {
            Some(about(key, WAITING, format!("{receives} and counts it as an acknowledgment."), why_waiting(step, key)))
        }
    }
}

fn ack_count(step: &Step<'_>, key: BroadcastId) -> usize {
    step.after.ack.get(&key).map_or(0, Set::len)
}

/// The processes that have neither acknowledged the message nor come under suspicion.
fn unacknowledged(step: &Step<'_>, key: BroadcastId) -> Vec<ProcessId> {
    let has_acked = |process: &ProcessId| step.after.ack.get(&key).is_some_and(|acks| acks.contains(process));
    ProcessId::all(step.process_count)
        .filter(|process| !has_acked(process) && !step.after.crashed.contains(process))
        .collect()
}

fn why_waiting(step: &Step<'_>, key: BroadcastId) -> String {
    let (me, m, total) = (step.me, broadcast_name(key), step.process_count);
    if step.after.detector.is_some() {
        let missing = names(unacknowledged(step, key));
        format!(
            "In all-ack mode, {me} waits until every process that it doesn’t suspect has relayed {m}. It is still waiting for {missing}."
        )
    } else {
        let holders = step.after.ack.get(&key).filter(|acks| !acks.is_empty());
        let holders = holders.map_or(String::new(), |acks| format!(" ({})", names(acks.iter().copied())));
        format!(
            "As far as {me} knows, {m} has reached only {} of the {total} processes{holders}. That isn’t a majority, so \
             {me} waits for more of them to relay it.",
            ack_count(step, key)
        )
    }
}

fn why_delivered(step: &Step<'_>, key: BroadcastId) -> String {
    let (me, m, total, count) = (step.me, broadcast_name(key), step.process_count, ack_count(step, key));
    match step.after.detector {
        Some(_) if count == 1 && unacknowledged(step, key).is_empty() => {
            format!("{me} suspects every other process, so it doesn’t wait for any acknowledgments.")
        }
        Some(_) if unacknowledged(step, key).is_empty() => {
            format!("Every process that {me} doesn’t suspect has now acknowledged {m}.")
        }
        None if count > usize::from(total / 2) => format!(
            "{me} knows that {count} of the {total} processes have {m}. That is a majority, so a copy survives as \
             long as only a minority crashes."
        ),
        _ => format!(
            "As far as {me} knows, {m} has reached only {count} of the {total} processes. It should wait for more acknowledgments, but that rule is disabled."
        ),
    }
}

/// Narrates a step in which the failure detector starts to suspect a process.
fn suspicion(step: &Step<'_>) -> Option<Narration> {
    let (me, before, after) = (step.me, step.before?, step.after);
    let suspected = newly_suspected(&before.crashed, &after.crashed)?;
    let delivered: Vec<BroadcastId> = before.undelivered().filter(|key| after.delivered.contains(key)).collect();
    if let Some(&key) = delivered.first() {
        let headline = format!("{me} suspects {suspected} and delivers {}.", message_names(&delivered));
        return delivery(&delivered, headline, why_delivered(step, key));
    }
    let reason = "In all-ack mode, a process doesn’t wait for acknowledgments from processes that it suspects. This is only safe if the failure detector is never wrong.";
    Some(
        Narration::new(format!("{me}’s failure detector times out and suspects {suspected}."), reason)
            .key("Suspicion")
            .caption(if suspected.contains(' ') { "suspects".to_owned() } else { format!("suspects {suspected}") }),
    )
}
