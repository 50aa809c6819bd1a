//! Steps of Lamport’s clock in words, for somebody who watches a run.

use super::*;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, LamportClock>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let clock = after.clock;
    Some(match step.cause {
        _ if step.ignore_reason().is_some() => format!("{me} has no link to that process: nothing is sent."),
        StepCause::Recovery if clock > 0 => {
            format!("{me} is back, and its clock goes on from {clock}: that was on its disk.")
        }
        StepCause::Recovery if after.sent > 0 => {
            format!("{me} is back, and its clock begins at 0 again: the old time is forgotten.")
        }
        StepCause::Recovery => format!("{me} is back, and its clock begins at 0."),
        StepCause::Request(Request::Local) => {
            format!("Something happens at {me}: its clock goes from {} to {clock}.", step.before?.clock)
        }
        StepCause::Request(Request::Send(to)) => {
            format!("{me} sends to {to}: {me}’s clock goes to {clock}, and the message takes this timestamp along.")
        }
        StepCause::Message { from, message: Message { stamp, .. } } => match after.overruled {
            Some(own_clock) => {
                format!(
                    "{me} would have written {own_clock}, but {from}’s message says {stamp}: {me}’s clock goes to {clock}."
                )
            }
            None if clock <= *stamp => {
                format!("{from}’s message says {stamp}, but {me} looks only at its own count, and writes {clock}.")
            }
            None => {
                format!(
                    "{from}’s message says {stamp}, and {me} has counted further: {me}’s clock goes to {clock} as usual."
                )
            }
        },
        StepCause::Start | StepCause::Timer { .. } => return None,
    })
}
