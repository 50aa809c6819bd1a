//! Steps of the Berkeley algorithm in words, for somebody who watches a run.

use super::*;
use crate::algorithms::time::words::{magnitude_text, offset_text};
use crate::algorithms::words::{names, names_or, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Berkeley>) -> Option<String> {
    let (me, after, waited) = (step.me, step.after, timer_duration(step));
    let from = step.sender().unwrap_or(me);
    let others = names_or(ProcessId::all(step.process_count).filter(|other| *other != me), "all others");
    let missing = names(ProcessId::all(step.process_count).filter(|other| !after.estimates.contains_key(other)));
    Some(match &step.cause {
        _ if step.ignore_reason().is_some() => match step.ignore_reason()? {
            reason::ANSWER_FROM_OLD_ROUND => {
                format!("{from}’s reply belongs to an earlier round: {me} does not use it.")
            }
            reason::OLD_ROUND => {
                format!("{from} says this about an earlier round: {me} leaves its clock as it is.")
            }
            _ => format!("Only the master asks for all clocks: {me} does nothing."),
        },
        StepCause::Request(_) => format!("{me} wants all clocks to agree, and asks {others} what their clocks say."),
        StepCause::Timer { timer: Timer::RoundDue, .. } => {
            format!("{waited} are over: {me} asks {others} what their clocks say.")
        }
        StepCause::Timer { timer: Timer::AnswersLate, .. } => {
            format!("{waited} are over without a reply from {missing}: {me} works out a mean without {missing}.")
        }
        StepCause::Message { message: Message::Poll { .. }, .. } => {
            let clock = step.sent().find_map(|(_, message)| match message {
                Message::Time { clock, .. } => Some(*clock),
                _ => None,
            });
            format!("{me}’s clock says {}: {me} tells {from}.", clock?)
        }
        StepCause::Message { message: Message::Time { .. }, .. } if step.ran_line(label::ADJUST) => {
            let (mean, agreeing) = (after.last_adjustment?.by, names(&after.agreeing));
            match after.agreeing.len() {
                1 => format!("All have replied, but no two clocks agree: {me} corrects all clocks to {agreeing}’s."),
                agreeing_count if agreeing_count < usize::from(step.process_count) => {
                    format!("All have replied, and {agreeing} agree best: {me} corrects all clocks to their mean.")
                }
                _ if mean == 0 => {
                    format!("All have replied, and {me}’s own time is the mean: {me} corrects the others.")
                }
                _ => format!(
                    "All have replied. Their mean is {}: {me} corrects all clocks to the mean.",
                    offset_text(mean, me)
                ),
            }
        }
        StepCause::Message { message: Message::Time { .. }, .. } => {
            let ahead = offset_text(after.estimates.get(&from)?.ahead, me);
            format!("By its reply, {from} is {ahead}. {me} still waits for {missing}.")
        }
        StepCause::Message { message: Message::Set { clock, .. }, .. } => {
            format!("{from} says what time it was when {from} sent this: {me} sets its clock to {clock}.")
        }
        StepCause::Message { message: Message::Adjust { by, .. }, .. } => {
            let size = magnitude_text(*by);
            match *by {
                0 => format!("{from} says that {me} is at the mean: {me} leaves its clock as it is."),
                1.. => format!("{from} says that {me} is {size} behind the mean: {me} sets its clock forward."),
                _ => format!("{from} says that {me} is {size} ahead of the mean: {me} sets its clock back."),
            }
        }
        StepCause::Start | StepCause::Recovery => return None,
    })
}
