//! Steps of Raymond’s mutual exclusion in words, for somebody who watches a run.

use super::*;
use crate::algorithms::mutual_exclusion::words::tell_refusal;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Raymond>) -> Option<String> {
    let (me, before, after) = (step.me, step.before?, step.after);
    if let Some(reason) = step.ignore_reason() {
        return tell_refusal(me, reason);
    }
    let (from, holder) = (step.sender().unwrap_or(me), after.holder);
    if let Some((next, _)) = step.sent().find(|(_, message)| **message == Message::Token) {
        return Some(tell_token_passed(step, next));
    }
    if step.ran_line(label::LEAVE) {
        return Some(format!("{me} leaves. No neighbour is in its queue, so the token stays with {me}."));
    }
    let cause = if from == me { format!("{me} wants to enter") } else { format!("{from} asks for the token") };
    Some(match (step.ran_line(label::TOKEN), step.ran_line(label::ENTER)) {
        (true, true) => format!("The token comes from {from}, and {me} itself is first in its queue: {me} enters."),
        (true, false) if before.has_token() => {
            format!("A second token comes from {from}: {me} has one, so nothing changes.")
        }
        (true, false) => format!("The token comes from {from}, but nobody here waits for it: {me} keeps it."),
        (false, true) => format!("{me} points to itself, which means that it has the token: {me} enters at once."),
        _ if after.has_token() => format!("{cause}, but {me} is inside: {me} queues {from}."),
        _ if step.ran_line(label::ASK) && before.asked => {
            format!("{cause}. {me} has asked {holder} already, and asks once more.")
        }
        _ if step.ran_line(label::ASK) && from == me => {
            format!("{cause}, and its arrow to the token points to {holder}: {me} asks {holder}.")
        }
        _ if step.ran_line(label::ASK) => {
            format!("{cause}, which lies towards {holder}: {me} queues {from}, and asks {holder}.")
        }
        _ if from == holder => {
            format!("{from} asks for the token that {me} itself expects from {from}: {me} only queues {from}.")
        }
        _ => format!("{cause}. {me} is waiting for {holder} already, so {from} only joins the queue."),
    })
}

/// Sentence for a step in which the token is sent to `next`.
fn tell_token_passed(step: &StepView<'_, Raymond>, next: ProcessId) -> String {
    let me = step.me;
    let cause = match &step.cause {
        StepCause::Message { message: Message::Request, .. } => format!("{me} is not inside"),
        StepCause::Message { .. } => format!("{next} is first in the queue"),
        _ => format!("{me} leaves, and {next} is next"),
    };
    let final_clause = match step.after.queue.first() {
        _ if step.after.has_token() => "but still points to itself".to_owned(),
        Some(waiting) if step.ran_line(label::ASK) => format!("and asks for it back for {waiting}"),
        Some(waiting) => format!("but does not say that {waiting} waits"),
        None => format!("and now points to {next}"),
    };
    format!("{cause}: {me} sends {next} the token, {final_clause}.")
}
