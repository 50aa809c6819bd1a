//! Steps of primary-backup replication in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{names, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, PrimaryBackup>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match (step.after, step.before) {
        _ if step.ignore_reason().is_some() => tell_ignored(step, from),
        (PrimaryBackup::Server(after), Some(PrimaryBackup::Server(before))) => tell_server(step, from, before, after),
        (PrimaryBackup::Server(after), _) => tell_server(step, from, after, after),
        (PrimaryBackup::ViewService(after), Some(PrimaryBackup::ViewService(before))) => {
            tell_view_service(step, from, before, after)
        }
        (PrimaryBackup::Client { client: after, view }, Some(PrimaryBackup::Client { client: before, .. })) => {
            tell_client(step, from, (before, after), view.as_ref())
        }
        _ => None,
    }
}

fn tell_server(step: &StepView<'_, PrimaryBackup>, from: ProcessId, before: &Server, after: &Server) -> Option<String> {
    let me = step.me;
    let backups = after.view.iter().flat_map(|view| &view.backups);
    let clients: Set<ProcessId> =
        step.sent().filter(|(_, message)| matches!(message, Message::Reply(_))).map(|(to, _)| to).collect();
    let clients = names(&clients);
    let receiver_of =
        |predicate: fn(&Message) -> bool| step.sent().find(|(_, message)| predicate(message)).map(|(to, _)| to);
    let watcher = receiver_of(|message| matches!(message, Message::Ping(_) | Message::Join));
    Some(match step.cause {
        _ if step.ran_line(label::ACKNOWLEDGE_VIEW) && step.ran_line(label::LEAD) => {
            format!("{from} makes {me} the primary, and there is no backup.")
        }
        _ if step.ran_line(label::ACKNOWLEDGE_VIEW) && step.ran_line(label::REPLY) => {
            format!("All backups have {me}’s whole log: {me} tells {} and answers {clients}.", watcher?)
        }
        _ if step.ran_line(label::ACKNOWLEDGE_VIEW) => {
            format!("All backups have {me}’s whole log: {me} tells {} so.", watcher?)
        }
        _ if step.ran_line(label::REQUEST) => match backups.count() {
            _ if after.log.len() == before.log.len() => {
                format!("{from}’s request is in {me}’s log already: {me} does not carry it out twice.")
            }
            0 => format!("{me} has no backup to wait for: {me} answers {from} at once."),
            _ if step.ran_line(label::REPLY) => {
                format!("{me} answers {from} at once, before any backup has the request.")
            }
            _ => format!("The backups must have {from}’s request first: {me} sends them its log."),
        },
        StepCause::Message { message: Message::Request(_), .. } => {
            format!("{me} asks nobody and answers {from} from its own log.")
        }
        _ if step.ran_line(label::REPLY) => {
            format!("All backups have {clients}’s request now: {me} answers {clients}.")
        }
        _ if step.ran_line(label::ACK) => {
            let is_lagging =
                |backup: &&ProcessId| after.acked.get(*backup).is_none_or(|length| *length < after.log.len());
            let missing: Vec<&ProcessId> = backups.filter(is_lagging).collect();
            match missing.is_empty() {
                true => format!("{from} has {me}’s log: now all backups have the same log."),
                false if missing.contains(&&from) => {
                    format!("{from} has {me}’s log as it was before: {me} still waits for {}.", names(missing))
                }
                false => format!("{from} has {me}’s log: {me} still waits for {}.", names(missing)),
            }
        }
        StepCause::Message { message: Message::Update { view, .. }, .. } => match view.number < before.latest_view {
            true => format!("{from} is no longer the primary, but {me} takes over its log anyway."),
            false => format!("{from} is the primary: {me} takes over its log and says so."),
        },
        _ if step.ran_line(label::PING) => format!("{me} is up and tells {} so.", watcher?),
        _ if step.ran_line(label::JOIN) => format!("{me} is up, but has no data: {me} tells {} so.", watcher?),
        _ if step.ran_line(label::LEAD) && before.is_primary => {
            format!("{from} has changed the group: {me} stays the primary and sends its log to all backups.")
        }
        _ if step.ran_line(label::LEAD) => {
            format!("{from} makes {me} the primary: {me} tells the clients and sends its log to the backups.")
        }
        _ if step.ran_line(label::VIEW) => {
            format!("{from} says that {} is the primary: {me} is a backup.", after.view.as_ref()?.primary)
        }
        _ => return None,
    })
}

fn tell_view_service(
    step: &StepView<'_, PrimaryBackup>,
    from: ProcessId,
    before: &ViewService,
    after: &ViewService,
) -> Option<String> {
    let (me, waited) = (step.me, timer_duration(step));
    let view = after.view.as_ref();
    let primary = view.map(|view| view.primary);
    let changes_view = step.ran_line(label::CHANGE_VIEW);
    if let StepCause::Timer { timer: Timer::Silent(silent), .. } = step.cause {
        let silence = format!("No sign of {silent} for {waited}");
        let can_lead = |server| after.up.contains(&server) && after.complete.contains(&server);
        return match view?.servers().any(|server| server == silent) {
            false if changes_view && primary != before.view.as_ref().map(|view| view.primary) => {
                Some(format!("{silence}: {me} makes {} the primary.", primary?))
            }
            false if changes_view => Some(format!("{silence}: {me} tells {} to go on without {silent}.", primary?)),
            true if !changes_view && !view?.servers().any(can_lead) => {
                Some(format!("{silence}, but nobody else has all data: no one may lead."))
            }
            true if !changes_view => Some(format!("{silence}, but {me} does not watch backups here.")),
            _ => None,
        };
    }
    Some(match view {
        Some(_) if changes_view && before.view.is_none() => {
            format!("{from} is the first server that says that it is up: {me} makes {from} the primary.")
        }
        Some(View { primary, backups, .. }) if changes_view => match backups.contains(&from) {
            true => format!("{from} is up: {me} makes {from} a backup of {primary}."),
            false => format!("{from} is up: {me} makes a new group, with {primary} as the primary."),
        },
        Some(view) if step.ran_line(label::ACKNOWLEDGED) => match view.backups.is_empty() {
            true => format!("{from} is alone in the group: only {from} has all data."),
            false => format!("{from} and all its backups have the same log: now each of them may take over."),
        },
        _ if step.ran_line(label::JOINED) => format!("{from} is up, but has no data: {me} notes it."),
        _ if step.ran_line(label::HEARD) => format!("{from} is up: {me} starts to wait for its next sign."),
        _ => return None,
    })
}

fn tell_client(
    step: &StepView<'_, PrimaryBackup>,
    from: ProcessId,
    (before, after): (&Client, &Client),
    view: Option<&View>,
) -> Option<String> {
    let me = step.me;
    Some(match (&step.cause, view) {
        (StepCause::Request(_), None) => {
            format!("{me} does not know who the primary is: {me} asks all servers.")
        }
        (StepCause::Request(request), Some(View { primary, .. })) => {
            format!("{me} wants to {}: {me} asks {primary}, the primary.", request.text())
        }
        _ if step.ran_line(label::ASK_AGAIN) && after.open.is_some() => {
            format!("{from} says that {from} is the primary: {me} asks {from} again.")
        }
        _ if step.ran_line(label::ASK_AGAIN) => {
            format!("{from} says that {from} is the primary: {me} will ask {from} from now on.")
        }
        (StepCause::Message { message: Message::Reply(answer), .. }, _) => match before.open? {
            Request::Write(value) => format!("{from} has answered: {me} knows that {value} is written."),
            Request::Read => format!("{from} has answered: {me} reads {}.", answer.value),
        },
        _ => return None,
    })
}

fn tell_ignored(step: &StepView<'_, PrimaryBackup>, from: ProcessId) -> Option<String> {
    let me = step.me;
    Some(match step.ignore_reason()? {
        _ if step.ran_line(label::REFUSE) => format!("{from} is no longer the primary: {me} refuses its log."),
        reason::OLD_VIEW => {
            format!("{from}’s answer comes too late: the group has changed since.")
        }
        reason::NOT_PRIMARY => format!("{me} is not the primary: {me} does not answer {from}."),
        reason::VIEW_ALREADY_KNOWN => format!("{from} repeats who is the primary: {me} knows that already."),
        reason::STATE_LOST => {
            format!("{from} wants {me} to lead, but {me} has lost its data and cannot.")
        }
        reason::DUPLICATE_ANSWER => {
            format!("{from}’s answer comes a second time: {me} has its answer already.")
        }
        reason::KNOWS_LATER_VIEW => {
            format!("{from} says that {from} is the primary, but {me} knows a later one.")
        }
        _ => return None,
    })
}
