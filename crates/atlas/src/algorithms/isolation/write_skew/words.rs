//! Steps of the doctors' transactions in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, WriteSkew>) -> Option<String> {
    match (step.after, step.before?) {
        (_, _) if step.ignore_reason().is_some() => tell_ignored(step),
        (WriteSkew::Database(after), WriteSkew::Database(before)) => tell_database(step, before, after),
        (WriteSkew::Doctor(after), WriteSkew::Doctor(before)) => tell_doctor(step, before, after),
        _ => None,
    }
}

fn tell_doctor(step: &StepView<'_, WriteSkew>, before: &Doctor, after: &Doctor) -> Option<String> {
    let me = step.me;
    let others: Vec<ProcessId> = match &step.cause {
        StepCause::Message { message: Message::Rows { on_call, .. }, .. } => {
            on_call.iter().copied().filter(|doctor| *doctor != me).collect()
        }
        _ => Vec::new(),
    };
    let verb = if others.len() == 1 { "is" } else { "are" };
    Some(match after.transaction {
        _ if step.ran_line(label::STAY) => format!("Nobody else is on call: {me} has to stay."),
        _ if step.ran_line(label::AGAIN) && step.ran_line(label::BEGIN) => {
            format!("Somebody was faster, and {me} is aborted: {me} reads the rota once more.")
        }
        _ if step.ran_line(label::AGAIN) => format!("{me} is aborted, and tries again without reading the rota anew."),
        _ if step.ran_line(label::BEGIN) && before.on_call => {
            format!("{me} wants to sign off, and asks the database, {DATABASE}, who is on call.")
        }
        _ if step.ran_line(label::BEGIN) => format!("{me} wants to sign on, and reads the rota first."),
        _ if step.ran_line(label::DONE) && after.on_call => format!("The rota is changed: {me} is on call again."),
        _ if step.ran_line(label::DONE) => format!("The rota is changed: {me} goes off call."),
        Transaction::Thinking { on_call: false, .. } => {
            format!("{} {verb} on call too: {me} believes that it can go.", names(&others))
        }
        Transaction::Thinking { .. } => format!("{me} has read the rota, and can sign on."),
        Transaction::Committing { on_call: false, .. } => {
            format!("{me} signs off, and changes its own row of the rota.")
        }
        Transaction::Committing { .. } => format!("{me} signs on, and changes its own row of the rota."),
        _ => return None,
    })
}

fn tell_database(step: &StepView<'_, WriteSkew>, before: &Database, after: &Database) -> Option<String> {
    let (me, from) = (step.me, step.sender()?);
    let StepCause::Message { message, .. } = &step.cause else { return None };
    Some(match message {
        Message::Read => match &before.doctors_on_call() {
            on_call if on_call.is_empty() => format!("{me} tells {from} that nobody is on call."),
            on_call if on_call.len() == 1 => format!("{me} tells {from} that only {} is on call.", names(on_call)),
            on_call => format!("{me} tells {from} that {} are on call.", names(on_call)),
        },
        Message::Commit { snapshot, .. } => {
            let changed = before.rows.iter().filter(|(doctor, row)| **doctor != from && row.written_at > *snapshot);
            let changed: Vec<ProcessId> = changed.map(|(&doctor, _)| doctor).collect();
            let writers = names(&changed);
            match step.ran_line(label::ABORT) {
                true if changed.is_empty() => {
                    format!("{from}’s row has changed since {from} read it: {me} aborts {from}.")
                }
                true => format!("{writers} changed the rota after {from} read it: {me} aborts {from}."),
                false if !changed.is_empty() => {
                    format!(
                        "{writers} and {from} write different rows, and {me} compares nothing else: {from} commits."
                    )
                }
                false if after.doctors_on_call().contains(&from) => {
                    format!("Nothing has changed since {from} read it: {from} is on call.")
                }
                false => format!("Nothing has changed since {from} read the rota: {from} may go."),
            }
        }
        _ => return None,
    })
}

fn tell_ignored(step: &StepView<'_, WriteSkew>) -> Option<String> {
    let me = step.me;
    Some(match step.ignore_reason()? {
        reason::IS_DATABASE => format!("{me} is the database: only doctors are on call."),
        reason::ALREADY_OFF_CALL => format!("{me} is off call already: nothing changes."),
        reason::ALREADY_ON_CALL => format!("{me} is on call already: nothing changes."),
        reason::REQUEST_IN_PROGRESS => format!("{me} has asked already, and waits for the answer."),
        _ => return None,
    })
}
