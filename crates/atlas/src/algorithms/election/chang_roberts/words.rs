//! Steps of Chang and Roberts’ election in words, for somebody who watches a run.

use super::*;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, ChangRoberts>) -> Option<String> {
    let (me, id, before) = (step.me, step.after.id, step.before?);
    let next = ProcessId((me.0 + 1) % step.process_count);
    Some(match step.cause {
        StepCause::Message { message: Message::Election(j), .. } => match j {
            _ if step.ran_line(label::WIN) => {
                format!("Its own number, {id}, comes to {me}: nobody seems to be greater, so {me} leads.")
            }
            j if step.ran_line(label::FORWARD) && *j < id => {
                format!("{j} is smaller than {me}’s own {id}, and {me} passes the {j} on anyway.")
            }
            j if step.ran_line(label::FORWARD) => {
                format!("{j} is greater than {me}’s own {id}: {me} passes the {j} on to {next}.")
            }
            j if step.ran_line(label::REPLACE) && before.participant => {
                format!("{j} is smaller than {me}’s own {id}: {me} sends its {id} round once more.")
            }
            j if step.ran_line(label::REPLACE) => {
                format!("{me}’s own {id} is greater than {j}: {me} sends the {id} on, and the {j} ends here.")
            }
            j => format!("{j} is smaller than {me}’s own {id}, so the {j} cannot win: it ends here."),
        },
        StepCause::Message { message: Message::Elected(j), .. } => match step.ran_line(label::DONE) {
            true => format!("The news that {j} leads reaches {me}, which is {j} itself: the news ends here."),
            false => format!("{me} hears that {j} leads, and tells {next}."),
        },
        StepCause::Request(Request::Start) => match step.ignore_reason() {
            Some(_) => format!("{me} takes part in an election already: nothing new begins."),
            None => format!("{me} wants a leader, and sends its own number, {id}, to {next}."),
        },
        _ => return None,
    })
}
