//! Steps of Zab in words, for somebody who watches a run.

use super::*;
use crate::algorithms::replication::words::command_text;
use crate::algorithms::words::timer_duration;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Zab>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let before = step.before.unwrap_or(after);
    let from = step.sender().unwrap_or(me);
    let leader = match after.phase {
        Phase::Following { leader, .. } => Some(leader),
        _ => None,
    };
    Some(match &step.cause {
        StepCause::Recovery => {
            format!("{me} is back with its history, which was on its disk: {me} waits for a leader.")
        }
        StepCause::Request(request) if step.ran_line(label::ASK) => {
            let request_text = format!("{me}’s client wants to {}", request.text());
            match leader {
                _ if step.ran_line(label::PROPOSE) => {
                    format!("{request_text}: {me} leads, stores this change and sends it to all.")
                }
                Some(leader) => format!("{request_text}: {me} sends this to the leader, {leader}."),
                None => format!("{request_text}, but {me} knows no leader yet: the client waits."),
            }
        }
        StepCause::Start if step.ran_line(label::INVITE) => {
            format!("Nobody leads yet: {me} wants to lead and asks who will follow.")
        }
        StepCause::Timer { is_early: true, .. } if step.ran_line(label::INVITE) => {
            format!("{me} waits no longer: {me} wants to lead and asks who will follow.")
        }
        StepCause::Timer { .. } if step.ran_line(label::INVITE) => {
            let timeout = timer_duration(step);
            format!("No word from a leader for {timeout}: {me} wants to lead and asks who will follow.")
        }
        StepCause::Timer { timer: Timer::HeartbeatDue, .. } if step.ran_line(label::PING) => {
            format!("The next sign is due: {me} tells all that {me} leads.")
        }
        StepCause::Timer { timer: Timer::ResendDue, .. } => match (leader, &after.phase) {
            (Some(_), _) => format!("{me}’s client still waits: {me} sends the request to the leader again."),
            (None, Phase::Leading { .. }) => {
                format!("{me}’s client still waits: no majority has stored the change yet.")
            }
            _ => format!("{me}’s client still waits, because {me} knows no leader yet."),
        },
        StepCause::Timer { .. } if step.ran_line(label::GIVE_UP) => {
            format!("Too few have answered {me} for a majority: {me} stops leading, and waits for a leader.")
        }
        StepCause::Timer { .. } if step.ran_line(label::HAS_MAJORITY) => {
            format!("Enough have answered {me} for a majority: {me} goes on leading.")
        }
        StepCause::Message { message, .. } => tell_leader(step, from, before, message)
            .or_else(|| tell_follower(step, from, before, message))
            .or_else(|| tell_ignored(step))?,
        _ => return None,
    })
}

/// Sentence for a message at a process that leads, or wants to.
fn tell_leader(step: &StepView<'_, Zab>, from: ProcessId, before: &Zab, message: &Message) -> Option<String> {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let epoch = after.stable.accepted_epoch.0.max(after.stable.current_epoch);
    // Number of processes that have stored the history up to this index, the leader included.
    let count_copies = |index: u32| match &after.phase {
        Phase::Leading { acked, .. } => acked.values().flatten().filter(|length| **length >= index).count() + 1,
        _ => 0,
    };
    Some(match message {
        Message::AckLeader { .. } | Message::Ack { .. } if step.ran_line(label::ESTABLISH) => {
            let reply_count = count_copies(before.history_len());
            format!("{reply_count} of {process_count} have the same history, a majority: {me} leads epoch {epoch}.")
        }
        Message::AckLeader { .. } | Message::Ack { .. } if step.ran_line(label::DELIVER) => {
            let index = after.delivered;
            let command = command_text(&after.stable.history.get(index as usize - 1)?.command);
            format!(
                "{} of {process_count} have stored the change, a majority: {me} carries out {command}.",
                count_copies(index)
            )
        }
        Message::AckLeader { .. } if step.ran_line(label::ACK) => {
            format!("{from} has taken over {me}’s history and follows {me}.")
        }
        Message::Ack { length, .. } if step.ran_line(label::ACK) && has_acked(before, from, *length) => {
            format!("{from} has answered: {from} still follows {me}.")
        }
        Message::Ack { length, .. } if step.ran_line(label::ACK) => match *length <= before.delivered {
            true => format!("{from} has stored the change too: {me} has carried it out already."),
            false => format!("{from} has stored the change: that makes {} of {process_count}.", count_copies(*length)),
        },
        Message::AckEpoch { current, history, .. } if step.ran_line(label::COUNT_HISTORIES) => {
            let Phase::Discovering { histories, .. } = &before.phase else { return None };
            let reply_count = histories.len() + usize::from(!histories.contains_key(&from));
            let others = histories.values().map(|(current, history)| (*current, history.len()));
            let newest = others.chain([(*current, history.len())]).max()?;
            match step.ran_line(label::SYNCHRONISE) {
                true if after.history_len() as usize == newest.1 => {
                    format!(
                        "{me} has {reply_count} of {process_count} histories, a majority: {me} takes the newest and sends it to all."
                    )
                }
                true => {
                    format!(
                        "{me} has {reply_count} of {process_count} histories: {me} takes the longest, even if another is newer."
                    )
                }
                false => format!("{from} has sent its history: {me} has {reply_count} of {process_count}."),
            }
        }
        _ if step.ran_line(label::SYNCHRONISE) => format!("{from} comes late: {me} sends {from} its history too."),
        _ if step.ran_line(label::COUNT_EPOCHS) => {
            let Phase::Discovering { epochs, epoch: new_epoch, .. } = &after.phase else { return None };
            match new_epoch {
                Some(new_epoch) => {
                    format!(
                        "{} of {process_count} follow {me}, a majority: {me} opens the new epoch {new_epoch}.",
                        epochs.len()
                    )
                }
                None => format!("{from} will follow {me}: that makes {} of {process_count}.", epochs.len()),
            }
        }
        _ if step.ran_line(label::LATE_FOLLOWER) => {
            format!("{from} comes late: {me} tells {from} too which epoch begins.")
        }
        _ if step.ran_line(label::STEP_DOWN) => format!("{from} knows a newer epoch: {me} stops leading."),
        Message::Request(command) if step.ran_line(label::PROPOSE) => {
            format!("{}’s request reaches the leader: {me} stores this change and sends it to all.", command.client)
        }
        _ => return None,
    })
}

/// Whether the leader knew already that the follower has stored `length` transactions.
fn has_acked(leader: &Zab, follower: ProcessId, length: u32) -> bool {
    let Phase::Leading { acked, .. } = &leader.phase else { return false };
    acked.get(&follower).copied().flatten().is_some_and(|known| known >= length)
}

/// Sentence for a message at a follower.
fn tell_follower(step: &StepView<'_, Zab>, from: ProcessId, before: &Zab, message: &Message) -> Option<String> {
    let (me, after) = (step.me, step.after);
    Some(match message {
        _ if step.ran_line(label::JOIN) => {
            format!("{me} has no leader: {me} follows {from} and says which epoch was the last.")
        }
        _ if step.ran_line(label::AGREE) => format!("{me} agrees to the new epoch and sends {from} its history."),
        _ if step.ran_line(label::TAKE_OVER) => {
            format!("{from} has the newest history of a majority: {me} takes it over.")
        }
        Message::Propose { place, .. } if step.ran_line(label::STORE) => match *place == before.history_len() + 1 {
            true => format!("The change comes right after {me}’s last one: {me} stores it and tells {from}."),
            false => format!("{me} has missed a change, but stores this one in its place anyway."),
        },
        _ if step.ran_line(label::DELIVER) => match after.delivered - before.delivered {
            1 => {
                let command = command_text(&after.stable.history.get(before.delivered as usize)?.command);
                format!("{from} says that a majority has this change: {me} carries out {command}.")
            }
            _ => format!("{from} says that a majority has these changes: {me} carries them out."),
        },
        _ if step.ran_line(label::HEARD) => format!("{from} leads, and nothing is missing: {me} starts to wait again."),
        _ if step.ran_line(label::NEWER_EPOCH) => {
            format!("{from} still leads an old epoch: {me} tells {from} that there is a newer one.")
        }
        _ if step.ran_line(label::REJOIN) => {
            format!("{from} leads, and {me} lacks something: {me} asks {from} for its history.")
        }
        Message::Commit { .. } if step.ignore_reason().is_none() => {
            format!("{from} leads, and a majority has the same history: {me} starts to wait again.")
        }
        _ => return None,
    })
}

fn tell_ignored(step: &StepView<'_, Zab>) -> Option<String> {
    let (me, from) = (step.me, step.sender()?);
    Some(match step.ignore_reason()? {
        reason::HAS_LEADER_OR_IS_CANDIDATE => {
            format!("{from} wants to lead, but {me} has a leader or wants to lead itself.")
        }
        reason::NOT_CANDIDATE => format!("{from} wants to follow {me}, but {me} no longer leads."),
        reason::NOT_LEADER => format!("{me} does not lead: {from}’s message changes nothing."),
        reason::COMMAND_IN_HISTORY => {
            format!("{from} sends a request that {me} has stored already: {me} does not store it twice.")
        }
        reason::NOT_LEADER_YET => format!("{from} sends a request, but {me} does not lead: {me} drops it."),
        reason::NOT_SYNCHRONIZED => {
            format!("{from} sends something new, but {me} must first take over {from}’s history.")
        }
        reason::NOT_FOLLOWING | reason::EPOCH_NOT_AGREED => {
            format!("{me} does not follow {from}: {me} ignores this.")
        }
        reason::EPOCH_ALREADY_AGREED | reason::OLD_EPOCH | reason::NOT_LEADING_EPOCH => {
            format!("{from} speaks of an epoch that is over: {me} ignores this.")
        }
        _ => return None,
    })
}
