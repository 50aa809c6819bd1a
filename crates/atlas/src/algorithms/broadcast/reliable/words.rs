//! Narrates the steps of best-effort, eager, and lazy reliable broadcast.

use super::*;
use crate::algorithms::broadcast::words::{
    BROADCASTING, RELAYING, about, delivery, detector_step, newly_suspected, origination, restart,
};

pub fn narrate<P: Payload>(step: &StepView<'_, Reliable<P>>) -> Option<Narration> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Start => Narration::new(
            "No process has delivered any messages yet.",
            "Reliable broadcast guarantees agreement: if one correct process delivers a message, every correct process \
             does. Correct processes are those that never crash.",
        ),
        StepCause::Recovery => restart(me),
        StepCause::Request(_) => {
            let key = (me, step.after.n);
            let headline =
                format!("{me} delivers its own message, {}, and broadcasts it in a DATA message.", broadcast_name(key));
            let reason = "The sender transmits a separate message to each process, so if it crashes partway through, some processes won’t receive the broadcast.";
            origination(key, BROADCASTING, headline, reason)
        }
        StepCause::Message { from, message: Message::Data(data) } => {
            arrival(step, &format!("{from}’s DATA message"), data.key)?
        }
        StepCause::Message { from, message: Message::Relay(data) } => {
            arrival(step, &format!("{from}’s RELAY message"), data.key)?
        }
        StepCause::Message { message: Message::Detector(message), .. } => detector_step(step, Some(message)),
        StepCause::Timer { .. } => suspicion(step).unwrap_or_else(|| detector_step(step, None)),
    })
}

fn arrival<P: Payload>(step: &StepView<'_, Reliable<P>>, message: &str, key: BroadcastId) -> Option<Narration> {
    let (me, origin, m) = (step.me, key.0, broadcast_name(key));
    if step.ignore_reason().is_some() {
        let mut narration = Narration::routine(format!("{me} ignores {message} because it has already delivered {m}."));
        narration.reason = match step.sender() {
            Some(from) if from != origin && step.after.detector.is_some() => format!(
                "{from} relayed {m} because it suspected that {origin} had crashed. {me} doesn’t need this copy and \
                 must not deliver {m} twice."
            ),
            Some(from) if from != origin => format!(
                "{from} can’t tell which processes are missing {m}, so it relays the message to all of them. {me} \
                 doesn’t need this copy and must not deliver {m} twice."
            ),
            _ => format!("Another copy of {m} arrived first, and a process must not deliver the same message twice."),
        };
        return Some(narration);
    }
    let relays = step.sent().next().is_some();
    let relaying = if relays { " and relays it" } else { "" };
    if step.before?.delivered.contains(&key) {
        let reason = format!(
            "{me} already has {m} and should ignore this copy. Duplicate detection is disabled, so every copy is \
             treated as a new message."
        );
        let headline = format!("After receiving {message}, {me} delivers {m} again{relaying}.");
        return Some(delivery(&[key], headline, reason)?.caption(format!("{m} again")));
    }
    let reason = match (step.ran_line(label::EAGER), step.ran_line(label::ORPHAN)) {
        (true, _) | (_, true) if !relays => {
            format!("{me} should now relay the message to the other processes, but that rule is disabled.")
        }
        (true, _) => format!(
            "In eager reliable broadcast, every process relays a message the first time it receives it, in case the sender, {origin}, has crashed."
        ),
        (_, true) => {
            format!(
                "{me} suspects that {origin} has crashed, so even in lazy broadcast, it relays the message immediately."
            )
        }
        _ if step.ran_line(label::KEEP) => format!(
            "In lazy reliable broadcast, {me} saves the message and relays it only if it later suspects that {origin} has crashed."
        ),
        _ => "Best-effort broadcast doesn’t relay messages, so it depends on the sender to reach every process."
            .to_owned(),
    };
    let narration = delivery(&[key], format!("After receiving {message}, {me} delivers {m}{relaying}."), reason)?;
    Some(match step.sender() == Some(origin) {
        true if relays => narration.phase(RELAYING),
        true => narration,
        false => narration.phase(RELAYING).key("Relay arrives"),
    })
}

/// Narrates a step in which the failure detector starts to suspect a process.
fn suspicion<P: Payload>(step: &StepView<'_, Reliable<P>>) -> Option<Narration> {
    let (me, before, after) = (step.me, step.before?, step.after);
    let suspected = newly_suspected(&before.crashed, &after.crashed)?;
    let saved = after.from.keys().find(|key| after.crashed.contains(&key.0) && !before.crashed.contains(&key.0));
    let opening = format!("{me} starts to suspect {suspected}");
    Some(match saved {
        Some(&key) if step.sent().next().is_some() => about(
            key,
            RELAYING,
            format!("{opening} and relays the messages that it saved."),
            "The sender may have crashed partway through a broadcast, so the saved messages are now relayed to every other process.",
        )
        .key("Relay starts"),
        Some(&key) => about(
            key,
            RELAYING,
            format!("{opening} but doesn’t relay {}.", broadcast_name(key)),
            "It should relay the messages that it has saved from a suspected sender, but that rule is disabled.",
        )
        .key("Nothing relayed"),
        None => Narration::new(
            format!("{opening} but has nothing to relay."),
            format!("{me}’s failure detector has timed out, but {me} hasn’t received any broadcast from a process that it suspects."),
        )
        .key("Suspicion"),
    }
    .caption(if suspected.contains(' ') { "suspects".to_owned() } else { format!("suspects {suspected}") }))
}
