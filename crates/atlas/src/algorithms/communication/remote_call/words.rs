//! Steps of remote procedure calls in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{join_with_and, timer_duration};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, RemoteCall>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let Stable { number: last_number, total, answered } = &after.stable;
    Some(match (&step.cause, step.ignore_reason()) {
        (StepCause::Recovery, _) if !after.is_server => match last_number {
            0 => format!("{me} is back, and counts its calls from 1."),
            _ => format!("{me} is back, and waits for no result any more: its last call was call {last_number}."),
        },
        (StepCause::Recovery, _) if answered.is_empty() && *total > 0 => {
            format!("{me} is back, and still knows the total, {total}, but not for which calls.")
        }
        (StepCause::Recovery, _) => {
            format!("{me} is back, and still knows what it has charged, and for which calls.")
        }
        (StepCause::Request(Request::Charge(amount)), None) => {
            format!("{me} asks the server, {SERVER}, to charge {amount}: this is {me}’s call {last_number}.")
        }
        (StepCause::Timer { .. }, None) => {
            let numbers: Vec<String> = after.waiting.keys().map(u32::to_string).collect();
            match &numbers[..] {
                [number] => format!(
                    "No result has come within {}: {me} sends call {number} again, with the same number.",
                    timer_duration(step)
                ),
                _ => {
                    format!(
                        "No result has come within {}: {me} sends calls {} again.",
                        timer_duration(step),
                        join_with_and(&numbers)
                    )
                }
            }
        }
        (StepCause::Message { from, message: Message::Call { number, amount } }, None) => {
            let last_executed = step.before?.stable.answered.get(from).map(|answered| answered.number);
            match last_executed == Some(*number) {
                _ if step.ran_line(label::REMEMBERED) => {
                    format!(
                        "{me} has done call {number} already: {me} charges nothing, and sends the same result again."
                    )
                }
                true => format!("Call {number} comes again, and {me} charges {amount} again. The total is {total}."),
                false => format!(
                    "{me} does not know call {number} of {from} yet: {me} charges {amount}. The total is {total}."
                ),
            }
        }
        (StepCause::Message { message: Message::Result { number, total }, .. }, None) => {
            format!("{me} has the result of call {number}: {total} charged in all.")
        }
        (StepCause::Message { message: Message::Result { number, .. }, .. }, Some(_)) => {
            format!("{me} is not waiting for the result of call {number} any more: nothing changes.")
        }
        (StepCause::Message { from, message: Message::Call { number, .. } }, Some(_)) => {
            format!("{me} has done a later call of {from} already, and does not do call {number} any more.")
        }
        _ => return None,
    })
}
