//! Steps of causal broadcast in words, for somebody who watches a run.

use super::*;
use crate::algorithms::broadcast::words::message_names;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Causal>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    match &step.cause {
        StepCause::Request(_) => {
            let m = broadcast_name((me, after.v[me.index()]));
            Some(match &before.delivered[..] {
                [] => format!("{me} broadcasts {m}, its first message: {me} delivers {m} and sends it to all others."),
                [last] => {
                    let last = broadcast_name(*last);
                    format!("{me} has delivered {last}, and now broadcasts {m}: {m} says that {last} comes first.")
                }
                all => {
                    let count = all.len();
                    format!(
                        "{me} has delivered {count} messages, and now broadcasts {m}: {m} says that they come first."
                    )
                }
            })
        }
        StepCause::Message {
            from,
            message: Message(reliable::Message::Data(data) | reliable::Message::Relay(data)),
        } => match step.ignore_reason() {
            Some(_) => Some(format!("{me} has this message already: the copy from {from} changes nothing.")),
            None => tell_arrival(step, before, data.key.0, &data.payload),
        },
        _ => None,
    }
}

fn tell_arrival(step: &StepView<'_, Causal>, before: &Causal, origin: ProcessId, message: &Stamped) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let m = message.name(origin);
    let missing = |state: &Causal| state.first_missing(origin, message).map(broadcast_name);
    Some(match after.delivered.get(before.delivered.len()..)? {
        [] => match missing(after) {
            Some(missing) => {
                format!("{m} comes after {missing}, and {me} does not have {missing} yet: {me} lets {m} wait.")
            }
            None => format!("{m} is older than what {me} has delivered from {origin}: {m} waits for ever."),
        },
        [_] if missing(before).is_some() => {
            let missing = missing(before)?;
            format!("{me} does not wait for {missing} here, which comes before {m}: {me} delivers {m}.")
        }
        [_] => match after.buffer.first() {
            Some((held_sender, held))
                if let Some(still_missing) = after.first_missing(*held_sender, held).map(broadcast_name) =>
            {
                let held = held.name(*held_sender);
                format!("{me} has all that comes before {m} and delivers {m}. {held} still waits for {still_missing}.")
            }
            _ if message.stamp.iter().sum::<u32>() == 1 => {
                format!("Nothing has to come before {m}: {me} delivers {m}.")
            }
            _ => format!("{me} has delivered all that comes before {m}: {me} delivers {m} too."),
        },
        [_, waited] => {
            let waited = message_names(&[*waited]);
            format!("{waited} waited for {m}, and {m} is here now: {me} delivers {m}, then {waited}.")
        }
        [_, others @ ..] => {
            let others = others.len();
            format!("{m} was missing, and is here now: {me} delivers {m}, then {others} that waited.")
        }
    })
}
