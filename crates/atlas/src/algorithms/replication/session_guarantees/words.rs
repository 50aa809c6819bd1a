//! Steps of session guarantees in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, SessionGuarantees>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match (step.after, step.before?) {
        (SessionGuarantees::Server(after), SessionGuarantees::Server(before)) => tell_server(step, from, before, after),
        (SessionGuarantees::Client(after), SessionGuarantees::Client(before)) => tell_client(step, from, before, after),
        _ => None,
    }
}

fn tell_server(
    step: &StepView<'_, SessionGuarantees>,
    from: ProcessId,
    before: &Server,
    after: &Server,
) -> Option<String> {
    let me = step.me;
    let served: Vec<ProcessId> = step.sent().map(|(to, _)| to).collect();
    Some(match &step.cause {
        StepCause::Timer { .. } => format!("It is time to compare: {me} tells the other servers which writes it has."),
        StepCause::Message { message: Message::Sync { has }, .. } if covers(&before.has, has) => {
            format!("{me} has all that {from} has already.")
        }
        StepCause::Message { message: Message::Sync { .. }, .. } if !served.is_empty() => {
            format!("{me} gets what it lacked from {from}, and can now answer {}.", names(&served))
        }
        StepCause::Message { message: Message::Sync { .. }, .. } => format!("{me} gets what it lacked from {from}."),
        StepCause::Message { message: Message::Read { .. }, .. } if step.ran_line(label::WAIT) => {
            format!("{from} knows of writes that {me} does not have yet: {from} must wait for its answer.")
        }
        StepCause::Message { message: Message::Write { .. }, .. } if step.ran_line(label::WAIT) => {
            format!("{from} knows of writes that {me} does not have yet: {from}’s write must wait for them.")
        }
        StepCause::Message { message: Message::Read { .. }, .. } => {
            let count = after.has.total();
            let writes = if count == 1 { "1 write".to_owned() } else { format!("{count} writes") };
            format!("{me} has all that {from} asks for, and sends what it has: {writes}.")
        }
        StepCause::Message { message: Message::Write { .. }, .. } => {
            format!("{me} takes {from}’s write at once. The other servers will hear of it later.")
        }
        StepCause::Request(_) => format!("{me} is a server: only clients read and write."),
        _ => return None,
    })
}

fn tell_client(
    step: &StepView<'_, SessionGuarantees>,
    from: ProcessId,
    before: &Client,
    after: &Client,
) -> Option<String> {
    let (me, server) = (step.me, after.server);
    let tell_read = |has: &Writes| match covers(has, &before.known_writes()) {
        true => format!("{me} has read at {from}, and finds all that it knew of."),
        false => format!("{me} does not find all that it knew of at {from}."),
    };
    Some(match &step.cause {
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            format!("{me} waits for an answer, and does one thing at a time.")
        }
        StepCause::Request(Request::Read) => {
            format!("{me} wants to read at {server}, and says which writes it knows of.")
        }
        StepCause::Request(Request::Write) => {
            format!("{me} wants to write at {server}, and says which writes it knows of.")
        }
        StepCause::Request(Request::Move) => {
            format!("{me} goes from {} to {server}, and takes along what it knows.", before.server)
        }
        StepCause::Message { message: Message::Value { has }, .. } => tell_read(has),
        StepCause::Message { message: Message::Done { .. }, .. } => {
            format!("{from} has {me}’s write, and {me} remembers that.")
        }
        _ => return None,
    })
}
