//! Steps of Dynamo’s object in words, for somebody who watches a run.

use super::versions::TOMBSTONE;
use super::*;
use crate::algorithms::words::{join_with_and, names, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Dynamo>) -> Option<String> {
    let me = step.me;
    let from = step.sender().unwrap_or(me);
    if let Some(sentence) = tell_delete(step) {
        return Some(sentence);
    }
    if let Some(reason) = step.ignore_reason() {
        step.sender()?;
        return match reason {
            reason::OPERATION_OVER => Some(format!("{from}’s answer comes late: nobody waits for it any more.")),
            reason::CLIENT_NOT_WAITING => Some(format!("{from}’s answer comes late: {me} no longer waits for it.")),
            _ => None,
        };
    }
    Some(match &step.cause {
        StepCause::Recovery => format!("{me} is back with the versions that were on its disk."),
        StepCause::Timer { timer, .. } => tell_timer(step, *timer)?,
        _ if step.ran_line(label::PUT) => tell_put(step)?,
        _ if step.ran_line(label::GET) && step.ran_line(label::REPLY) => {
            format!("One copy is enough here: {me} reads {} from its own.", result_text(step)?)
        }
        _ if step.ran_line(label::GET) && from == me => {
            format!("{me} wants to read: {me} asks the other copies for their versions.")
        }
        _ if step.ran_line(label::GET) => {
            format!("{from} wants to read: {me} asks the other copies for their versions.")
        }
        StepCause::Request(request) => {
            let to = step.sent().next()?.0;
            match request {
                Request::Delete => format!("{me} wants to delete what it has read, but has no copy: {me} asks {to}."),
                Request::Read => format!("{me} wants to read, but has no copy: {me} asks {to}."),
                Request::Write(value) => format!("{me} wants to write {value}, but has no copy: {me} asks {to}."),
            }
        }
        StepCause::Message { message, .. } => tell_message(step, from, message)?,
        StepCause::Start => return None,
    })
}

/// A version’s value inside a sentence.
pub(super) fn value_text(value: u32) -> String {
    if value == TOMBSTONE { "a tombstone".to_owned() } else { value.to_string() }
}

/// Sentence for a step in which a tombstone is made, stored, read or dropped; none for other steps.
fn tell_delete(step: &StepView<'_, Dynamo>) -> Option<String> {
    let (me, store_before, store_after) = (step.me, &step.before?.stable.store, &step.after.stable.store);
    let (old_values, remaining) = (store_before.values(), store_after.without_tombstones());
    let stores = step.ran_line(label::PUT) || step.ran_line(label::STORE);
    Some(match &step.cause {
        StepCause::Timer { timer: Timer::GraceOver, .. } if step.ran_line(label::COLLECT) => {
            format!("The grace period is over: {me} drops the tombstone, and knows of no delete any more.")
        }
        StepCause::Timer { timer: Timer::GraceOver, .. } => {
            format!("The grace period is over, but a write has replaced {me}’s tombstone already.")
        }
        _ if stores && (step.ran_line(label::TOMBSTONE) || step.ran_line(label::COLLECT)) => match remaining.is_empty()
        {
            false => {
                format!("A delete removes only what its client had read: {me} still keeps {}.", remaining.values())
            }
            true if store_before.without_tombstones().is_empty() => {
                format!("{me} takes the delete, but has no value to remove.")
            }
            true if step.ran_line(label::COLLECT) => {
                format!("{me} deletes {old_values}, and keeps nothing that tells of the delete.")
            }
            true if step.ran_line(label::PUT)
                && !step.sent().any(|(_, message)| matches!(message, Message::Write { .. })) =>
            {
                format!("{me} stores a tombstone (×) for {old_values}, and one copy is enough here.")
            }
            true if step.ran_line(label::PUT) => {
                format!("To delete {old_values}, {me} stores a tombstone (×) and sends it to the other copies.")
            }
            true => format!("The tombstone is newer than {old_values}: {me} keeps it instead, and confirms."),
        },
        _ => {
            return step.indications().find_map(|indication| match indication {
                Indication::Written { version, .. } if version.is_tombstone() => {
                    Some(format!("Enough copies have confirmed: {me}’s delete is done."))
                }
                Indication::Returns { versions, .. } if !versions.tombstones().is_empty() => Some(format!(
                    "The answers have a tombstone, which hides what was deleted: {me} reads {}.",
                    versions.values()
                )),
                _ => None,
            });
        }
    })
}

/// Values that the process’s own client has read or written, now that its request has ended.
fn result_text(step: &StepView<'_, Dynamo>) -> Option<String> {
    step.indications().find_map(|indication| match indication {
        Indication::Returns { versions, .. } => Some(versions.values()),
        Indication::Written { version, .. } => Some(version.value.to_string()),
        _ => None,
    })
}

/// Sentence for a write at its coordinator: which versions it replaces, and which stay as siblings.
fn tell_put(step: &StepView<'_, Dynamo>) -> Option<String> {
    let (me, after, before) = (step.me, &step.after.stable.store, &step.before?.stable.store);
    let (client, new) = step.indications().find_map(|indication| match indication {
        Indication::Creates { client, version } => Some((*client, version)),
        _ => None,
    })?;
    let value = new.value;
    if step.ran_line(label::REPLY) {
        return Some(format!("{me} stores {value}, and one copy is enough here: the write is done at once."));
    }
    let (kept, replaced): (Vec<&Version>, Vec<&Version>) =
        before.iter().partition(|old| after.iter().any(|version| version.dot == old.dot));
    let had_read = |old: &&&Version| old.dot.number <= new.context.of(old.dot.replica);
    let values = |versions: &[&Version]| {
        join_with_and(&versions.iter().map(|version| value_text(version.value)).collect::<Vec<_>>())
    };
    let (kept_text, replaced_text) = (values(&kept), values(&replaced));
    Some(match (&kept[..], &replaced[..]) {
        ([_], _) => format!("{client} had not read {kept_text}, so {value} does not replace it: {me} keeps both."),
        ([_, ..], _) => format!("{client} had not read {kept_text}: {me} keeps them beside {value}."),
        (_, [_, ..]) if !replaced.iter().all(|old| had_read(&old)) => {
            format!("{value} replaces {replaced_text}, although {client} had not read all of that.")
        }
        (_, [_, ..]) => {
            format!(
                "{client} had read {replaced_text}: now {value} replaces {replaced_text}, and {me} sends it to all copies."
            )
        }
        _ => format!("{client} wants to write {value}: {me} stores it and sends it to the other copies."),
    })
}

fn tell_message(step: &StepView<'_, Dynamo>, from: ProcessId, message: &Message) -> Option<String> {
    let (me, before) = (step.me, step.before?);
    let (store_before, store_after) = (&before.stable.store, &step.after.stable.store);
    let request = before.pending_request.as_ref().map(|pending| pending.request);
    Some(match message {
        Message::Read { .. } => format!("{me} tells {from} which versions {me} has."),
        Message::Handoff { .. } => {
            format!("{from} hands over what {from} has kept for {me}: {me} stores it.")
        }
        Message::Write { versions, hint: Some(replica), .. } => {
            let value = versions.contents_text();
            format!("{replica} does not answer: {me} keeps {value} for {replica} until {replica} is back.")
        }
        Message::Write { .. } if store_before == store_after => {
            format!("{me} has what {from} sends already, and confirms it.")
        }
        Message::Write { .. } if store_after.iter().len() > 1 => match store_after.tombstones().is_empty() {
            true => {
                format!("{} were written without knowledge of each other: {me} keeps them all.", store_after.values())
            }
            false => format!("{me} keeps {}: none of these replaces another.", store_after.contents_text()),
        },
        Message::Write { .. } => format!("{from} sends a new version: {me} stores it and confirms."),
        Message::Ack { .. } if step.ran_line(label::DELETE_HINT) => {
            format!("{from} has its version now: {me} need not keep it any longer.")
        }
        Message::Ack { operation } | Message::Versions { operation, .. } => {
            tell_answer(step, from, before.operations.get(operation)?)?
        }
        Message::Reply { versions, .. } => match (request?, versions.iter().count()) {
            (Request::Write(value), _) => format!("{from} has answered: {me}’s write of {value} is done."),
            (Request::Delete, _) => return None,
            (Request::Read, 0 | 1) => format!("{from} has answered: {me} reads {}.", versions.values()),
            (Request::Read, _) => {
                let values = versions.values();
                format!("{from} has answered: {me} reads {values}, because no version replaces another.")
            }
        },
        Message::Failure { .. } => format!("{from} says that too few copies have answered: {me} gives up."),
        Message::Get { .. } | Message::Put { .. } => return None,
    })
}

/// Sentence for a replica's answer to the coordinator.
fn tell_answer(step: &StepView<'_, Dynamo>, from: ProcessId, operation: &Operation) -> Option<String> {
    let (me, client, quorum_size) = (step.me, operation.client, operation.quorum_size);
    let answer_count = operation.answers.len() + usize::from(!operation.answers.contains_key(&from));
    let (is_read, has_quorum) = (operation.task == Task::Get, answer_count >= usize::from(quorum_size));
    let repaired = step.indications().find_map(|indication| match indication {
        Indication::Repairs { replicas } => Some(names(replicas)),
        _ => None,
    });
    let is_delete = matches!(&operation.task, Task::Put(version) if version.is_tombstone());
    Some(match (is_read, repaired) {
        _ if is_delete && operation.has_replied => format!("{from} confirms too: the delete is done already."),
        _ if is_delete && has_quorum => {
            format!("{answer_count} copies have confirmed, enough: {me} tells {client} that the delete is done.")
        }
        (false, _) if step.ran_line(label::REPLY) => {
            format!(
                "{answer_count} copies have the new version, enough: {me}’s write of {} is done.",
                result_text(step)?
            )
        }
        (true, _) if step.ran_line(label::REPLY) => match result_text(step)? {
            values if values.contains(" and ") => {
                format!("{answer_count} copies have answered, and no version replaces another: {me} reads {values}.")
            }
            values => format!("{answer_count} copies have answered, enough: {me} reads {values}."),
        },
        (_, Some(stale)) => format!("Something is missing at {stale}: {me} brings all copies up to date."),
        (false, _) if operation.has_replied => {
            format!("{from} has stored the version too: the write is done already.")
        }
        (true, _) if operation.has_replied => format!("{from} answers as well and has missed nothing."),
        (false, _) if has_quorum => {
            format!("{answer_count} copies have the new version, enough: {me} tells {client} that the write is done.")
        }
        (true, _) if has_quorum => {
            format!("{answer_count} copies have answered, enough: {me} tells {client} the newest versions.")
        }
        (false, _) => {
            format!(
                "{from} has stored the version: that makes {answer_count} of the {quorum_size} copies that are needed."
            )
        }
        (true, _) => {
            format!("{from} has answered: that makes {answer_count} of the {quorum_size} copies that are needed.")
        }
    })
}

/// Sentence for a timeout, or for a stand-in's hinted handoff.
fn tell_timer(step: &StepView<'_, Dynamo>, timer: Timer) -> Option<String> {
    let (me, state_before, waited) = (step.me, step.before?, timer_duration(step));
    let to: Vec<ProcessId> = step.sent().map(|(to, _)| to).collect();
    let Timer::AnswersDue(number) = timer else {
        return Some(match timer {
            Timer::HandoffDue => {
                format!("{me} still keeps a version for {}: {me} tries to hand it over.", names(to))
            }
            _ if step.ran_line(label::NEXT_REPLICA) => {
                let old_coordinator = state_before.pending_request.as_ref()?.coordinator;
                format!("No answer from {old_coordinator} for {waited}: {me} asks {} instead.", names(to))
            }
            _ => format!("{me} has asked all copies, one after the other, without an answer: {me} gives up."),
        });
    };
    let operation = state_before.operations.get(&number)?;
    let silent = ProcessId::all(operation.replica_count).filter(|replica| !operation.answers.contains_key(replica));
    Some(match operation.client {
        _ if step.ran_line(label::STAND_IN) => {
            let silent = names(silent.take(to.len()));
            let to = names(to);
            match operation.task {
                Task::Get => {
                    format!("No answer from {silent} for {waited}: {me} asks {to} for what is kept for {silent}.")
                }
                Task::Put(_) => {
                    format!("No answer from {silent} for {waited}: {me} asks {to} to keep the version for {silent}.")
                }
            }
        }
        client if step.ran_line(label::FAIL) => match client == me {
            true => format!("Too few copies have answered after {waited}: {me} gives up. What is stored stays."),
            false => format!("Too few copies have answered after {waited}: {me} tells {client} so."),
        },
        _ if step.ran_line(label::LEAVE) && matches!(&operation.task, Task::Put(version) if version.is_tombstone()) => {
            format!("No answer from {}, but enough have: {me} does not send the delete again.", names(silent))
        }
        _ if step.ran_line(label::LEAVE) => {
            let silent = names(silent);
            format!("No answer from {silent}, but enough have: {silent} will get the version later.")
        }
        _ if step.ran_line(label::REPAIR) => {
            format!("Something is missing at {}: {me} brings all copies up to date.", names(to))
        }
        _ => format!("Not all copies have answered, but enough have: {me} waits no longer."),
    })
}
