//! Steps of the hybrid logical clock in words, for somebody who watches a run.

use super::*;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, HybridClock>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let (stamp, Stamp { l, c }) = (after.stamp, after.stamp);
    if let StepCause::Recovery = step.cause {
        return Some(format!("{me} is back, and goes on from {stamp}: that was on its disk."));
    }
    let Stamp { l: old_l, c: old_c } = step.before?.stamp;
    Some(match step.cause {
        StepCause::Message { from, message } if step.ran_line(label::REJECT) => {
            let theirs = message.stamp.l;
            format!("{from}’s message says {theirs}, further ahead than right clocks can differ: {me} drops it.")
        }
        _ if step.ignore_reason().is_some() => format!("{me} has no link to that process: nothing is sent."),
        StepCause::Message { from, message } => {
            let (theirs, pt) = (message.stamp.l, after.pt?);
            let opening = format!("{from}’s message says {theirs}");
            match theirs {
                _ if l < theirs.max(old_l) => {
                    format!("{opening}, but {me} looks only at its own clock, and writes {pt}.")
                }
                _ if l == theirs && l > old_l => {
                    format!("{opening}, the latest time that {me} knows: {me} takes it, with the count {c}.")
                }
                _ if l == theirs => {
                    format!("{opening}, and so does {me}: {me} keeps that, and raises the count to {c}.")
                }
                _ if l == old_l => {
                    format!("{opening}, but {me} has seen {l} already: {me} keeps this, with the count {c}.")
                }
                _ => format!(
                    "{me}’s own clock says {pt}, later than {from}’s {theirs}: {me} takes {l}, with the count {c}."
                ),
            }
        }
        StepCause::Request(request) => {
            let pt = after.pt?;
            let send_clause = match request {
                Request::Send(to) => Some(format!("sends {stamp} to {to}")),
                Request::Local => None,
            };
            let keeps = |fallback: String| send_clause.clone().unwrap_or(fallback);
            match l {
                // Its own clock alone counts here.
                _ if l < old_l || (l == old_l && c <= old_c) => match request {
                    Request::Send(to) => {
                        format!("{me}’s own clock says {pt}: {me} sends that alone to {to} as the timestamp.")
                    }
                    Request::Local => format!("{me}’s own clock says {pt}: {me} takes that alone as the timestamp."),
                },
                _ if l > old_l && c > old_c => {
                    let raises = keeps(format!("has {stamp} now"));
                    format!("{me}’s clock says {pt}, a new time, but {me} still raises the count, and {raises}.")
                }
                _ if l > old_l => match send_clause {
                    Some(send_clause) => {
                        format!("{me}’s own clock says {pt}, the latest time that {me} knows: {me} {send_clause}.")
                    }
                    None => {
                        format!("{me}’s own clock says {pt}, the latest time that {me} knows: this event is {stamp}.")
                    }
                },
                _ if l == pt => {
                    let keeps = keeps(format!("has {stamp} now"));
                    format!("{me}’s clock still says {pt}: {me} raises the count, and {keeps}.")
                }
                _ => {
                    let keeps = keeps(format!("keeps this, with the count {c}"));
                    format!("{me}’s clock says {pt}, but {me} has seen {l} already: {me} {keeps}.")
                }
            }
        }
        _ => return None,
    })
}
