//! Steps of Chandy, Misra and Haas’s detection of deadlocks in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{names, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, ChandyMisraHaas>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let awaited = names(&after.waits_for);
    Some(match &step.cause {
        StepCause::Request(Request::Need(holder)) if step.ran_line(label::WAIT) => {
            format!("{me} needs something that {holder} has: {me} asks {holder}, and waits.")
        }
        StepCause::Request(Request::Probe) if step.ran_line(label::PROBE) => {
            format!("{me} wants to know whether it is in a circle: {me} sends {awaited} a probe.")
        }
        StepCause::Timer { .. } if step.ran_line(label::PROBE) => {
            let waited = timer_duration(step);
            format!("{me} has waited for {waited}: {me} sends {awaited} a probe, to see whether it comes back.")
        }
        StepCause::Timer { timer: Timer::GrantDue, .. } => {
            let owes = &step.before?.owes;
            let waiters = names(owes);
            match owes.len() {
                _ if step.ignore_reason().is_some() => format!("{me} waits itself, and can give nothing away."),
                1 => format!("{me} has done its work: {me} gives {waiters} what {waiters} has waited for."),
                _ => format!("{me} has done its work: {me} gives {waiters} what they have waited for."),
            }
        }
        StepCause::Message { from, message: Message::Request } => match after.waits_for.is_empty() {
            true => {
                format!("{from} asks {me} for what {me} still needs: {from} must wait until {me} has done its work.")
            }
            false => format!("{from} asks {me}, but {me} itself waits for {awaited}: {from} gets nothing for now."),
        },
        StepCause::Message { from, message: Message::Grant } => match after.waits_for.is_empty() {
            true => format!("{from} gives {me} what {me} has waited for: {me} can go on."),
            false => format!("{from} gives {me} what it has, but {me} still waits for {awaited}."),
        },
        StepCause::Message { from, message: Message::Probe { initiator: i, number } } => {
            let seen = step.before?.seen.get(i).copied();
            match step.ignore_reason() {
                Some(reason::NOT_BLOCKED) => {
                    format!("{me} waits for nobody: {i}’s probe ends here, and no circle is found on this way.")
                }
                Some(reason::SENDER_NOT_WAITING) => {
                    format!("{from} no longer waits for {me}: {i}’s probe comes too late, and {me} drops it.")
                }
                Some(_) if seen.is_some_and(|seen| seen < *number) => {
                    format!("{me} has passed on a probe of {i} before, and takes no second one: {me} drops it.")
                }
                Some(_) => format!("{me} has passed this probe of {i} on already: {me} drops it."),
                None if step.ran_line(label::DEADLOCK) => {
                    format!("{me}’s probe has come back, so the circle is closed: {me} knows that it is in a deadlock.")
                }
                None if seen == Some(*number) => {
                    format!("{i}’s probe reaches {me} again, and nobody stops it here: {me} passes it on to {awaited}.")
                }
                None => format!("{me} waits too, for {awaited}: {me} passes {i}’s probe on to {awaited}."),
            }
        }
        _ => return None,
    })
}
