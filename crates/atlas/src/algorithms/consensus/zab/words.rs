//! The narration of Zab's steps.

use super::view::{BROADCAST, DISCOVERY, SYNCHRONIZATION};
use super::*;
use crate::algorithms::consensus::narration::{ignored, message_name};
use crate::algorithms::replication::words::command_text;
use crate::algorithms::words::with_reason;

type Step<'a> = StepView<'a, Zab>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let narration = match step.cause {
        StepCause::Message { from, .. } if step.ran_line(label::ESTABLISH) => established(step, from),
        StepCause::Message { from, message: Message::Invite } if step.ignore_reason().is_some() => {
            declines(step, from)?
        }
        StepCause::Message { from, message } => {
            ignored(step).or_else(|| discovery(step, from, message)).or_else(|| broadcast(step, from, message))?
        }
        _ => local(step)?,
    };
    // The table would otherwise go on showing a former leader's ACK-E quorum.
    let has_no_tally = matches!(step.after.phase, Phase::Looking | Phase::Following { .. });
    let may_have_led =
        step.before.is_none_or(|before| matches!(before.phase, Phase::Leading { .. } | Phase::Discovering { .. }));
    let narration = if has_no_tally && may_have_led { narration.counts("Quorum", StateCell::Blank) } else { narration };
    // The number of the next epoch isn't known until a quorum has sent CEPOCH.
    let is_between_epochs = step.ran_line(label::INVITE)
        || step.ran_line(label::JOIN)
        || matches!(step.after.phase, Phase::Discovering { epoch: None, .. });
    Some(match step.after.stable.accepted_epoch.0 {
        _ if is_between_epochs => narration.scope("New epoch"),
        0 => narration,
        epoch => narration.scope(format!("Epoch {epoch}")),
    })
}

/// A step that no message caused.
fn local(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Start => Narration::new(
            format!("{A} sends an INVITE message in an attempt to become the first leader."),
            "Zab relies on a separate leader election protocol, which Orrery replaces with an INVITE message. The \
             prospective leader must then complete discovery and synchronization.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} restarts and reloads its epochs and its history from disk."),
            "It has to synchronize with a leader before it can acknowledge or deliver anything.",
        )
        .phase(DISCOVERY),
        _ if step.ran_line(label::PROPOSE) => proposes(step)?,
        StepCause::Request(request) if step.ran_line(label::ASK) => Narration::new(
            match step.sent().next() {
                Some((leader, _)) => {
                    format!(
                        "{me} forwards a client’s REQUEST to the leader, {leader}, asking it to {}.",
                        request.text()
                    )
                }
                None => format!("{me}’s client wants to {}, but there is no established leader yet.", request.text()),
            },
            "Only the leader puts transactions in order. The request is retried until its transaction is delivered.",
        )
        .phase(if matches!(step.after.phase, Phase::Following { synced: true, .. }) { BROADCAST } else { "" }),
        _ if step.ran_line(label::INVITE) => Narration::new(
            format!("{me} times out and sends an INVITE message in an attempt to become the leader."),
            format!(
                "{me} suspects that there is no working leader. It needs a quorum of followers to start a new epoch."
            ),
        )
        .caption("timeout"),
        _ if step.ran_line(label::GIVE_UP) => Narration::new(
            format!("{me} steps down because it hasn’t heard from a quorum."),
            "Once its PING messages stop, its remaining followers will time out and be free to follow another leader.",
        )
        .key(format!("{me} steps down"))
        .caption("steps down"),
        _ if step.ran_line(label::HAS_MAJORITY) => {
            Narration::routine(format!("{me} has heard from a quorum recently, so it remains the leader."))
        }
        _ if step.ran_line(label::PING) => Narration::routine(format!("{me} sends a PING message as a heartbeat.")),
        StepCause::Timer { timer: Timer::ResendDue, .. } => Narration::routine(match step.sent().next() {
            Some((leader, _)) => format!("{me} sends its client’s REQUEST to {leader} again."),
            None => format!("{me}’s client is still waiting for its transaction to be delivered."),
        }),
        _ => return ignored(step),
    })
}

/// A server ignores an INVITE message.
fn declines(step: &Step<'_>, from: ProcessId) -> Option<Narration> {
    let reason = match &step.after.phase {
        Phase::Following { leader, .. } => format!("it is following {leader}"),
        Phase::Leading { established: true, .. } => "it still considers itself the leader".to_owned(),
        Phase::Leading { .. } | Phase::Discovering { .. } => "it is trying to become the leader itself".to_owned(),
        Phase::Looking => return ignored(step),
    };
    let headline = format!("{} ignores {from}’s INVITE because {reason}.", step.me);
    let rule = match &step.after.phase {
        Phase::Following { synced: false, .. } | Phase::Discovering { epoch: None, .. } => {
            "When two servers have both sent INVITE, Orrery’s election favors the one whose name comes first in the \
             alphabet."
        }
        Phase::Following { .. } => "Followers don’t answer invitations until they have given up on their leader.",
        _ => "An INVITE isn’t enough to make a server give up the epoch that it has started.",
    };
    Some(with_reason(Narration::routine(headline), rule))
}

/// A step of discovery or synchronization.
fn discovery(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let (epoch, quorum) = (after.stable.accepted_epoch.0, step.process_count / 2 + 1);
    let counted = |count: usize, reason: &str| {
        let name = message_name(message);
        Narration::new(
            format!("{me} receives {from}’s {name} and now has {count} of the {quorum} replies that it needs."),
            reason,
        )
    };
    Some(match (message, &after.phase) {
        (Message::Invite, _) => Narration::new(
            format!("{me} answers {from}’s INVITE with a CEPOCH message."),
            format!(
                "{me} agrees to follow {from} and reports that its latest accepted epoch is {epoch}, so that {from} \
                 can pick a higher one."
            ),
        )
        .caption(format!("follows {from}")),
        (Message::FollowerEpoch { epoch: newer }, Phase::Looking) => Narration::new(
            format!("{me} sees epoch {newer} in {from}’s CEPOCH message and steps down."),
            format!("{from} has moved on to a newer epoch, so it won’t acknowledge anything else from {me}."),
        )
        .key(format!("{me} steps down"))
        .caption("steps down"),
        (Message::FollowerEpoch { .. }, _) if step.ran_line(label::LATE_FOLLOWER) => Narration::routine(format!(
            "{me} answers {from}’s late CEPOCH message with a NEWEPOCH message for epoch {epoch}."
        )),
        (Message::FollowerEpoch { .. }, Phase::Discovering { epoch: None, epochs, .. }) => {
            counted(epochs.len(), "The new epoch must be higher than every epoch reported by the servers in a quorum.")
        }
        (Message::FollowerEpoch { .. }, _) => Narration::new(
            format!("{from}’s CEPOCH message completes a quorum, so {me} sends NEWEPOCH for epoch {epoch}."),
            format!(
                "Counting itself, {me} has heard from {quorum} of the {} servers. It adds 1 to the highest epoch that \
                 they reported and then waits for ACK-E replies.",
                step.process_count
            ),
        ),
        (Message::NewEpoch { .. }, _) => Narration::new(
            format!("{me} accepts {from}’s NEWEPOCH and replies with its history in an ACK-E message."),
            format!(
                "{me} promises to reject the leader of any epoch earlier than {epoch}. It also reports its \
                 currentEpoch, {}, which shows how recent its history is.",
                after.stable.current_epoch
            ),
        ),
        (Message::AckEpoch { .. }, Phase::Discovering { histories, .. }) => counted(
            histories.len(),
            "The leader needs histories from a quorum to be sure that it sees every committed transaction.",
        ),
        (Message::AckEpoch { current, history, .. }, _) => match &before.phase {
            Phase::Discovering { histories, .. } => {
                let reported =
                    histories.values().map(|(epoch, history)| (*epoch, history)).chain([(*current, history)]);
                let (_, newest) = reported.max_by_key(|(epoch, history)| (*epoch, history.len()))?;
                let senders: Set<ProcessId> = histories.keys().copied().chain([from]).collect();
                let are_empty = history.is_empty() && histories.values().all(|(_, history)| history.is_empty());
                Narration::new(
                    format!("{from}’s ACK-E completes a quorum, so {me} sends its history in a NEWLEADER message."),
                    match *newest == after.stable.history {
                        true if are_empty => format!(
                            "Counting itself, {me} has promises for epoch {epoch} from {} of the {} servers. None of \
                             them has any transactions, so the epoch starts with an empty history.",
                            senders.len(),
                            step.process_count
                        ),
                        true => format!(
                            "{me} adopts the most recent history in the quorum, which is the one with the highest \
                             currentEpoch. It uses the highest zxid to break ties."
                        ),
                        false => format!(
                            "In this run, {me} adopts the longest history, even though one of the shorter histories is \
                             from a later epoch."
                        ),
                    },
                )
                .counts("Quorum", StateCell::quorum(senders.iter(), (quorum, step.process_count), "ACK-E"))
                .caption("has a quorum")
                .phase(SYNCHRONIZATION)
            }
            _ => with_reason(
                Narration::routine(format!(
                    "{me} answers {from}’s late epoch acknowledgment (ACK-E) with a NEWLEADER message."
                )),
                format!(
                    "{me} already has ACK-E messages from a quorum, but {from} still needs the leader’s history, which \
                     is sent in NEWLEADER."
                ),
            ),
        },
        _ => return synchronization(step, from, message),
    })
}

/// The followers copy the leader's history and acknowledge it.
fn synchronization(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let epoch = after.stable.accepted_epoch.0;
    Some(match (message, &after.phase) {
        (Message::NewLeader { history, .. }, _) => {
            let adopted = if history.is_empty() { "history, which is empty" } else { "history" };
            let headline =
                format!("{me} receives {from}’s NEWLEADER message for epoch {epoch} and adopts {from}’s {adopted}.");
            let narration = |reason: String| Narration::new(headline, reason);
            match before.stable.history.iter().find(|old| !history.contains(old)) {
                Some(lost) => narration(format!(
                    "{me} discards {} (zxid {}) because it isn’t in the leader’s history.",
                    own_text(me, lost),
                    lost.zxid()
                ))
                .key("History replaced")
                .caption("discards"),
                None => narration(
                    "The follower must write both the new currentEpoch and the leader’s history to disk before it \
                     replies with ACK-LD."
                        .to_owned(),
                ),
            }
        }
        (Message::AckLeader { .. }, Phase::Leading { established: false, .. }) => Narration::new(
            format!("{me} receives {from}’s ACK-LD but doesn’t have a quorum yet."),
            "The leader can’t propose anything until a quorum has stored its history.",
        ),
        (Message::AckLeader { .. }, _) if after.delivered == before.delivered => {
            Narration::routine(format!("{me} receives {from}’s ACK-LD and replies with COMMIT."))
        }
        _ => return rejoining(step, from, message),
    })
}

/// A follower finds out that it, or its leader, is out of date.
fn rejoining(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, epoch) = (step.me, step.after.stable.accepted_epoch.0);
    Some(match (message, &step.after.phase) {
        (Message::Ping { epoch: old, .. }, _) if step.ran_line(label::NEWER_EPOCH) => Narration::new(
            format!("{me} answers {from}’s PING from epoch {old} with a CEPOCH message."),
            format!("{me} has already accepted epoch {epoch}, so its reply shows that {from}’s epoch is out of date."),
        ),
        (Message::Ping { .. } | Message::Propose { .. }, _) if step.ran_line(label::REJOIN) => Narration::new(
            format!("{from}’s {} shows that {me} is out of sync, so {me} sends CEPOCH.", message_name(message)),
            "Followers never skip a transaction. If a follower misses one, it rejoins the leader and receives the \
             whole history.",
        )
        .phase(DISCOVERY),
        _ => return None,
    })
}

fn established(step: &Step<'_>, from: ProcessId) -> Narration {
    let (me, epoch) = (step.me, step.after.stable.current_epoch);
    Narration::new(
        format!("{me} receives {from}’s ACK-LD and becomes the established leader of epoch {epoch}."),
        match step.after.delivered {
            0 => format!("Now that a quorum has acknowledged its NEWLEADER message, {me} can propose transactions."),
            _ => format!(
                "Now that a quorum has stored {me}’s history, that whole history is committed. New transactions are \
                 always appended to the end, which preserves primary order."
            ),
        },
    )
    .phase(SYNCHRONIZATION)
    .key(format!("{me} established"))
    .caption("established")
}

/// A transaction in a sentence whose subject is `me`, as "its own write of 5" if the command is its own.
fn own_text(me: ProcessId, transaction: &Transaction) -> String {
    command_text(&transaction.command).replace(&format!("{me}’s"), "its own")
}

fn proposes(step: &Step<'_>) -> Option<Narration> {
    let transaction = step.after.stable.history.last()?;
    Some(Narration::new(
        format!(
            "{} assigns zxid {} to {} and sends PROPOSE.",
            step.me,
            transaction.zxid(),
            own_text(step.me, transaction)
        ),
        "The zxid consists of the leader’s epoch and a counter. Every process delivers transactions in zxid order.",
    ))
}

fn broadcast(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let name = message_name(message);
    let delivered = after.stable.history.get(before.delivered as usize..after.delivered as usize).unwrap_or_default();
    let what = match delivered {
        [transaction] => own_text(me, transaction),
        several => format!("{} transactions", several.len()),
    };
    Some(match (message, delivered.last()) {
        (Message::Request(_), _) => proposes(step)?,
        (Message::Propose { place, transaction }, _) => Narration::new(
            format!(
                "{me} receives {from}’s PROPOSE message, logs transaction {}, and replies with an ACK.",
                transaction.zxid()
            ),
            match after.history_len() {
                length if length == *place => "The follower writes the transaction to disk but doesn’t deliver it \
                                               until the leader has committed it."
                    .to_owned(),
                length => format!(
                    "The transaction belongs at position {place}, but the gap check is disabled, so {me} stores it at \
                     position {length}."
                ),
            },
        ),
        (Message::Ack { .. } | Message::AckLeader { .. }, Some(last)) => Narration::new(
            format!("{me} receives {from}’s {name}, so it commits and delivers {what}."),
            format!(
                "The history up to zxid {} is now stored on a quorum, so {me} sends COMMIT to its followers.",
                last.zxid()
            ),
        )
        .phase(BROADCAST)
        .key(format!("{} committed", last.zxid()))
        .caption(format!("commits {}", last.zxid())),
        (Message::Ack { length, .. }, None) if *length > after.delivered => Narration::new(
            format!("{me} receives {from}’s ACK but doesn’t have a quorum yet."),
            "The leader commits a transaction once a majority, including itself, has stored it.",
        ),
        (_, Some(last)) => Narration::new(
            format!("{me} receives {from}’s {name} and delivers {what}."),
            format!(
                "{me} had already stored transaction {}, but it couldn’t deliver it until the leader confirmed the \
                 commit.",
                last.zxid()
            ),
        )
        .phase(BROADCAST)
        .caption(match delivered.len() {
            1 => format!("delivers {}", last.zxid()),
            _ => format!("delivers up to {}", last.zxid()),
        }),
        (Message::Ack { .. }, None) => {
            Narration::routine(format!("{me} receives an ACK from {from} but has nothing new to commit."))
        }
        (_, None) => Narration::routine(format!("{me} receives {from}’s {name} and has nothing new to deliver.")),
    })
}
