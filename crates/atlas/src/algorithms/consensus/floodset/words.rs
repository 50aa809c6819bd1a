//! Steps of FloodSet in words, for somebody who watches a run.

use super::*;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, FloodSet>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let join_values = |values: Vec<String>| values.join(", ");
    let values = join_values(after.values.iter().map(u32::to_string).collect());
    Some(match step.cause {
        StepCause::Start => "Each server knows only its own value.".to_owned(),
        StepCause::Message { from, .. } if step.ignore_reason().is_some() => {
            format!("{from}’s message comes after its round: {me} ignores it.")
        }
        StepCause::Message { from, message } => {
            let known = &step.before?.values;
            let new_values: Vec<String> =
                message.values.iter().filter(|value| !known.contains(*value)).map(u32::to_string).collect();
            match new_values.len() {
                0 => format!("{from} tells only what {me} knows already."),
                1 => format!("{me} hears a new value from {from}: {}.", join_values(new_values)),
                _ => format!("{me} hears new values from {from}: {}.", join_values(new_values)),
            }
        }
        StepCause::Timer { .. } if step.ran_line(label::DECIDE) => {
            let value = after.decided?;
            format!("{me} needs no further round: {me} knows {values} and decides the least value, {value}.")
        }
        StepCause::Timer { .. } if step.ran_line(label::TELL) => match after.round {
            1 => format!("{me} knows only its own value, {values}: {me} tells it to all others."),
            round => format!("Round {round}: {me} tells all others what {me} knows by now: {values}."),
        },
        _ => return None,
    })
}
