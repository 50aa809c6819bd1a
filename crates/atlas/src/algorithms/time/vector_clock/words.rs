//! Steps of vector clocks in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, VectorClocks>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let own_entry = after.vector.0.of(me);
    Some(match step.cause {
        _ if step.ignore_reason().is_some() => format!("{me} has no link to that process: nothing is sent."),
        StepCause::Recovery => format!("{me} is back, and has forgotten all its numbers: {me} begins at 0 again."),
        StepCause::Request(Request::Local) => {
            format!("Something happens at {me}: {me} raises its own number to {own_entry}.")
        }
        StepCause::Request(Request::Send(to)) => {
            format!("{me} sends to {to}: {me} raises its own number to {own_entry}, and sends all its numbers along.")
        }
        StepCause::Message { from, message } => {
            let mut merged = step.before?.vector.0.clone();
            merged.merge(&message.vector.0);
            let has_lowered_entry = ProcessId::all(step.process_count).any(|q| after.vector.0.of(q) < merged.of(q));
            match after.raised_entries.len() {
                _ if after.vector.0 == merged => {
                    format!("{me} takes the higher numbers from {from}’s message, but does not count this event.")
                }
                _ if has_lowered_entry => {
                    format!("{me} takes all numbers of {from}, the lower ones too, and then adds 1 to its own.")
                }
                _ if own_entry == merged.of(me) => {
                    format!("{me} takes the higher numbers, but then adds 1 to {from}’s number, not to its own.")
                }
                0 => format!("{from}’s message tells {me} nothing new: {me} only adds 1 to its own number."),
                news => {
                    let news = if news > 3 { format!("{news} processes") } else { names(&after.raised_entries) };
                    format!(
                        "{from}’s message has news of {news}: {me} takes the higher numbers, and adds 1 to its own."
                    )
                }
            }
        }
        _ => return None,
    })
}
