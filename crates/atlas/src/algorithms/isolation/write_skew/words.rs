//! The narration of the doctors' transactions.

use super::view::{DECIDING, READING};
use super::*;
use crate::algorithms::words::names;

type Step<'a> = StepView<'a, WriteSkew>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (narration, owner) = match (step.before, step.after) {
        _ if step.ignore_reason().is_some() => return None,
        _ if matches!(step.cause, StepCause::Start) => {
            return Some(Narration::new(
                format!("The database, {DATABASE}, shows that every doctor is on call."),
                "At least one doctor must stay on call, so a doctor checks the schedule before signing off.",
            ));
        }
        (Some(WriteSkew::Database(before)), _) => (database(step, before)?, step.sender()?),
        (_, WriteSkew::Doctor(after)) => (doctor(step, after)?, step.me),
        _ => return None,
    };
    Some(narration.scope(format!("{owner}’s transaction")))
}

fn doctor(step: &Step<'_>, after: &Doctor) -> Option<Narration> {
    let me = step.me;
    let (goal, status) = if after.on_call { ("sign off", "off call") } else { ("sign on", "on call") };
    Some(match step.cause {
        StepCause::Request(_) => Narration::new(
            format!("{me} wants to {goal} and sends READ to the database."),
            "The transaction starts by reading the on-call schedule, so its read set includes every doctor’s row.",
        ),
        StepCause::Message { message: Message::Rows { .. }, .. } if step.ran_line(label::STAY) => Narration::new(
            format!("The ROWS reply shows no other doctor on call, so {me} stays on call."),
            "Signing off would leave no doctor on call, so the transaction ends without writing anything.",
        )
        .phase(DECIDING)
        .key(format!("{me} stays"))
        .caption("stays on call"),
        StepCause::Message { message: Message::Rows { on_call, .. }, .. } if after.on_call => {
            let others: Vec<&ProcessId> = on_call.iter().filter(|doctor| **doctor != me).collect();
            let verb = if others.len() == 1 { "is" } else { "are" };
            Narration::new(
                format!("The ROWS reply shows that {} {verb} on call, so {me} decides to sign off.", names(others)),
                "The decision is based on a snapshot, and the database may change before this transaction commits.",
            )
            .phase(DECIDING)
        }
        StepCause::Message { message: Message::Rows { .. }, .. } => Narration::new(
            format!("{me} receives ROWS and decides to sign on."),
            "Signing on is allowed no matter who else is on call.",
        )
        .phase(DECIDING),
        StepCause::Timer { .. } => Narration::new(
            format!("{me} sends COMMIT to mark itself as {status}."),
            format!(
                "The write set contains only {me}’s row. The COMMIT message includes the snapshot’s version number \
                 so that the database can \
                 check for conflicts."
            ),
        ),
        _ if step.ran_line(label::DONE) => {
            let status = if after.on_call { "on call" } else { "off call" };
            Narration::new(
                format!("{me} learns from the REPLY that its transaction committed, so it is now {status}."),
                "",
            )
            .caption(status)
        }
        _ if step.ran_line(label::BEGIN) => Narration::new(
            format!("{me} learns from the REPLY that its transaction aborted, so it retries with a new READ."),
            "The retry has to start from a fresh snapshot because the new data may lead to a different decision.",
        )
        .phase(READING)
        .caption("retries"),
        _ if step.ran_line(label::AGAIN) => Narration::new(
            format!("{me} learns that its transaction aborted, but it sends the same COMMIT again."),
            format!("{me} doesn’t take a new snapshot, so the database will find the same conflict."),
        ),
        _ => return None,
    })
}

fn database(step: &Step<'_>, before: &Database) -> Option<Narration> {
    let (me, from) = (step.me, step.sender()?);
    let StepCause::Message { message: &Message::Commit { snapshot, on_call }, .. } = step.cause else {
        let on_call = match before.doctors_on_call() {
            doctors if doctors.is_empty() => "no doctors".to_owned(),
            doctors => names(&doctors),
        };
        return Some(Narration::new(
            format!("{me} answers {from}’s READ with a ROWS message that lists {on_call} as on call."),
            format!(
                "The reply is a snapshot of the database at version {}. Reading it doesn’t lock any rows.",
                before.commits
            ),
        ));
    };
    let changed = before.rows.iter().filter(|(_, row)| row.written_at > snapshot);
    let writers: Vec<ProcessId> = changed.map(|(&doctor, _)| doctor).collect();
    let narration = if step.ran_line(label::ABORT) {
        Narration::new(
            format!("{me} rejects {from}’s COMMIT because {from}’s snapshot is out of date."),
            format!(
                "{from} read version {snapshot}, but {} changed the schedule afterward. To guarantee \
                 serializability, the database aborts any transaction with such a read-write conflict.",
                names(&writers)
            ),
        )
        .key(format!("{from} aborted"))
        .caption(format!("aborts {from}"))
    } else {
        let reason = if writers.is_empty() {
            format!("No row has changed since {from}’s snapshot, so there is no conflict.")
        } else {
            format!(
                "{} changed a row that {from} read, but the two write sets don’t overlap. Snapshot isolation’s \
                 first-committer-wins rule compares only write sets, so it allows write skew.",
                names(&writers)
            )
        };
        Narration::new(format!("{me} accepts {from}’s COMMIT and updates {from}’s row."), reason)
            .key(format!("{from} commits"))
            .caption(format!("marks {from} {} call", if on_call { "on" } else { "off" }))
    };
    Some(narration.compares(from, "read after commit", None))
}
