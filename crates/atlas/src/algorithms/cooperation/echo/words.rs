//! Steps of the echo algorithm in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::neighbour_names;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Echo>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let receivers: Vec<ProcessId> = step.sent().map(|(to, _)| to).collect();
    let receiver_names = neighbour_names(&receivers);
    let awaited_text = if receivers.len() == 1 { receiver_names.clone() } else { "each".to_owned() };
    let (from, i) = match &step.cause {
        StepCause::Request(Request::Start) if step.ignore_reason().is_none() => {
            return Some(format!(
                "{me} starts a wave: {me} tells {receiver_names}, and waits to hear from {awaited_text}."
            ));
        }
        StepCause::Message { from, message: Message::Wave { initiator } | Message::Echo { initiator, .. } } => {
            (*from, *initiator)
        }
        _ => return None,
    };
    if step.ignore_reason().is_some() {
        return Some(format!("{me} has decided already: what comes from {from} changes nothing."));
    }
    let wave = after.waves.get(&i)?;
    let (missing, total, has_several_waves) = (neighbour_names(&wave.missing), wave.total, after.waves.len() > 1);
    Some(match wave.parent {
        None if step.ran_line(label::DECIDE) && !wave.missing.is_empty() => {
            format!("{from} has answered, and that is enough here: {me} decides without {missing}.")
        }
        None if step.ran_line(label::DECIDE) => {
            format!("{me} has heard from all its neighbours: all {total} processes know, and {me}’s wave is over.")
        }
        Some(parent) if step.ran_line(label::ECHO) && step.ran_line(label::JOIN) => {
            format!("{me} hears of {i}’s wave, and has no other neighbour: {me} answers {parent} at once.")
        }
        Some(parent) if step.ran_line(label::ECHO) => match total {
            _ if has_several_waves => {
                format!("In {i}’s wave {me} has heard from all its neighbours: {me} answers {parent}.")
            }
            1 => format!("{me} has heard from all its neighbours: {me} answers {parent}, which told {me} first."),
            _ => format!("{me} has heard from all its neighbours: {me} answers {parent}, for {total} processes."),
        },
        _ if step.ran_line(label::JOIN) => match wave.missing.contains(&from) {
            true if receivers.is_empty() => {
                format!("{me} hears of {i}’s wave from {from}, and waits to hear from {from} once more.")
            }
            true => format!(
                "{me} hears of {i}’s wave from {from}: {me} tells {receiver_names}, and wants to hear from {from} again."
            ),
            false => {
                format!(
                    "{me} first hears of {i}’s wave from {from}: {me} tells {receiver_names}, and waits to hear from {awaited_text}."
                )
            }
        },
        _ if has_several_waves => {
            format!("In {i}’s wave {me} hears from {from}, and still has to hear from {missing}.")
        }
        _ => format!("{me} hears from {from}, and still has to hear from {missing}."),
    })
}
