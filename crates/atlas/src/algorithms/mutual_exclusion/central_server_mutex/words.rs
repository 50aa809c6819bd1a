//! Steps of mutual exclusion by a server in words, for somebody who watches a run.

use super::*;
use crate::algorithms::mutual_exclusion::words::tell_refusal;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, CentralServerMutex>) -> Option<String> {
    let me = step.me;
    let from = step.sender().unwrap_or(me);
    match (step.after, step.before) {
        (CentralServerMutex::Server(after), Some(CentralServerMutex::Server(before))) => {
            tell_server(step, from, before, after)
        }
        (CentralServerMutex::Server(_), _) => matches!(step.cause, StepCause::Recovery)
            .then(|| format!("{me} is back, and has forgotten who is inside and who waits.")),
        _ => Some(match step.ignore_reason() {
            Some(reason::NOT_ASKED) => {
                format!("{from} lets {me} in, but {me} does not want to enter: nothing changes.")
            }
            Some(reason) => return tell_refusal(me, reason),
            None if step.ran_line(label::WANT) => format!("{me} wants to enter, and asks the server, {SERVER}."),
            None if step.ran_line(label::ENTER) => format!("{from} has let {me} in: {me} enters."),
            None if step.ran_line(label::LEAVE) => format!("{me} leaves, and tells the server, {SERVER}."),
            None => return None,
        }),
    }
}

fn tell_server(
    step: &StepView<'_, CentralServerMutex>,
    from: ProcessId,
    before: &Server,
    after: &Server,
) -> Option<String> {
    let me = step.me;
    Some(match (step.ignore_reason(), before.holder, after.holder) {
        (Some(reason::NEVER_ENTERS), ..) => format!("{me} is the server: {me} lets others in, and never enters."),
        (Some(reason::SECTION_TAKEN), Some(holder), _) => {
            format!("{me} has let {holder} in, and has no queue: {me} forgets {from}’s request.")
        }
        (Some(reason::NOT_HOLDER), ..) => {
            format!("{from} has left, but {me} has no note that {from} was inside: nothing changes.")
        }
        (Some(_), ..) => return None,
        (None, _, Some(next)) if step.ran_line(label::NEXT) => match before.queue.first() {
            _ if next == from => {
                format!("{from} has left, and has asked again: {me} lets {from} in once more.")
            }
            Some(first) if *first == next => {
                format!("{from} has left, so {me} lets {next} in, the first in the queue.")
            }
            _ => format!("{from} has left, so {me} lets {next} in, the last in the queue."),
        },
        (None, Some(holder), _) if step.ran_line(label::GRANT) => {
            format!("{me} has let {holder} in already, and lets {from} in too.")
        }
        _ if step.ran_line(label::GRANT) => format!("{me} knows of nobody inside: {me} lets {from} in."),
        (None, Some(holder), _) if step.ran_line(label::ENQUEUE) => {
            let rank = after.queue.len();
            format!("{holder} is inside, as far as {me} knows: {from} waits at place {rank} in the queue.")
        }
        _ if step.ran_line(label::RELEASE) => {
            format!("{from} has left, and the queue is empty: the next who asks can enter.")
        }
        _ => return None,
    })
}
