//! Steps of uniform reliable broadcast in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Uniform>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let (process_count, majority) = (step.process_count, step.process_count / 2 + 1);
    Some(match &step.cause {
        StepCause::Request(_) => {
            let m = broadcast_name((me, after.n));
            match (after.delivered.contains(&(me, after.n)), after.detector.is_some()) {
                (true, _) if after.crashed.len() + 1 == usize::from(process_count) => {
                    format!("{me} believes that all others are down: {me} sends {m} out, and delivers {m} at once.")
                }
                (true, _) => format!("{me} waits for nobody here: {me} delivers {m} at once, and sends {m} to all."),
                (false, false) => {
                    format!("{me} sends {m} to all others, and waits until {majority} of {process_count} have {m}.")
                }
                (false, true) => format!("{me} sends {m} to all others, and waits until all who are up have {m}."),
            }
        }
        StepCause::Message { from, message: Message::Data(reliable::Message::Data(data)) }
            if step.ignore_reason().is_none() =>
        {
            tell_arrival(step, before, *from, data.payload.key)
        }
        StepCause::Message { from, message: Message::Detector(message) } => {
            tell_detection(step, before).or_else(|| {
                step.ignore_reason().is_none().then(|| match message {
                    heartbeat::Message::Ping(_) => format!("{from} asks whether {me} is up, and {me} answers."),
                    _ => format!("{me} hears from {from}: {from} is up."),
                })
            })?
        }
        StepCause::Timer { .. } => {
            tell_detection(step, before).or_else(|| match step.ran_line(heartbeat::label::PING) {
                true => Some(format!("{me} asks all others whether they are up.")),
                false => {
                    step.ran_line(heartbeat::label::BEAT).then(|| format!("{me} tells all others that {me} is up."))
                }
            })?
        }
        _ => return None,
    })
}

/// Sentence for a copy of a message, which shows that `from` has it.
fn tell_arrival(step: &StepView<'_, Uniform>, before: &Uniform, from: ProcessId, key: BroadcastId) -> String {
    let (me, after, process_count, m) = (step.me, step.after, step.process_count, broadcast_name(key));
    let majority = process_count / 2 + 1;
    let ack_count = after.ack.get(&key).map_or(0, Set::len);
    let (is_new, waits_for_all) = (!before.pending.contains_key(&key), after.detector.is_some());
    let has_majority = ack_count >= usize::from(majority);
    match (before.delivered.contains(&key), after.delivered.contains(&key)) {
        (true, _) => {
            format!("{from} has {m} too: that makes {ack_count} of {process_count}. {me} has delivered {m} already.")
        }
        (false, true) if is_new && !has_majority && !waits_for_all => format!(
            "{ack_count} of {process_count} have {m}, and that counts as enough here: {me} delivers {m} and sends it to all."
        ),
        (false, true) if is_new => {
            format!("{from} and {me} have {m}, and that is enough: {me} delivers {m} and sends it to all.")
        }
        (false, true) if waits_for_all => {
            format!("{from} has {m} too. Now all who are up have {m}: {me} delivers {m}.")
        }
        (false, true) if has_majority => {
            format!("{from} has {m} too. That makes {ack_count} of {process_count}, a majority: {me} delivers {m}.")
        }
        (false, true) => {
            format!("{from} has {m} too. {ack_count} of {process_count} count as enough here: {me} delivers {m}.")
        }
        (false, false) if is_new && waits_for_all => {
            format!("{m} is new to {me}: {me} sends {m} to all, and waits until all who are up have {m}.")
        }
        (false, false) if is_new => {
            format!(
                "{from} and {me} have {m}, and {majority} of {process_count} are needed: {me} sends {m} to all, and waits."
            )
        }
        (false, false) if waits_for_all => {
            format!("{from} has {m} too: that makes {ack_count} of {process_count}, and {me} waits for all who are up.")
        }
        (false, false) => {
            format!("{from} has {m} too: that makes {ack_count} of {process_count}, and {me} needs {majority}.")
        }
    }
}

/// Sentence for a new suspicion of the failure detector.
fn tell_detection(step: &StepView<'_, Uniform>, before: &Uniform) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let suspected: Vec<&ProcessId> = after.crashed.iter().filter(|p| !before.crashed.contains(*p)).collect();
    let delivered = after.pending.keys().find(|key| after.delivered.contains(key) && !before.delivered.contains(key));
    match (&suspected[..], delivered) {
        ([], _) => None,
        (_, Some(m)) => {
            let m = broadcast_name(*m);
            Some(format!("{me} hears nothing from {}, and all others have {m}: {me} delivers {m}.", names(suspected)))
        }
        ([p], None) => {
            Some(format!("{me} hears nothing from {p}: {me} believes that {p} is down, and waits no longer for {p}."))
        }
        _ => Some(format!("{me} hears nothing from {}, and waits no longer for them.", names(suspected))),
    }
}
