//! Steps of Spanner’s commit wait in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Spanner>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match step.after {
        _ if step.ignore_reason() == Some(reason::TRANSACTION_OVER) => {
            Some(format!("{from}’s message comes too late: that is over."))
        }
        _ if step.ignore_reason().is_some() => None,
        Spanner::Client(after) => tell_client(step, from, after),
        Spanner::Shard(after) => tell_shard(step, from, after),
    }
}

fn tell_client(step: &StepView<'_, Spanner>, from: ProcessId, after: &Client) -> Option<String> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Request(Request::ReadBoth) => {
            format!("{me} wants to read x and y as of one time: {me} asks both shards.")
        }
        StepCause::Request(request) => {
            format!("{me} wants to {}: {me} asks {}.", request.description(), step.sent().next()?.0)
        }
        StepCause::Message { message: Message::Done { at, .. }, .. } => {
            format!("{from} has answered: {me}’s write is done, with timestamp {}.", Time(*at))
        }
        StepCause::Message { .. } => match (after.read_values.get(&X), after.read_values.get(&Y)) {
            (Some(x), Some(y)) => {
                format!("Both have answered: {me} reads x = {x} and y = {y}, as of {}.", Time(after.read_timestamp))
            }
            (Some(_), None) => format!("{from} has answered: {me} still waits for {Y}."),
            _ => format!("{from} has answered: {me} still waits for {X}."),
        },
        _ => return None,
    })
}

fn tell_shard(step: &StepView<'_, Spanner>, from: ProcessId, after: &Shard) -> Option<String> {
    let me = step.me;
    let variable = if me == X { "x" } else { "y" };
    let done_reply = step.sent().find_map(|(to, message)| match message {
        Message::Done { at, .. } => Some((to, Time(*at))),
        _ => None,
    });
    let readers: Set<ProcessId> =
        step.sent().filter(|(_, message)| matches!(message, Message::Value { .. })).map(|(to, _)| to).collect();
    let lock_timestamp = after.lock.as_ref().map(|write| write.timestamp);
    Some(match &step.cause {
        StepCause::Timer { .. } => {
            let (client, at) = done_reply?;
            format!("Timestamp {at} is surely past by now: {me} tells {client} that the write is done.")
        }
        StepCause::Message { message: Message::Commit { at, .. }, .. } => {
            let at = Time(*at);
            match readers.is_empty() {
                true => format!("{from} names the timestamp, {at}: {me} writes {variable} with the same one."),
                false => {
                    let readers = names(&readers);
                    format!("{from} names the timestamp, {at}: {me} writes {variable} and can now answer {readers}.")
                }
            }
        }
        StepCause::Message { message: Message::Read { at, .. }, .. } => match readers.contains(&from) {
            true if lock_timestamp.is_some_and(|lock_timestamp| lock_timestamp > 0 && lock_timestamp <= *at) => {
                format!("{me} answers {from} at once, although an earlier write may still come.")
            }
            true => {
                let at = Time(*at);
                format!("{me} will write nothing more with a timestamp up to {at}: {me} answers {from}.")
            }
            false if step.ran_line(label::PROMISE) => {
                format!("One write is still under way, and may get an earlier timestamp: {me} lets {from} wait.")
            }
            false => format!("{me} does not promise anything and cannot be sure: {me} lets {from} wait."),
        },
        StepCause::Message { message, .. } => {
            let is_ready = matches!(message, Message::Prepared { .. });
            match done_reply {
                Some((client, at)) => {
                    format!("{me} gives the write timestamp {at} and does not wait: {me} answers {client}.")
                }
                None if step.ran_line(label::CHOOSE) && is_ready => {
                    let at = Time(lock_timestamp?);
                    format!("{from} is ready too: {me} gives the write timestamp {at} and waits until {at} is past.")
                }
                None if step.ran_line(label::CHOOSE) => {
                    let at = Time(lock_timestamp?);
                    format!("{me} gives the write timestamp {at} and waits until {at} is surely past.")
                }
                None if step.ran_line(label::PREPARE) => {
                    format!("{me} locks {variable} and tells {from} the earliest timestamp that {variable} can take.")
                }
                None if step.ran_line(label::LOCK) => {
                    format!("The write needs {Y} too: {me} locks {variable} and asks {Y} to lock the other value.")
                }
                None => format!("Another write is under way at {me}: {from} must wait."),
            }
        }
        _ => return None,
    })
}
