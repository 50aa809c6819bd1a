//! Steps of the two generals in words, for somebody who watches a run.

use super::*;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, TwoGenerals>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    match step.ignore_reason() {
        Some(reason::DUPLICATE_MESSAGE) => {
            return Some(format!("The same message comes again: {me} has it already."));
        }
        Some(reason::HAS_DECIDED) if step.sender().is_some() => {
            return Some(format!("The message comes too late: {me} has decided already."));
        }
        Some(_) => return None,
        None => {}
    }
    let to = step.sent().next().map(|(to, _)| to);
    Some(match (&step.cause, to) {
        (StepCause::Request(Request(plan)), Some(to)) => {
            format!("{me} wants both to attack at {plan} ms: {me} sends a messenger to {to}.")
        }
        (StepCause::Request(Request(plan)), None) => {
            format!("{me} wants both to attack at {plan} ms, but here nobody sends a messenger.")
        }
        (StepCause::Message { from, .. }, Some(_)) => {
            format!("The message has arrived, but {from} cannot know that: {me} sends an answer.")
        }
        (StepCause::Message { .. }, None) => {
            format!("The last message has arrived: {me} has all that {me} will ever get.")
        }
        _ if step.ran_line(label::RESEND) => {
            format!("No answer yet, so the messenger may be caught: {me} sends another one.")
        }
        _ if step.ran_line(label::ATTACK) => match after.plan {
            Some(_) => format!("Now {me} must decide. {me} has all the messages that it needs here: {me} attacks."),
            None => format!("Now {me} must decide. {me} has no plan, but attacks anyway."),
        },
        _ if step.ran_line(label::HOLD) => match after.plan {
            None if after.is_proposer => format!("Now {me} must decide. {me} has no plan: {me} does not attack."),
            None => format!("Now {me} must decide. No message has come: {me} does not attack."),
            // It has a plan, and has sent nothing.
            Some(_) if after.got.is_empty() && after.unanswered.is_none() => {
                format!("Now {me} must decide. No message can arrive here: {me} does not attack.")
            }
            Some(_) => format!("Now {me} must decide. One message for {me} is missing: {me} does not attack."),
        },
        _ => return None,
    })
}
