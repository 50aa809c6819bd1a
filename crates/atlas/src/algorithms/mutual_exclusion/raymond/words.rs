//! Narrates the steps of Raymond’s tree algorithm.
//!
//! Messages don't say whose request they serve, so these steps have no scope.

use super::*;
use crate::algorithms::mutual_exclusion::words::{
    AWAITING_TOKEN, KEEPING_TOKEN, PASSING_TOKEN, REQUESTING, entry, refusal, restart,
};

type Step<'a> = StepView<'a, Raymond>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    if let Some(reason) = step.ignore_reason() {
        return refusal(me, reason);
    }
    if let Some((next, _)) = step.sent().find(|(_, message)| **message == Message::Token) {
        return Some(handover(step, next));
    }
    let enters = step.ran_line(label::ENTER);
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("The nodes form a spanning tree, and the root, {ROOT}, starts with the TOKEN."),
            "Each node’s holder variable points to the neighbor in the direction of the token. Only the node with the \
             token may enter the critical section.",
        ),
        StepCause::Recovery => restart(me, "the token or its request queue"),
        StepCause::Message { from, message: Message::Token } if enters => entry(
            me,
            format!("{me} receives the TOKEN from {from} and enters the critical section."),
            format!("{me}’s own request was at the head of its request queue, so it uses the token itself."),
        )
        .scope(""),
        StepCause::Message { from, message: Message::Token } if step.before?.has_token() => {
            Narration::routine(format!("{me} receives a second TOKEN from {from}, which changes nothing."))
        }
        StepCause::Message { from, message: Message::Token } => Narration::new(
            format!("{me} receives the TOKEN from {from} and keeps it."),
            format!("{me}’s request queue is empty, so it keeps the token until a REQUEST arrives."),
        ),
        _ if enters => entry(
            me,
            format!("{me} enters the critical section without sending a REQUEST."),
            format!("{me}’s holder variable points to {me} itself, so it concludes that it already has the token."),
        )
        .scope(""),
        _ if step.ran_line(label::LEAVE) => Narration::new(
            format!("{me} leaves the critical section and keeps the TOKEN."),
            format!("{me}’s request queue is empty, so it keeps the token until a REQUEST arrives."),
        )
        .phase(KEEPING_TOKEN)
        .caption("leaves"),
        StepCause::Request(_) => request(step, step.before?).caption("wants the lock"),
        _ => request(step, step.before?),
    })
}

/// A node queues a neighbor's request or its own, and can't serve it yet.
fn request(step: &Step<'_>, before: &Raymond) -> Narration {
    let (me, holder) = (step.me, step.after.holder);
    let queues = match step.sender() {
        Some(from) => format!("{me} queues {from}’s REQUEST"),
        None => format!("{me} queues its own request"),
    };
    if step.ran_line(label::ASK) {
        return if before.asked {
            let reason =
                "Each node should send just one REQUEST on behalf of its whole queue, but that rule is disabled.";
            Narration::new(format!("{queues} and sends another REQUEST to {holder}."), reason)
                .key("Second REQUEST")
                .caption("asks again")
        } else {
            let reason = format!(
                "{me} doesn’t know which node has the token. It only knows that its holder variable points to \
                 {holder}, the next hop toward the token."
            );
            Narration::new(format!("{queues} and sends a REQUEST to {holder}."), reason)
        }
        .phase(REQUESTING);
    }
    let reason = if step.after.has_token() {
        format!("{me} is in the critical section, so it keeps the token until it leaves.")
    } else if step.sender() == Some(holder) {
        format!(
            "{me} is still waiting for the token from {holder}, so it doesn’t send another REQUEST. It will send the \
             token back to {holder} later."
        )
    } else {
        format!(
            "{me} has already requested the token from {holder}, and that single REQUEST covers every node in its \
             queue."
        )
    };
    let action = if step.sender().is_some() { "forward it" } else { "send a REQUEST" };
    Narration::new(format!("{queues} but doesn’t {action}."), reason)
        .phase(AWAITING_TOKEN)
        .key(format!("{} queued", step.sender().unwrap_or(me)))
}

fn handover(step: &Step<'_>, next: ProcessId) -> Narration {
    let me = step.me;
    let action = match step.cause {
        StepCause::Message { message: Message::Request, .. } => {
            format!("{me} receives {next}’s REQUEST and replies with the TOKEN")
        }
        StepCause::Message { .. } => format!("{me} forwards the TOKEN to {next}"),
        _ => format!("{me} leaves the critical section and sends {next} the TOKEN"),
    };
    let narration = match step.after.queue.first() {
        _ if step.after.has_token() => Narration::new(
            format!("{action}."),
            format!(
                "{me} should set its holder variable to {next}, but that rule is disabled, so it still \
                 believes that it has the token."
            ),
        ),
        Some(waiting) if *waiting == next && step.ran_line(label::ASK) => Narration::new(
            format!("{action}, followed by a REQUEST."),
            format!("{next} was in {me}’s request queue more than once, so {me} needlessly asks for the token back."),
        ),
        Some(waiting) if step.ran_line(label::ASK) => Narration::new(
            format!("{action}, followed by a REQUEST."),
            format!(
                "{next} was first in {me}’s request queue, but {waiting} is still waiting, so {me} needs the \
                 token back."
            ),
        ),
        Some(waiting) => Narration::new(
            format!("{action} but doesn’t ask for it back."),
            format!(
                "{waiting} is still in {me}’s queue, but the follow-up REQUEST is disabled, so {next} \
                 won’t know to return the token."
            ),
        ),
        None => Narration::new(
            format!("{action}."),
            format!(
                "{next} was first in {me}’s request queue. {me} sets its holder variable to {next} so that the \
                 variable points toward the token."
            ),
        ),
    };
    let narration = narration.phase(PASSING_TOKEN).key(format!("Token to {next}"));
    if step.ran_line(label::LEAVE) { narration.caption("leaves") } else { narration }
}
