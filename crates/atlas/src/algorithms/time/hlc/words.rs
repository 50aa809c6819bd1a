//! Narration of the steps of the hybrid logical clock.

use super::*;
use crate::algorithms::time::words::{LOCAL_EVENT, RECEIVE, no_link};

pub fn narrate(step: &StepView<'_, HybridClock>) -> Option<Narration> {
    let (me, stamp) = (step.me, step.after.stamp);
    Some(match step.cause {
        StepCause::Start => Narration::new(
            "Every process starts with the timestamp (0 ms, 0).",
            "The first part of a timestamp is the highest physical time that the process has seen. The second part is a logical counter that orders events with the same time part.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers and reads the timestamp {stamp} from disk."),
            format!(
                "{me} saves its timestamp at every event, so the timestamp survives a crash no matter what happens \
                 to the physical clock."
            ),
        ),
        StepCause::Message { from, message } if step.ran_line(label::REJECT) => Narration::new(
            format!(
                "{me} rejects {from}’s message because its timestamp, {}, is too far in the future.",
                message.stamp.l
            ),
            format!(
                "The timestamp is ahead of {me}’s physical clock by more than the maximum clock skew ε, so one of \
                 the two clocks must be faulty."
            ),
        )
        .phase(RECEIVE)
        .key("Message rejected")
        .caption("rejected"),
        _ if step.ignore_reason().is_some() => no_link(me),
        StepCause::Message { from, message } => receive(step, from, message.stamp)?.phase(RECEIVE),
        StepCause::Request(Request::Local) => {
            Narration::new(format!("{me} has a local event with timestamp {stamp}."), advance_reason(step)?)
                .phase(LOCAL_EVENT)
        }
        StepCause::Request(Request::Send(to)) => {
            Narration::new(format!("{me} sends a message to {to} with timestamp {stamp}."), advance_reason(step)?)
        }
        StepCause::Timer { .. } => return None,
    })
}

/// Explains the timestamp of a local event or a send event.
fn advance_reason(step: &StepView<'_, HybridClock>) -> Option<String> {
    let (me, old, new, pt) = (step.me, step.before?.stamp, step.after.stamp, step.after.pt?);
    Some(if new <= old {
        format!("{me} uses only its physical clock, {pt}, so this timestamp is no higher than its last one.")
    } else if new.l > old.l && new.c > 0 {
        format!(
            "The time part advances to {pt} to match {me}’s physical clock, but {me} increments the counter instead of resetting it."
        )
    } else if new.l > old.l {
        format!(
            "{me}’s physical clock reads {pt}, which is later than any time seen so far. That reading becomes \
             the time part, and the counter resets to 0."
        )
    } else {
        format!(
            "{me}’s physical clock reads {pt}, which isn’t past the highest time seen so far, {}. {me} keeps \
             that time and increments the counter from {} to {}.",
            new.l, old.c, new.c
        )
    })
}

fn receive(step: &StepView<'_, HybridClock>, from: ProcessId, theirs: Stamp) -> Option<Narration> {
    let (me, old, new, pt) = (step.me, step.before?.stamp, step.after.stamp, step.after.pt?);
    let headline = format!("{me} receives {from}’s message and sets its timestamp to {new}.");
    let told = |reason: String| Narration::new(headline, reason);
    Some(if new <= theirs.max(old) {
        told(format!("{me} uses only its physical clock, so it ignores the message’s timestamp, {theirs}."))
    } else if new.l == theirs.l && new.l > old.l {
        told(format!(
            "The message’s time part is higher than {me}’s, and the physical clock ({pt}) hasn’t passed it, so {me} \
             adopts that time and sets its counter to the message’s counter plus 1."
        ))
        .key(format!("{me} adopts the time"))
    } else if new.l == theirs.l {
        told(format!(
            "{me}’s timestamp has the same time part as the message’s, and the physical clock ({pt}) hasn’t passed that time, so {me} takes the higher of the two counters and adds 1."
        ))
    } else if new.l == old.l {
        told(format!(
            "{me} has already seen a time later than the one in the message ({}), so it keeps the later time and increments \
             the counter.",
            theirs.l
        ))
    } else if new.c > 0 {
        told(format!(
            "The time part advances to {pt} to match {me}’s physical clock, but {me} increments the counter instead of resetting it."
        ))
    } else {
        told(format!(
            "{me}’s physical clock, {pt}, is ahead of both its previous timestamp and the time in the message ({}). The new timestamp therefore uses the physical time, and the counter resets to 0.",
            theirs.l
        ))
        .key("Clock catches up")
    })
}
