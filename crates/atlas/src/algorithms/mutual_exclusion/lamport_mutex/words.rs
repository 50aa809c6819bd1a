//! Steps of Lamport’s mutual exclusion in words, for somebody who watches a run.

use super::*;
use crate::algorithms::mutual_exclusion::words::tell_refusal;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, LamportMutex>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let before = step.before?;
    if let Some(reason) = step.ignore_reason() {
        return tell_refusal(me, reason);
    }
    let from = step.sender().unwrap_or(me);
    let (other_count, enters) = (usize::from(step.process_count) - 1, step.ran_line(label::ENTER));
    // Whose request is the first in the queue.
    let queue_head = after.queue.first().map_or(me, |request| request.process);
    Some(match step.cause {
        _ if step.ran_line(label::WANT) && enters => {
            format!("{me} wants to enter, and is first in its own queue: {me} enters at once.")
        }
        _ if enters && !after.awaiting.is_empty() => {
            format!("{me} is first in its own queue, and does not wait for replies: {me} enters.")
        }
        _ if enters && queue_head != me => {
            format!("{me} has heard from all others, and {queue_head}’s timestamp is not smaller: {me} enters.")
        }
        _ if enters && step.ran_line(label::REQUEST) => {
            format!("With this request {me} has heard from all, and {me} is first in its queue: {me} enters.")
        }
        _ if enters && step.ran_line(label::RELEASE) => {
            format!("{from} has left, and now {me} is first in its queue: {me} enters.")
        }
        _ if enters => format!("{me} has heard from all others, and is first in its queue: {me} enters."),
        StepCause::Message { message: Message::Request(theirs), .. } => {
            let clock = theirs.clock;
            let rank = after.queue.iter().take_while(|request| *request <= theirs).count();
            match step.sent().next() {
                None => {
                    format!("{me} puts {from}’s request, with timestamp {clock}, in its queue, and does not reply.")
                }
                Some(_) => format!(
                    "{me} puts {from}’s request, with timestamp {clock}, at place {rank} in its queue, and replies."
                ),
            }
        }
        _ if step.ran_line(label::RELEASE) => {
            format!("{from} has left: {me} takes {from}’s request out of its queue.")
        }
        _ if step.ran_line(label::WANT) => {
            format!("{me} wants to enter: its request, with timestamp {}, goes to all queues.", after.clock)
        }
        _ if step.ran_line(label::LEAVE) => {
            format!("{me} leaves, takes its request out of its queue, and tells all others.")
        }
        StepCause::Message { .. } => match (before.awaiting.contains(&from), after.awaiting.contains(&from)) {
            (true, true) => {
                format!("{from} sent this before it knew of {me}’s request: {me} still waits for {from}.")
            }
            (true, false) if after.awaiting.is_empty() => {
                format!("{me} has heard from all others, but {queue_head}’s request is before {me}’s: {me} waits.")
            }
            (true, false) => {
                let reply_count = other_count - after.awaiting.len();
                format!("{from} has replied: {me} has heard from {reply_count} of {other_count} others since it asked.")
            }
            _ => format!("{me} is not waiting for a reply from {from}: only {me}’s clock goes on."),
        },
        _ => return None,
    })
}
