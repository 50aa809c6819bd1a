//! Steps of causal broadcast in words, for somebody who watches a run.

use super::*;
use crate::algorithms::broadcast::words::messages;

/// Sentence for a step; none where general words do.
pub fn tell(step: &StepView<'_, Causal>) -> Option<String> {
    let (me, is, was) = (step.me, step.after, step.before?);
    match &step.cause {
        StepCause::Request(_) => {
            let m = name((me, is.v[me.index()]));
            Some(match &was.delivered[..] {
                [] => format!("{me} broadcasts {m}, its first message: {me} delivers {m} and sends it to all others."),
                [last] => {
                    let last = name(*last);
                    format!("{me} has delivered {last}, and now broadcasts {m}: {m} says that {last} comes first.")
                }
                all => {
                    let before = all.len();
                    format!(
                        "{me} has delivered {before} messages, and now broadcasts {m}: {m} says that they come first."
                    )
                }
            })
        }
        StepCause::Message {
            from,
            message: Message(reliable::Message::Data(data) | reliable::Message::Relay(data)),
        } => match step.ignore_reason() {
            Some(_) => Some(format!("{me} has this message already: the copy from {from} changes nothing.")),
            None => arrived(step, was, data.key.0, &data.payload),
        },
        _ => None,
    }
}

fn arrived(step: &StepView<'_, Causal>, was: &Causal, origin: ProcessId, message: &Stamped) -> Option<String> {
    let (me, is) = (step.me, step.after);
    let m = message.name(origin);
    let missing = |state: &Causal| state.missing(origin, message).map(name);
    Some(match is.delivered.get(was.delivered.len()..)? {
        [] => match missing(is) {
            Some(missing) => {
                format!("{m} comes after {missing}, and {me} does not have {missing} yet: {me} lets {m} wait.")
            }
            None => format!("{m} is older than what {me} has delivered from {origin}: {m} waits for ever."),
        },
        [_] if missing(was).is_some() => {
            let missing = missing(was)?;
            format!("{me} does not wait for {missing} here, which comes before {m}: {me} delivers {m}.")
        }
        [_] => match is.buffer.first() {
            Some((other, held)) if let Some(still) = is.missing(*other, held).map(name) => {
                let held = held.name(*other);
                format!("{me} has all that comes before {m} and delivers {m}. {held} still waits for {still}.")
            }
            _ if message.stamp.iter().sum::<u32>() == 1 => {
                format!("Nothing has to come before {m}: {me} delivers {m}.")
            }
            _ => format!("{me} has delivered all that comes before {m}: {me} delivers {m} too."),
        },
        [_, waited] => {
            let waited = messages(&[*waited]);
            format!("{waited} waited for {m}, and {m} is here now: {me} delivers {m}, then {waited}.")
        }
        [_, others @ ..] => {
            let others = others.len();
            format!("{m} was missing, and is here now: {me} delivers {m}, then {others} that waited.")
        }
    })
}
