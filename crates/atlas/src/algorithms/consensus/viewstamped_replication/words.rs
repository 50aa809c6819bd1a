//! Steps of Viewstamped Replication in words, for somebody who watches a run.

use super::*;
use crate::algorithms::{replication::words::command_text, words::timer_duration};

type VrStep<'a> = StepView<'a, ViewstampedReplication>;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &VrStep<'_>) -> Option<String> {
    let me = step.me;
    if matches!(step.cause, StepCause::Start) {
        return Some("All begin in view 0, whose primary is A. No replica has a disk.".to_owned());
    }
    let ViewstampedReplication::Replica(after) = step.after else { return tell_client(step) };
    let Some(ViewstampedReplication::Replica(before)) = step.before else {
        return Some(match after.status {
            Status::Recovering => {
                format!("{me} is back and has forgotten everything: it asks the others before it takes part.")
            }
            _ => format!("{me} is back and has forgotten everything, but here it takes part at once."),
        });
    };
    let (view, timeout) = (after.view, timer_duration(step));
    Some(match step.cause {
        StepCause::Timer { timer, is_early: early, .. } => match timer {
            Timer::PrimarySilent if before.status == Status::ViewChange => {
                format!("{me} has waited in vain for view {}: it calls for view {view}.", before.view)
            }
            Timer::PrimarySilent if early => {
                format!("{me} loses patience with {}: it calls for view {view}.", before.primary())
            }
            Timer::PrimarySilent => format!("No word from the primary for {timeout}: {me} calls for view {view}."),
            Timer::HeartbeatDue if after.commit < after.log.len() => {
                format!("Operation {} still lacks a majority: {me} sends it again.", after.log.len())
            }
            Timer::HeartbeatDue => {
                format!("No new request: {me} tells the backups that it is up, and what is committed.")
            }
            Timer::RetryDue => format!("{me} still lacks answers that it needs to recover: it asks again."),
        },
        StepCause::Message { from, message } => match step.ignore_reason() {
            Some(reason) => tell_ignored(after, from, message, reason),
            None => tell_message(step, before, after, from, message)?,
        },
        _ => return None,
    })
}

fn tell_client(step: &VrStep<'_>) -> Option<String> {
    let me = step.me;
    Some(match (&step.cause, step.indications().next()) {
        (StepCause::Request(request), _) => {
            format!(
                "{me} wants to {}: it asks {}, the primary as far as it knows.",
                request.text(),
                step.sent().next()?.0
            )
        }
        (StepCause::Timer { .. }, _) => {
            format!("{me} has no answer, and the primary may have changed: it asks all replicas.")
        }
        (_, Some(Indication::Returns(answer))) => format!("{me} has its answer: it reads {}.", answer.value),
        (_, Some(Indication::Written(answer))) => {
            format!("{me} has its answer: its write of {} is committed.", answer.value)
        }
        (StepCause::Message { from, .. }, _) => {
            format!("{me} no longer waits for this answer: {from}’s reply changes nothing.")
        }
        _ => return None,
    })
}

fn tell_ignored(after: &Replica, from: ProcessId, message: &Message, reason: &str) -> String {
    let (me, view) = (after.me, after.view);
    let explanation = match (reason, message) {
        (reason::RECOVERING, _) => format!("{me} does not know yet what it has forgotten"),
        (reason::OLD_VIEW, _) => format!("{me} has gone on to view {view}"),
        (reason::VIEW_STARTED, _) => format!("{me} works in view {view} already"),
        (reason::NOT_NORMAL, _) => format!("{me} is between two views"),
        (reason::NOT_PRIMARY, _) => format!("{me} is not the primary"),
        (_, Message::Request(_)) => format!("{me} has this request already, or a later one"),
        (_, Message::PrepareOk { op, .. }) => format!("Operation {op} has its majority at {me} already"),
        (_, Message::StartViewChange { .. }) => format!("{me} knows already that a majority wants view {view}"),
        (_, Message::RecoveryResponse { .. }) => format!("That recovery of {me} is over"),
        _ => format!("{me}’s log has changed since it asked"),
    };
    format!("{explanation}: {from}’s message changes nothing.")
}

fn tell_message(
    step: &VrStep<'_>,
    before: &Replica,
    after: &Replica,
    from: ProcessId,
    message: &Message,
) -> Option<String> {
    let (me, replica_count, majority, primary) = (after.me, after.group.0, after.group.majority(), after.primary());
    let (view, sender_count) = (message.view().unwrap_or(after.view), after.heard.len());
    Some(match message {
        _ if step.ran_line(label::HEAR) && !step.ran_line(label::RECOVER) && !after.heard.contains(&from) => {
            match step.ran_line(label::LEAVE_VIEW) {
                true => format!(
                    "{me} calls for view {view} too, but does not count {from}, which may have crashed and forgotten its call."
                ),
                false => format!("{from} may have said this before a crash, and forgotten it: {me} does not count it."),
            }
        }
        _ if step.ran_line(label::GET_STATE) => match (before.is_normal_in(view), after.is_normal_in(view)) {
            (true, _) => {
                format!("{from}’s message shows that {me} has missed an operation: {me} asks for what it lacks.")
            }
            (_, true) => {
                format!("{me} hears of view {view}: it drops all that it has not executed, and only then asks {from}.")
            }
            _ => format!(
                "{me} has missed the start of view {view}: it asks for {from}’s log, and keeps its own until then."
            ),
        },
        Message::Request(command) if step.ran_line(label::PREPARE) => format!(
            "{me} is the primary: it makes {} operation {}, and sends it to the backups.",
            command_text(command),
            after.log.len()
        ),
        Message::Request(_) => {
            format!("{me}’s client table says that this request is done: {me} only repeats the answer.")
        }
        Message::Prepare { op, .. } if *op <= before.log.len() => {
            format!("{me} has operation {op} already, and tells {from} so.")
        }
        Message::Prepare { command, .. } => {
            format!("{} is next in order: {me} adds it to its log, and tells {from}.", command_text(command))
        }
        Message::PrepareOk { .. } if step.ran_line(label::COMMIT) => {
            format!(
                "{majority} of {replica_count} have operation {}, a majority: {me} commits it, and answers the client.",
                after.commit
            )
        }
        Message::PrepareOk { op, .. } => {
            format!("{from} has operation {op} too: {me} waits until {majority} of {replica_count} have it.")
        }
        Message::Commit { commit, .. } if after.commit > before.commit => {
            format!("{from} says that operation {commit} is committed: {me} executes it too.")
        }
        Message::Commit { .. } => format!("{me} hears that {from} is up, and so stays in view {view}."),
        Message::StartViewChange { .. } => match (step.ran_line(label::SEND_LOG), primary == me) {
            (true, true) => {
                format!(
                    "{sender_count} of {replica_count} want view {view}, in which it is {me}’s turn: {me} waits for their logs."
                )
            }
            (true, false) => format!(
                "{sender_count} of {replica_count} want view {view}, a majority: {me} sends its log to {primary}, whose turn it is."
            ),
            (false, _) => {
                format!("{from} wants view {view}, and so does {me}: it waits until {majority} of {replica_count} do.")
            }
        },
        Message::DoViewChange { state, .. } if step.ran_line(label::START_VIEW) => {
            let own_state = before.state();
            let states = before.states.iter().chain([(&from, state), (&me, &own_state)]);
            let (owner, latest) = states.max_by_key(|(_, state)| (state.last_normal, state.log.len()))?;
            match latest.log == after.log {
                true => format!(
                    "{me} has {majority} of {replica_count} logs, and none is more recent than {owner}’s: with that it starts view {view}."
                ),
                false => {
                    format!("{me} starts view {view} with the longest log, although {owner}’s is of a later view.")
                }
            }
        }
        Message::DoViewChange { .. } => {
            format!("{me} has {from}’s log: it needs {majority} of {replica_count} to miss nothing that is committed.")
        }
        Message::StartView(_) => format!("{from} has started view {view}: {me} takes {from}’s log, and is its backup."),
        Message::GetState { after: skipped, .. } => {
            format!("{from} is behind: {me} sends it the log from operation {} on.", skipped + 1)
        }
        Message::NewState { .. } => format!("{from} has sent what was missing: {me} has caught up in view {view}."),
        Message::Recovery { .. } if after.is_primary() => {
            format!("{me} is the primary: it tells {from} its view, and sends its log.")
        }
        Message::Recovery { .. } => format!("{me} is a backup: it tells {from} only that it is in view {view}."),
        Message::RecoveryResponse { .. } if step.ran_line(label::RECOVER) => format!(
            "The majority’s latest view is {}: {me} takes the log of its primary {primary}, and is a backup.",
            after.view
        ),
        Message::RecoveryResponse { .. } if sender_count < majority => {
            format!("{from} may have missed a view change: {me} waits until {majority} others have answered.")
        }
        Message::RecoveryResponse { .. } => {
            format!(
                "{me} has no log from the primary of view {}, the latest: it must wait.",
                after.latest_reported_view()
            )
        }
        Message::Reply { .. } => return None,
    })
}
