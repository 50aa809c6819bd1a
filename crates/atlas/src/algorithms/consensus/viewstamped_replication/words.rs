//! The narration of the steps of Viewstamped Replication.

use super::view::{COMMITTING, RECOVERY, STATE_TRANSFER, VIEW_CHANGE};
use super::*;
use crate::algorithms::consensus::narration::{self, message_name};
use crate::algorithms::replication::words::command_text;
use crate::algorithms::words::with_reason;

type Step<'a> = StepView<'a, ViewstampedReplication>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    if let StepCause::Start = step.cause {
        return Some(Narration::new(
            format!("The replicas start in view 0, with {A} as the primary."),
            "The view number determines which replica is the primary and which ones are backups. Replicas keep their \
             state only in memory.",
        ));
    }
    let (narration, view) = match (step.before, step.after) {
        // A client's view number may be out of date, so it doesn't label the step.
        (_, ViewstampedReplication::Client { .. }) => return ignored(step).or_else(|| client(step)),
        (before, ViewstampedReplication::Replica(after)) => {
            let before = match before {
                Some(ViewstampedReplication::Replica(before)) => before,
                _ => after,
            };
            let narration = match step.cause {
                _ if step.ignore_reason().is_some() => ignored(step),
                StepCause::Message { from, message } => normal(step, from, message, (before, after))
                    .or_else(|| view_change(step, from, message, (before, after)))
                    .or_else(|| catch_up(step, from, message, (before, after))),
                _ => Some(local(step, after)),
            }?;
            if after.status == Status::Recovering {
                return Some(narration.scope("View unknown"));
            }
            (narration, after.view)
        }
    };
    Some(narration.scope(format!("View {view}")))
}

fn client(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match step.cause {
        StepCause::Request(request) => Narration::new(
            format!("{me} sends a REQUEST to {}, asking it to {}.", step.sent().next()?.0, request.text()),
            "Clients number their requests and send each one to the replica that they believe is the primary.",
        ),
        StepCause::Timer { .. } => Narration::new(
            format!("{me} times out and resends its REQUEST to every replica."),
            "The primary may have changed. The request keeps its number, so it won’t be executed twice.",
        )
        .caption("retries"),
        StepCause::Message { from, message: Message::Reply { answer, .. } } => Narration::new(
            format!("{me} receives {from}’s REPLY with the value {}.", answer.value),
            "The primary replies only after the operation is committed, which means that a majority has logged it in \
             this view.",
        )
        .caption("done"),
        _ => Narration::new(format!("{me} restarts and remembers only its latest request number."), ""),
    })
}

/// A replica's step that no message caused.
fn local(step: &Step<'_>, after: &Replica) -> Narration {
    let me = step.me;
    match step.cause {
        StepCause::Timer { timer: Timer::PrimarySilent, .. } => Narration::new(
            format!("{me} times out and sends a STARTVIEWCHANGE message for view {}.", after.view),
            format!(
                "{me} suspects that the primary has failed, so it stops accepting messages from the old view. \
                 The role of primary rotates, and {} is next.",
                after.primary()
            ),
        )
        .caption("timeout"),
        StepCause::Timer { timer: Timer::HeartbeatDue, .. } => {
            Narration::routine(match after.commit < after.log.len() {
                true => format!(
                    "{me} resends the PREPARE message for operation {}, which isn’t committed yet.",
                    after.log.len()
                ),
                false => format!("{me} is idle, so it sends its commit number in a COMMIT heartbeat."),
            })
        }
        StepCause::Timer { .. } => {
            Narration::routine(format!("{me} is still recovering, so it sends its RECOVERY message again."))
        }
        _ if after.status == Status::Recovering => Narration::new(
            format!("{me} restarts with no saved state and sends a RECOVERY message."),
            format!(
                "{me} may have forgotten operations that it acknowledged, so it can’t join any quorum until it has \
                 recovered its state from the other replicas."
            ),
        ),
        _ => Narration::new(
            format!("{me} restarts with an empty log and immediately rejoins in view 0."),
            format!(
                "The recovery protocol is disabled, so {me} counts toward quorums even though it has forgotten the \
                 operations that it acknowledged."
            ),
        )
        .phase(RECOVERY),
    }
}

/// The operations that were executed in this step.
fn executed((before, after): (&Replica, &Replica)) -> Option<String> {
    match after.log.0.get(before.commit as usize..after.commit as usize)? {
        [] => None,
        [command] => Some(command_text(command)),
        commands => Some(format!("{} operations", commands.len())),
    }
}

fn normal(step: &Step<'_>, from: ProcessId, message: &Message, states: (&Replica, &Replica)) -> Option<Narration> {
    let (me, (before, after)) = (step.me, states);
    Some(match message {
        _ if step.ran_line(label::GET_STATE) => return None,
        Message::Request(_) if step.ran_line(label::REPLY_AGAIN) => Narration::new(
            format!("{me} recognizes {from}’s REQUEST as a duplicate and resends the REPLY."),
            "The client table records each client’s latest executed request, so the primary returns the saved \
             result without executing the request again.",
        )
        .phase(COMMITTING)
        .key("Duplicate request")
        .caption("duplicate"),
        Message::Request(command) => Narration::new(
            format!(
                "{me} adds {} to its log as operation {} and sends PREPARE.",
                command_text(command),
                after.log.len()
            ),
            "The primary gives each request the next op number. It waits for a majority to log the operation before \
             executing it.",
        )
        .phase(view::PREPARING),
        Message::Prepare { op, .. } if after.log.len() == before.log.len() => {
            Narration::routine(format!("{me} already has operation {op}, so it just sends {from} another PREPAREOK."))
        }
        Message::Prepare { op, .. } => Narration::new(
            format!("{me} receives {from}’s PREPARE, logs operation {op}, and replies with PREPAREOK."),
            match executed(states) {
                Some(what) => {
                    format!("The PREPARE also says which operations are committed, so {me} can execute {what}.")
                }
                None => "Backups log operations strictly in order, so a PREPAREOK also covers all earlier operations."
                    .to_owned(),
            },
        ),
        Message::PrepareOk { op, .. } => match executed(states) {
            Some(what) => Narration::new(
                format!("{me} receives {from}’s PREPAREOK and commits {what}."),
                format!(
                    "Operation {} has now been logged by a majority, and that majority overlaps every view change \
                     quorum. {me} executes the operation and sends the client a REPLY.",
                    after.commit
                ),
            )
            .phase(COMMITTING)
            .key(format!("Op {} committed", after.commit))
            .caption("commit"),
            None => Narration::new(
                format!("{me} receives {from}’s PREPAREOK for operation {op}."),
                format!(
                    "It now has {} of the {} acknowledgments that it needs, including its own.",
                    after.holders(*op).len(),
                    after.group.majority()
                ),
            ),
        },
        Message::Commit { .. } => match executed(states) {
            Some(what) => Narration::new(
                format!("{me} receives {from}’s COMMIT and executes {what}."),
                "Backups execute an operation only after they learn that the primary has committed it.",
            )
            .phase(COMMITTING)
            .caption("executes"),
            None => Narration::routine(format!("{me} receives {from}’s COMMIT heartbeat and resets its timer.")),
        },
        _ => return None,
    })
}

fn view_change(step: &Step<'_>, from: ProcessId, message: &Message, states: (&Replica, &Replica)) -> Option<Narration> {
    let (me, (before, after)) = (step.me, states);
    let (view, primary, majority) = (after.view, after.primary(), after.group.majority());
    let narration = match message {
        Message::StartViewChange { .. } if step.ran_line(label::SEND_LOG) => Narration::new(
            match primary == me {
                true => format!("{me} receives {from}’s STARTVIEWCHANGE and starts collecting logs for view {view}."),
                false => format!("{me} receives {from}’s STARTVIEWCHANGE and sends DOVIEWCHANGE to {primary}."),
            },
            format!(
                "{me} now has STARTVIEWCHANGE messages for view {view} from a majority, including itself. Each \
                 replica that reaches this point sends its log to the new primary."
            ),
        ),
        Message::StartViewChange { .. } => Narration::new(
            format!("{me} receives {from}’s STARTVIEWCHANGE message for view {view}."),
            match after.heard.contains(&from) {
                true => format!(
                    "{me} has {} of the {majority} STARTVIEWCHANGE messages that it needs before it can send its \
                     log to the new primary.",
                    after.heard.len()
                ),
                false => format!(
                    "The crash vectors show that {from} has crashed since it sent this message, so {me} doesn’t count \
                     it."
                ),
            },
        ),
        Message::DoViewChange { state, .. } if step.ran_line(label::START_VIEW) => {
            let own = before.state();
            let reported = before.states.values().chain([state, &own]);
            let newest = reported.max_by_key(|state| (state.last_normal, state.log.len()))?;
            Narration::new(
                format!("{me} receives {from}’s DOVIEWCHANGE, starts view {view} as primary, and sends STARTVIEW."),
                match newest.log == after.log {
                    true => format!(
                        "{me} has logs from a majority. It adopts the log that was in use in the most recent view. If \
                         there is a tie, it picks the longest log."
                    ),
                    false => format!(
                        "In this run, {me} adopts the longest log, even though one of the shorter logs is from a later \
                         view."
                    ),
                },
            )
            .key(format!("View {view} starts"))
            .caption("new primary")
        }
        Message::DoViewChange { .. } => Narration::new(
            format!(
                "{me} receives {from}’s DOVIEWCHANGE and now has {} of the {majority} logs that it needs.",
                after.states.len()
            ),
            "The new primary needs logs from a majority to be sure that it sees every committed operation.",
        ),
        Message::StartView(_) => Narration::new(
            format!("{me} receives {from}’s STARTVIEW, adopts {from}’s log, and becomes a backup in view {view}."),
            "Each backup replaces its log with the new primary’s log and sends PREPAREOK if that log contains \
             uncommitted operations.",
        ),
        _ => return None,
    };
    Some(narration.phase(VIEW_CHANGE))
}

/// A step of state transfer or recovery.
fn catch_up(step: &Step<'_>, from: ProcessId, message: &Message, states: (&Replica, &Replica)) -> Option<Narration> {
    let (me, (before, after)) = (step.me, states);
    Some(match message {
        Message::Prepare { view, .. } | Message::Commit { view, .. } => Narration::new(
            format!("{from}’s {} shows that {me} is behind, so {me} sends GETSTATE.", message_name(message)),
            match (before.is_normal_in(*view), after.is_normal_in(*view)) {
                (true, _) => format!(
                    "{me} is missing operation {}. It can’t acknowledge anything past a gap, so it starts a state \
                     transfer.",
                    after.log.len() + 1
                ),
                (false, true) => format!(
                    "{me} missed the start of view {view}. As in the paper, it discards the log entries after its \
                     commit number and enters that view without waiting for the reply."
                ),
                (false, false) => format!(
                    "{me} missed the start of view {view}. It keeps its current log until the state transfer is \
                     complete."
                ),
            },
        )
        .phase(STATE_TRANSFER)
        .caption(if after.log.len() < before.log.len() { "truncates log" } else { "" }),
        Message::GetState { after: op, .. } => Narration::new(
            format!("{me} answers {from}’s GETSTATE request with a NEWSTATE message."),
            format!("The reply contains {me}’s log from operation {} onward, along with its commit number.", op + 1),
        ),
        Message::NewState { .. } => Narration::new(
            format!("{me} receives a NEWSTATE message from {from} and catches up to operation {}.", after.log.len()),
            "Its log no longer has a gap, so it can acknowledge operations again.",
        )
        .phase(STATE_TRANSFER)
        .key(format!("{me} catches up"))
        .caption("caught up"),
        Message::Recovery { .. } => Narration::new(
            format!("{me} answers {from}’s RECOVERY message with a RECOVERYRESPONSE."),
            match after.is_primary() {
                true => {
                    format!("{me} is the primary, so it sends its log and commit number as well as its view number.")
                }
                false => format!("{me} is a backup, so it sends only its view number."),
            },
        ),
        Message::RecoveryResponse { .. } if step.ran_line(label::RECOVER) => Narration::new(
            format!("{me} receives {from}’s RECOVERYRESPONSE and finishes recovering in view {}.", after.view),
            format!(
                "{me} has responses from a majority, including the primary, {}. It adopts the primary’s log and \
                 becomes a backup.",
                after.primary()
            ),
        )
        .phase(RECOVERY)
        .key(format!("{me} recovered"))
        .caption("recovered"),
        Message::RecoveryResponse { .. } => Narration::new(
            format!("{me} receives {from}’s RECOVERYRESPONSE and keeps waiting."),
            format!(
                "{me} needs responses from {} other replicas, and one of them must be the primary of the latest view \
                 they report.",
                after.group.majority()
            ),
        ),
        _ => return None,
    })
}

/// Narrates an ignored event, and explains the common cases.
fn ignored(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let reason = match (step.ignore_reason()?, &step.cause) {
        (reason::OPERATION_COMMITTED, _) => {
            format!("{me} needed only a majority, including itself, so it didn’t have to wait for this backup.")
        }
        (reason::NOT_PRIMARY, StepCause::Message { message: Message::Request(_), .. }) => {
            "The client can’t be sure which replica is the primary, so it sends its retries to all of them.".to_owned()
        }
        (reason::REQUEST_IN_LOG, _) => {
            format!("{me} can’t reply yet, because it is still waiting for a majority to log the operation.")
        }
        _ => String::new(),
    };
    Some(with_reason(narration::ignored(step)?, reason))
}
