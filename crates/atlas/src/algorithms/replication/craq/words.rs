//! Steps of CRAQ in words, for somebody who watches a run.

use super::*;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Craq>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match (step.after, step.before?) {
        (Craq::Server(after), Craq::Server(before)) => tell_server(step, from, before, after),
        (Craq::Client(_), Craq::Client(before)) => tell_client(step, from, before),
        _ => None,
    }
}

fn tell_server(step: &StepView<'_, Craq>, from: ProcessId, before: &Server, after: &Server) -> Option<String> {
    let me = step.me;
    let StepCause::Message { message, .. } = &step.cause else {
        return step.ignore_reason().map(|_| format!("{me} is a server: only clients read and write."));
    };
    let reply = step.sent().find_map(|(to, message)| match message {
        Message::Reply(answer) => Some((to, answer.value)),
        _ => None,
    });
    let was_dirty = before.newest() != before.clean;
    Some(match (message, reply) {
        _ if step.ignore_reason().is_some() => {
            format!("{from} names a version that {me} has thrown away: {me} has no answer for its client.")
        }
        (Message::Update { .. }, Some((client, value))) => {
            format!("{me} is the tail, so now all servers have {value}: it is clean, and {me} answers {client}.")
        }
        (Message::Update { .. }, None) => format!("{me} passes the write on. Until the tail has it, it is dirty here."),
        (Message::Request(_), None) if step.ran_line(label::HEAD) => {
            format!("{from}’s write enters at the head: {me} passes it on. It is dirty for now.")
        }
        (Message::Request(_), None) => {
            format!("{me}’s newest value is dirty: {me} asks the tail which one counts, before it answers {from}.")
        }
        (Message::Request(_), Some((_, value))) if was_dirty => {
            format!("{me}’s newest value is dirty, but {me} asks nobody and answers {from}: {value}.")
        }
        (Message::Request(_), Some((_, value))) => {
            format!("{me}’s value is clean: {me} answers {from} at once: {value}.")
        }
        (Message::Which(_), _) => format!("{me} is the tail: what {me} has counts, and {me} tells {from} its number."),
        (Message::Version { .. }, Some((client, value))) => {
            format!("Now {me} knows which value counts, and answers {client}: {value}.")
        }
        (Message::Ack { .. }, _) if after.newest() == after.clean => {
            format!("The tail has the write: it is clean at {me} too, and anybody may read it here.")
        }
        (Message::Ack { .. }, _) => format!("The tail has this write, but {me} has a newer one, which is still dirty."),
        _ => return None,
    })
}

fn tell_client(step: &StepView<'_, Craq>, from: ProcessId, before: &Client) -> Option<String> {
    let me = step.me;
    let to = step.sent().next().map(|(to, _)| to);
    Some(match &step.cause {
        _ if step.ignore_reason() == Some(BUSY) => format!("{me} waits for an answer, and does one thing at a time."),
        StepCause::Request(Request::Write(value)) => {
            format!("{me} wants to write {value}: {me} asks {}, the head of the chain.", to?)
        }
        StepCause::Request(Request::Read) => format!("{me} wants to read: {me} asks {}, the nearest server.", to?),
        StepCause::Message { message: Message::Reply(answer), .. } => match before.open? {
            Request::Write(value) => format!("{from} has answered: {me} knows that {value} is written."),
            Request::Read => format!("{from} has answered: {me} reads {}.", answer.value),
        },
        _ => return None,
    })
}
