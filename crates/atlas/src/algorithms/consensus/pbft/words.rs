//! The narration of PBFT's steps. One step doesn't show who is Byzantine, so the text has to be true either way.

use super::view::{CATCHING_UP, CHECKPOINT, COMMITTING, PRE_PREPARING, PREPARING, VIEW_CHANGE, matching, step_tally};
use super::*;
use crate::algorithms::consensus::narration::{self, entry_phrase, message_name};
use crate::algorithms::words::with_reason;

type Step<'a> = StepView<'a, Pbft>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    match (step.before, step.after) {
        (None, Pbft::Gone) => Some(Narration::new(
            format!("{} restarts without its state and stays out of the protocol.", step.me),
            "It has forgotten which messages it sent, so it counts as faulty from now on.",
        )),
        (None, _) => Some(Narration::new(
            format!("The replicas start in view 0, with {A} as the primary."),
            "PBFT needs 3f + 1 replicas to tolerate f Byzantine faults. Any replica might be faulty, including the \
             primary.",
        )),
        (Some(Pbft::Replica(before)), Pbft::Replica(after)) => {
            let mut narration = view_change(step, after)
                .or_else(|| unassigned(step, after))
                .or_else(|| ignored(step))
                .or_else(|| normal(step, before, after))?;
            if !narration.is_routine
                && let Some(tally) = step_tally(step, before, after)
            {
                narration = narration.counts("Quorum", tally);
            }
            Some(narration.scope(format!("View {}", after.view)))
        }
        (_, Pbft::Client(after)) => ignored(step).or_else(|| client(step, after)),
        _ => ignored(step),
    }
}

/// A REQUEST to which the primary assigns no sequence number.
fn unassigned(step: &Step<'_>, after: &Replica) -> Option<Narration> {
    let StepCause::Message { from, message: Message::Request(command) } = step.cause else { return None };
    if step.ignore_reason() != Some(reason::NO_NUMBER_TO_ASSIGN) {
        return None;
    }
    let (me, view) = (step.me, after.view);
    let (headline, reason) = if after.is_changing_view {
        (
            format!("{me} can’t assign a sequence number to {from}’s REQUEST until view {view} has started."),
            "The new primary first needs a quorum of VIEW-CHANGE messages to find out which sequence numbers are \
             taken.",
        )
    } else if after.slots.values().any(|slot| slot.view == view && slot.request == Some(*command)) {
        (
            format!("{me} ignores {from}’s REQUEST because that request already has a sequence number."),
            "Clients retry and backups forward those retries, so the primary can get the same request several times.",
        )
    } else {
        (
            format!("{me} can’t assign a sequence number to {from}’s REQUEST until the next checkpoint is stable."),
            "The primary may use only a limited range of sequence numbers after the last stable checkpoint.",
        )
    };
    Some(with_reason(Narration::routine(headline), reason))
}

fn client(step: &Step<'_>, after: &RequestingClient) -> Option<Narration> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Request(request) => Narration::new(
            format!("{me} sends a REQUEST to the primary, {}, asking it to {}.", step.sent().next()?.0, request.text()),
            "The request is signed, so a faulty replica can delay or drop it but can’t alter it.",
        )
        .scope(format!("View {}", after.view)),
        StepCause::Timer { .. } => Narration::new(
            format!("{me} times out and broadcasts its REQUEST to every replica."),
            "The primary might be faulty. Once the backups know about the request, they will replace the primary \
             if the request isn’t executed in time.",
        )
        .caption("timeout"),
        StepCause::Message { from, message: Message::Reply { answer, view } } => {
            let (value, count) = (answer.value, after.replies.values().filter(|other| *other == answer).count());
            let narration = match step.ran_line(label::BELIEVE) {
                true => Narration::new(
                    format!("{me} receives {from}’s REPLY and accepts the result {value}."),
                    match count {
                        1 => format!(
                            "In this run, {me} trusts the first reply without comparing it with any other \
                             reply."
                        ),
                        _ => format!(
                            "{me} has f + 1 = {count} matching replies, so at least one of them must come from a \
                             correct replica."
                        ),
                    },
                )
                .key(format!("{me} accepts {value}"))
                .caption(format!("accepts {value}")),
                false => Narration::new(
                    format!("{me} receives a REPLY from {from} with the result {value}."),
                    format!("{from} might be faulty, so {me} waits until f + 1 replicas have sent the same result."),
                ),
            };
            narration.scope(format!("View {view}"))
        }
        _ => return None,
    })
}

fn view_change(step: &Step<'_>, after: &Replica) -> Option<Narration> {
    let (me, view, from) = (step.me, after.view, step.sender().unwrap_or(step.me));
    let narration = match step.cause {
        _ if step.ran_line(label::NEW_VIEW) => Narration::new(
            format!("{me} has a quorum of VIEW-CHANGE messages and sends NEW-VIEW for view {view}."),
            "Every request that was reported as prepared must keep its sequence number. The new primary attaches the \
             signed VIEW-CHANGE messages so that the backups can verify this.",
        )
        .key(format!("View {view} starts"))
        .caption("new primary"),
        StepCause::Timer { .. } if step.ran_line(label::VIEW_CHANGE) => Narration::new(
            format!("{me} times out and broadcasts a VIEW-CHANGE message for view {view}."),
            match after.view_changes.get(&view)?.get(&me)?.prepared.is_empty()
                && after.slots.values().any(|slot| slot.certificate.is_some())
            {
                true => format!(
                    "{me} suspects the primary. It has prepared a request, but in this run its VIEW-CHANGE message \
                     omits that request."
                ),
                false => "When a request isn’t executed in time, a replica leaves the view. It is supposed to list all \
                          of its prepared requests in its VIEW-CHANGE message."
                    .to_owned(),
            },
        )
        .caption("timeout"),
        _ if step.ran_line(label::JOIN_CHANGE) => Narration::new(
            format!("{me} receives a VIEW-CHANGE message from {from} and joins the change to view {view}."),
            format!(
                "{me} has VIEW-CHANGE messages from f + 1 replicas, so at least one correct replica has given up on the \
                 primary."
            ),
        ).caption("joins"),
        _ if step.ran_line(label::REJECT) => Narration::new(
            format!("{me} rejects {from}’s NEW-VIEW and broadcasts VIEW-CHANGE for view {view}."),
            format!(
                "{me} recomputes the list of requests from the attached VIEW-CHANGE messages and gets a different \
                 list, which proves that {from} is faulty."
            ),
        )
        .key("NEW-VIEW rejected")
        .caption("rejects"),
        _ if step.ran_line(label::ENTER) => Narration::new(
            format!("{me} verifies {from}’s NEW-VIEW message and enters view {view}."),
            format!(
                "NEW-VIEW agrees with the attached VIEW-CHANGE messages. If it carries over any requests, {me} sends \
                 PREPARE for them."
            ),
        ).caption(format!("enters view {view}")),
        StepCause::Message { message: Message::ViewChange(change), .. } if step.ran_line(label::COUNT_CHANGES) => {
            Narration::new(
                format!("{me} receives {from}’s VIEW-CHANGE message for view {}.", change.view),
                format!(
                    "Each replica joins the view change once it has f + 1 of these messages, and the next primary \
                     starts the view once it has 2f + 1. {me} has {} so far.",
                    after.view_changes.get(&change.view)?.len()
                ),
            )
        }
        _ => return None,
    };
    Some(narration.phase(VIEW_CHANGE))
}

fn normal(step: &Step<'_>, before: &Replica, after: &Replica) -> Option<Narration> {
    let StepCause::Message { from, message } = step.cause else { return None };
    let me = step.me;
    Some(match *message {
        Message::Request(command) if step.ran_line(label::PRE_PREPARE) => Narration::new(
            format!(
                "{me} assigns sequence number {} to {} and sends PRE-PREPARE.",
                after.last_number,
                entry_phrase(Some(command))
            ),
            "The primary chooses the order. The backups don’t trust the primary, because it could send each of them \
             a different order.",
        )
        .phase(PRE_PREPARING)
        .caption(format!("assigns seq {}", after.last_number)),
        Message::Request(_) if step.ran_line(label::REPLY_AGAIN) => {
            Narration::routine(format!("{me} has already executed this REQUEST, so it resends its REPLY."))
        }
        Message::Request(_) if step.ran_line(label::FORWARD) => Narration::new(
            format!("{me} forwards {from}’s REQUEST to {}.", step.sent().next()?.0),
            "Only the primary assigns sequence numbers. The backup keeps a timer running until the request is \
             executed.",
        ),
        Message::Request(_) => Narration::routine(format!("{me} records the REQUEST that {from} forwarded.")),
        Message::PrePrepare { view, number, request }
        | Message::Prepare { view, number, request }
        | Message::Commit { view, number, request } => {
            agreement(step, (from, message), (view, number), request, after)?
        }
        Message::Checkpoint { number, .. } if step.ran_line(label::STABLE) => Narration::new(
            format!("{me} receives {from}’s CHECKPOINT message and marks checkpoint {number} as stable."),
            format!(
                "There are 2f + 1 matching state digests, so at least f + 1 correct replicas have this state. {me} \
                 discards the messages that it logged up to this checkpoint."
            ),
        )
        .phase(CHECKPOINT)
        .key("Checkpoint stable")
        .caption("stable"),
        Message::Checkpoint { number, .. } => Narration::new(
            format!("{me} receives {from}’s CHECKPOINT message for sequence number {number}."),
            "The checkpoint becomes stable once 2f + 1 replicas have reported the same state digest.",
        )
        .phase(CHECKPOINT),
        Message::Missing { .. } if step.sent().next().is_some() => Narration::new(
            format!("{me} helps {from} catch up by sending EXECUTED for each request that {from} missed."),
            format!("{from}’s MISSING message asks which requests the other replicas have executed in the meantime."),
        ),
        Message::Missing { .. } => Narration::routine(format!(
            "{me} receives {from}’s MISSING message but hasn’t executed any requests that {from} missed."
        )),
        Message::Executed { .. } if after.last_executed() > before.last_executed() => Narration::new(
            // Reports that arrived earlier may confirm a request other than the one in this message.
            format!(
                "{me} catches up and executes {} at sequence number {}.",
                entry_phrase(*after.executed.get(before.executed.len())?),
                before.last_executed() + 1
            ),
            format!(
                "{me} has matching EXECUTED messages from f + 1 replicas, so at least one correct replica has \
                 executed this request."
            ),
        )
        .phase(CATCHING_UP)
        .key(format!("{me} catches up"))
        .caption("catches up"),
        Message::Executed { number, request } => Narration::new(
            format!("{from} reports executing {}, but {me} can’t execute it yet.", entry_phrase(request)),
            format!(
                "{from} might be lying, so {me} needs f + 1 matching EXECUTED messages for sequence number {number}. \
                 It also has to execute the requests in order."
            ),
        ),
        _ => return None,
    })
}

/// A step of the three phases that assign a sequence number to a request.
fn agreement(
    step: &Step<'_>,
    (from, message): (ProcessId, &Message),
    key @ (view, number): (u32, u32),
    request: SlotRequest,
    after: &Replica,
) -> Option<Narration> {
    let (me, name) = (step.me, message_name(message));
    let slot = after.slots.get(&number).filter(|slot| slot.view == view);
    let own = slot.map_or(request, |slot| slot.request);
    let (prepares, commits) = (matching(&after.prepares, key, own).len(), matching(&after.commits, key, own).len());
    let (prepares_needed, commits_needed) = (after.thresholds.prepares_needed, after.thresholds.needed);
    let receives = format!("{me} receives {from}’s {name} message for sequence number {number}.");
    Some(match (message, slot) {
        _ if step.ran_line(label::EXECUTE) => Narration::new(
            format!("{me} receives {from}’s {name}, executes {}, and sends a REPLY.", entry_phrase(own)),
            why_executed(step, number, commits),
        )
        .phase(COMMITTING)
        .key(format!("Seq {number} executed"))
        .caption("executes"),
        _ if step.ran_line(label::COMMITTED) && after.last_executed() < number => Narration::new(
            format!("{me} commits sequence number {number} after {from}’s {name} but can’t execute the request yet."),
            format!(
                "Requests are executed in order, and {me} hasn’t committed sequence number {} yet.",
                after.last_executed() + 1
            ),
        ),
        _ if step.ran_line(label::PREPARED) => Narration::new(
            format!("{me} receives {from}’s {name} and has enough PREPAREs, so it broadcasts COMMIT."),
            match prepares {
                1 => format!(
                    "In this run, a replica needs only the PRE-PREPARE and one PREPARE, but two messages can’t rule \
                     out a different request with sequence number {number}."
                ),
                _ => format!(
                    "The PRE-PREPARE and {prepares} matching PREPAREs form a prepared certificate, which is meant to \
                     rule out any other request with sequence number {number} in this view."
                ),
            },
        )
        .phase(COMMITTING)
        .caption("prepared"),
        (Message::PrePrepare { .. }, _) if step.ran_line(label::PREPARE) => Narration::new(
            format!("{me} accepts {from}’s PRE-PREPARE and broadcasts PREPARE."),
            format!(
                "{me} needs PREPAREs from {prepares_needed} of the {} backups to confirm that sequence number {number} \
                 is assigned to {}. Its own PREPARE counts as one of them.",
                after.thresholds.total - 1,
                entry_phrase(request)
            ),
        )
        .phase(PREPARING),
        (Message::PrePrepare { .. }, _) => {
            Narration::routine(format!("{me} holds {from}’s PRE-PREPARE until it receives NEW-VIEW for view {view}."))
        }
        (_, None) => Narration::new(
            receives,
            format!("{me} has no PRE-PREPARE for that sequence number in view {view}, so it just stores the message."),
        ),
        _ if own != request => Narration::new(
            format!("{from}’s {name} message for sequence number {number} doesn’t match {me}’s log."),
            format!(
                "{from} has {} at that sequence number, but {me} has {}. Only matching messages count toward a quorum.",
                entry_phrase(request),
                entry_phrase(own)
            ),
        )
        .compares(me, "numbers", number)
        .compares(from, "numbers", number),
        (Message::Prepare { .. }, Some(slot)) if slot.is_prepared => Narration::routine(format!(
            "{from}’s PREPARE arrives after {me} has already prepared sequence number {number}."
        )),
        (Message::Prepare { .. }, _) => Narration::new(
            receives,
            format!(
                "{me} needs matching PREPAREs from {prepares_needed} of the {} backups and has {prepares} so far.",
                after.thresholds.total - 1
            ),
        ),
        (_, Some(slot)) if slot.is_committed => Narration::routine(format!(
            "{from}’s COMMIT arrives after {me} has already committed sequence number {number}."
        )),
        (_, Some(slot)) if !slot.is_prepared => Narration::new(
            receives,
            format!("{me} stores the message but can’t commit a request that it hasn’t prepared itself."),
        ),
        _ => Narration::new(
            receives,
            format!("{me} needs {commits_needed} matching COMMITs and has {commits} so far, including its own."),
        ),
    })
}

/// Explains why a replica may execute the request with this sequence number.
fn why_executed(step: &Step<'_>, number: u32, commits: usize) -> String {
    let me = step.me;
    match commits {
        _ if step.ran_line(label::STABLE) => {
            "The request is committed. Executing it also produces a checkpoint, which immediately becomes \
             stable."
                .to_owned()
        }
        _ if step.ran_line(label::PREPARED) && commits < 3 => format!(
            "In this run, {me} executes the request as soon as it is prepared, without waiting for a quorum \
             of COMMITs."
        ),
        _ if step.sent().any(|(_, message)| matches!(message, Message::Checkpoint { .. })) => format!(
            "{me} has a quorum of {commits} matching COMMITs, including its own. It has also reached the next \
             periodic checkpoint, so it broadcasts CHECKPOINT."
        ),
        _ => format!(
            "{me} has a quorum of {commits} matching COMMITs, including its own. This is meant to ensure that \
             the request keeps sequence number {number} even if the primary is replaced."
        ),
    }
}

/// Narrates an ignored event, and explains the common cases.
fn ignored(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let reason = match step.ignore_reason()? {
        reason::DUPLICATE_ANSWER => {
            format!(
                "Every replica replies, but {me} can’t wait for all of them, because a faulty one might stay silent."
            )
        }
        reason::ALREADY_EXECUTED => {
            format!("{me} asked every replica for the requests that it missed, and it no longer needs this answer.")
        }
        reason::OLD_CHECKPOINT => {
            format!("Only 2f + 1 matching CHECKPOINT messages are needed, so {me} didn’t have to wait for this one.")
        }
        _ => String::new(),
    };
    Some(with_reason(narration::ignored(step)?, reason))
}
