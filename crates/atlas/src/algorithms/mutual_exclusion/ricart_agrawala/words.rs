//! Steps of Ricart and Agrawala’s mutual exclusion in words, for somebody who watches a run.

use super::*;
use crate::algorithms::mutual_exclusion::words::tell_refusal;
use crate::algorithms::words::{names, names_or};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, RicartAgrawala>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let before = step.before?;
    let from = step.sender().unwrap_or(me);
    match step.ignore_reason() {
        Some(reason::PERMISSION_NOT_AWAITED) => {
            return Some(format!("{me} is not waiting for a reply from {from}: nothing changes."));
        }
        Some(reason) => return tell_refusal(me, reason),
        None => {}
    }
    let other_count = step.process_count - 1;
    Some(match step.cause {
        StepCause::Message { message: Message::Request(theirs), .. } => tell_request(step, before, *theirs),
        _ if step.ran_line(label::ENTER) => {
            format!("{from} agrees, and {me} has the replies of all others: {me} enters.")
        }
        _ if step.ran_line(label::WANT) => {
            let asked = names_or(&after.awaiting, "all others");
            format!("{me} wants to enter: {me} asks {asked}, with timestamp {}.", after.clock)
        }
        _ if step.ran_line(label::REPLY) => {
            let reply_count = usize::from(other_count) - after.awaiting.len();
            format!("{from} agrees: {me} now has {reply_count} of {other_count} replies.")
        }
        _ if step.ran_line(label::LEAVE) && before.deferred.is_empty() => {
            format!("{me} leaves. As far as {me} knows, nobody is waiting for its reply.")
        }
        _ if step.ran_line(label::LEAVE) => format!("{me} leaves, so {me} now agrees to {}.", names(&before.deferred)),
        _ => return None,
    })
}

/// Why a process agrees to a request, or lets it wait.
fn tell_request(step: &StepView<'_, RicartAgrawala>, before: &RicartAgrawala, theirs: LamportTimestamp) -> String {
    let (me, from, grants) = (step.me, theirs.process, step.ran_line(label::GRANT));
    let LamportTimestamp { clock: their_clock, .. } = theirs;
    match (before.state, before.stamp) {
        (State::Held, _) if grants => format!("{me} is inside, and agrees to {from} anyway."),
        (State::Held, _) => format!("{me} is inside: {from} must wait for {me}’s reply until {me} leaves."),
        (State::Wanted, Some(mine)) => match (mine.clock == their_clock, grants) {
            (true, true) if me < from => {
                format!("Both timestamps are {their_clock}, and {me} compares nothing else: {me} agrees to {from}.")
            }
            (true, true) => format!(
                "Both timestamps are {their_clock}, and {from} comes before {me} in the alphabet: {me} agrees to {from}."
            ),
            (true, false) => {
                format!(
                    "Both timestamps are {their_clock}, and {me} comes before {from} in the alphabet: {from} must wait."
                )
            }
            (false, true) => {
                format!("{from}’s timestamp {their_clock} is before {me}’s {}: {me} agrees to {from}.", mine.clock)
            }
            (false, false) => {
                let mine = mine.clock;
                format!(
                    "{me}’s timestamp {mine} is before {from}’s {their_clock}: {from} must wait until {me} has been inside."
                )
            }
        },
        _ => format!("{me} does not want to enter, and agrees to {from}’s request."),
    }
}
