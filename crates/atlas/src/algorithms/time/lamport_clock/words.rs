//! Narration of the steps of Lamport's clock.

use super::*;
use crate::algorithms::time::words::{LOCAL_EVENT, RECEIVE, no_link};

pub fn narrate(step: &StepView<'_, LamportClock>) -> Option<Narration> {
    let (me, clock) = (step.me, step.after.clock);
    Some(match step.cause {
        _ if step.ignore_reason().is_some() => no_link(me),
        StepCause::Start => Narration::new(
            "Every process starts with its logical clock at 0.",
            "The clock is a counter that advances at every event. It has nothing to do with real time.",
        ),
        StepCause::Recovery if clock > 0 => Narration::new(
            format!("{me} recovers and reads its saved clock value, {clock}, from disk."),
            format!("{me} saves its clock at every event, so it will never use a timestamp twice."),
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers with its clock at 0."),
            format!(
                "{me} has no saved clock to resume from, so it will reuse any timestamps that it issued before \
                     the crash."
            ),
        ),
        StepCause::Request(Request::Local) => Narration::new(
            format!("{me} has a local event and advances its clock from {} to {clock}.", step.before?.clock),
            format!(
                "{me}’s clock advances by {} per local event. The timestamp ({clock}, {me}) is the new value followed \
                 by the process ID, which breaks ties.",
                clock.saturating_sub(step.before?.clock)
            ),
        )
        .phase(LOCAL_EVENT),
        StepCause::Request(Request::Send(to)) => Narration::new(
            format!("{me} sends a message to {to} with timestamp {clock}."),
            format!("Sending is an event, so {me} first advances its clock. The message then carries the new value."),
        ),
        StepCause::Message { from, message } => receive(step, from, message.stamp).phase(RECEIVE),
        StepCause::Timer { .. } => return None,
    })
}

fn receive(step: &StepView<'_, LamportClock>, from: ProcessId, stamp: u64) -> Narration {
    let (me, clock) = (step.me, step.after.clock);
    let receives = format!("{me} receives {from}’s message");
    match step.after.overruled {
        Some(_) if clock == stamp => Narration::new(
            format!("{receives} and copies its timestamp, {stamp}."),
            format!("{me} doesn’t add 1, so the receive event has the same timestamp as the send event."),
        ),
        Some(own) => Narration::new(
            format!("{receives} and advances its clock to {stamp} + 1 = {clock}."),
            format!(
                "Without the message, {me}’s clock would only reach {own}. The clock condition requires the receive event \
                 to have a higher timestamp than the send event."
            ),
        )
        .key(format!("{me} jumps to {clock}")),
        None if clock <= stamp => Narration::new(
            format!("{receives} but ignores its timestamp, {stamp}."),
            format!(
                "{me} only advances its own clock to {clock}, so the receive event doesn’t seem to come after the \
                 send event."
            ),
        ),
        None => Narration::new(
            format!("{receives} and advances its clock to {clock} as usual."),
            format!(
                "The new value is already higher than the message’s timestamp, {stamp}, so the clock doesn’t need to jump ahead."
            ),
        ),
    }
}
