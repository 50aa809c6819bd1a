//! Steps of the register in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Abd>) -> Option<String> {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let from = step.sender().unwrap_or(me);
    match step.ignore_reason() {
        Some(reason::OLD_QUESTION) => {
            return Some(format!("{from}’s answer comes late: {me} has gone on already."));
        }
        Some(reason::ENOUGH_ANSWERS) => {
            return Some(format!("{from}’s answer comes late: enough have answered already."));
        }
        Some(_) => return None,
        None => {}
    }
    let final_value = step.indications().find_map(|indication| match indication {
        Indication::Returns(pair) | Indication::Written(pair) => Some(pair.value),
        Indication::Begins(_) => None,
    });
    // What is read or written, as soon as the process knows it.
    let value = final_value.or(match after.operation.as_ref().map(|operation| &operation.phase) {
        Some(Phase::Spread { pair, .. }) => Some(pair.value),
        _ => None,
    });
    Some(match &step.cause {
        StepCause::Recovery => format!("{me} is back with what was on its disk."),
        StepCause::Request(request) => match (request, value) {
            (Request::Write(value), _) if step.ran_line(label::END) => {
                format!("{me} needs only its own copy: {me} writes {value} at once.")
            }
            (Request::Write(value), _) if step.ran_line(label::WRITE_ALONE) => {
                format!("{me} wants to write {value} and asks nobody what is the newest: {me} sends {value} to all.")
            }
            (Request::Write(value), Some(_)) => {
                format!("{me} wants to write {value} and needs only its own copy: {me} sends {value} to all.")
            }
            (Request::Write(value), None) => {
                format!("{me} wants to write {value}: {me} first asks all which value is the newest.")
            }
            (Request::Read, Some(value)) if step.ran_line(label::END) => {
                format!("{me} needs only its own copy: {me} reads {value} at once.")
            }
            (Request::Read, Some(value)) => {
                format!("{me} wants to read and needs only its own copy: {me} makes sure that all have {value}.")
            }
            (Request::Read, None) => format!("{me} wants to read: {me} asks all for their values."),
        },
        StepCause::Timer { .. } => {
            format!("No answer from {} yet: {me} asks again.", names(step.sent().map(|(to, _)| to)))
        }
        StepCause::Message { message: Message::Read { .. }, .. } => {
            format!("{me} has {} and tells {from} so.", after.stable.pair.value)
        }
        StepCause::Message { message: Message::Write { pair, .. }, .. } => match step.ran_line(label::ADOPT) {
            true => format!("{from} sends {}, which is newer: {me} stores it and confirms.", pair.value),
            false => format!("{from} sends nothing newer than {me} has: {me} only confirms."),
        },
        StepCause::Message { .. } => tell_answer(step, from, value, process_count)?,
        StepCause::Start => return None,
    })
}

/// Sentence for a replica's answer to the process that reads or writes.
fn tell_answer(step: &StepView<'_, Abd>, from: ProcessId, value: Option<u32>, process_count: u16) -> Option<String> {
    let me = step.me;
    let Operation { request, phase, quorum_size } = step.before?.operation.as_ref()?;
    let answer_count = match phase {
        Phase::Ask { replies } => replies.len() + usize::from(!replies.contains_key(&from)),
        Phase::Spread { acks, .. } => acks.len() + usize::from(!acks.contains(&from)),
    };
    Some(match (phase, value) {
        (Phase::Ask { .. }, Some(value)) if step.ran_line(label::NEXT_TAG) => {
            format!(
                "{answer_count} of {process_count} have answered: {me} marks {value} as newer than all these and sends it."
            )
        }
        (Phase::Ask { .. }, Some(value)) if step.ran_line(label::READ_BACK) => {
            format!(
                "{answer_count} of {process_count} have answered. The newest value is {value}: {me} first sends it to all."
            )
        }
        (Phase::Ask { .. }, Some(value)) => {
            format!(
                "{answer_count} of {process_count} have answered: {me} reads the newest value, {value}, and tells nobody."
            )
        }
        (Phase::Ask { .. }, None) => {
            format!("{from} has answered: {me} has {answer_count} of the {quorum_size} answers that {me} needs.")
        }
        (Phase::Spread { .. }, Some(value)) if step.ran_line(label::END) => match request {
            Request::Write(_) => {
                format!("{answer_count} of {process_count} have confirmed, enough: {me}’s write of {value} is done.")
            }
            Request::Read => format!("{answer_count} of {process_count} have confirmed, enough: {me} reads {value}."),
        },
        (Phase::Spread { .. }, _) => {
            format!("{from} has confirmed: {me} has {answer_count} of the {quorum_size} answers that {me} needs.")
        }
    })
}
