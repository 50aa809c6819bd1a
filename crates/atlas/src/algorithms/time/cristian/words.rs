//! Steps of Cristian’s clock synchronisation in words, for somebody who watches a run.

use super::*;
use crate::algorithms::time::words::magnitude_text;
use crate::algorithms::words::timer_duration;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Cristian>) -> Option<String> {
    let (me, after, time) = (step.me, step.after, timer_duration(step));
    Some(match &step.cause {
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            format!("{me} is the server, and asks nobody for the time.")
        }
        StepCause::Request(_) => format!("{me} wants the right time, and asks {SERVER} for it."),
        StepCause::Timer { timer: Timer::AnswerLate, .. } => {
            format!("No reply has come within {time}: {me} asks {SERVER} again.")
        }
        StepCause::Timer { timer: Timer::PollDue, .. } => {
            format!("{time} are over: {me} asks {SERVER} for the time.")
        }
        StepCause::Timer { timer: Timer::SlewDone, .. } => {
            format!("{me}’s clock has lost what it was ahead: now it runs at its own speed again.")
        }
        StepCause::Message { from, message: Message::TimeReq { .. } } => {
            let clock = step.sent().find_map(|(_, message)| match message {
                Message::TimeResp { time, .. } => Some(*time),
                Message::TimeReq { .. } => None,
            });
            format!("{me}’s clock says {}: {me} sends this time to {from}.", clock?)
        }
        StepCause::Message { message: Message::TimeResp { .. }, .. } if step.ran_line(label::DISCARD) => {
            format!("{me} is not waiting for this reply any more: {me} does not use it.")
        }
        StepCause::Message { from, message: Message::TimeResp { rid, time } } => {
            let reading = after.reading?;
            let (gap, rtt) = (reading.gap(), Time(reading.rtt));
            let (ahead, is_old) = (magnitude_text(gap), *rid != step.before?.rid);
            match step.ran_line(label::SLEW) {
                true if is_old => {
                    format!("This reply of {from} is old, but {me} counts it as new, and lets its clock run slower.")
                }
                true => format!(
                    "By {from}’s time, {me} is {ahead} ahead: {me} lets its clock run slower until it is right."
                ),
                false if is_old => {
                    format!("This reply of {from} is old, but {me} counts it as new, and sets its clock.")
                }
                false if reading.target == *time && reading.rtt > 1 => {
                    format!("{from} sent {time}: {me} sets its clock to that, and forgets how long the reply took.")
                }
                false if gap < 0 => {
                    format!("By {from}’s time, {me} is {ahead} ahead: {me} sets its clock back at once.")
                }
                false if gap == 0 => {
                    format!("Question and reply took {rtt}: {time} and half of that is what {me}’s clock says already.")
                }
                false => {
                    format!("Question and reply took {rtt}: {me} adds half of that to {time}, and sets its clock.")
                }
            }
        }
        StepCause::Start | StepCause::Recovery => return None,
    })
}
