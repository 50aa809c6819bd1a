//! Steps of Multi-Paxos in words, for somebody who watches a run.

use super::*;
use crate::algorithms::replication::words::command_text;
use crate::algorithms::words::{possessives, timer_duration};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, MultiPaxos>) -> Option<String> {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let before = step.before.unwrap_or(after);
    let from = step.sender().unwrap_or(me);
    let last_place = after.stable.log.keys().next_back().copied().unwrap_or(0);
    let promises = match &before.leadership {
        Leading::Preparing { promises, .. } => promises.len() + usize::from(!promises.contains_key(&from)),
        _ => 0,
    };
    let promises_text = format!("{me} has {promises} of {process_count} promises");
    Some(match &step.cause {
        StepCause::Recovery => format!("{me} is back with its promises and its list, which were on its disk."),
        _ if step.ran_line(label::LEAD) && step.ran_line(label::FILL) => {
            let place = step.sent().find_map(|(_, message)| match message {
                Message::Accept { place, command: None, .. } => Some(*place),
                _ => None,
            })?;
            format!("{me} leads. Nobody who promised has anything for place {place}: it stays empty.")
        }
        _ if step.ran_line(label::PREPARE) && step.ran_line(label::LEAD) => {
            format!("{me} wants to lead and asks nobody for a promise: {me} leads at once.")
        }
        _ if step.ran_line(label::LEAD) && step.ran_line(label::COMPLETE) => {
            format!("{promises_text} and leads: {me} first finishes what others have begun.")
        }
        _ if step.ran_line(label::LEAD) => format!("{promises_text}, a majority: {me} leads."),
        _ if step.ran_line(label::PROMISED) => match &after.leadership {
            Leading::Preparing { promises, .. } => format!("{promises_text}: {}.", possessives(me, promises.keys())),
            _ => return None,
        },
        StepCause::Request(request) if step.ran_line(label::ASK) => {
            let request_text = format!("{me}’s client wants to {}", request.text());
            match after.leader {
                Some(leader) if leader == me => {
                    format!("{request_text}: {me} leads and gives this command place {last_place}.")
                }
                Some(leader) => format!("{request_text}: {me} sends the command to the leader, {leader}."),
                None => format!("{request_text}, but {me} knows no leader yet: the client waits."),
            }
        }
        StepCause::Start if step.ran_line(label::PREPARE) => {
            format!("Nobody leads yet: {me} wants to lead and asks all for a promise.")
        }
        StepCause::Timer { is_early: true, .. } if step.ran_line(label::PREPARE) => {
            format!("{me} waits no longer: {me} wants to lead and asks all for a promise.")
        }
        _ if step.ran_line(label::PREPARE) => {
            format!(
                "No word from a leader for {}: {me} wants to lead and asks all for a promise.",
                timer_duration(step)
            )
        }
        _ if step.ran_line(label::PROMISE) => {
            format!("{from} wants to lead: {me} promises to refuse all before {from} and sends its list.")
        }
        _ if step.ran_line(label::REFUSE) => match after.stable.promised?.proposer {
            leader if leader == me => format!("{me} itself wanted to lead later than {from}: {me} refuses {from}."),
            leader => format!("{me} has promised {leader} to refuse earlier leaders: {me} refuses {from}."),
        },
        StepCause::Message { message: Message::Accepted { place, .. }, .. } if step.ran_line(label::VOTE) => {
            tell_vote(step, from, *place)?
        }
        StepCause::Message { message: Message::Commit { .. }, .. } if step.ran_line(label::LEARN) => {
            tell_commit(step, from, before)?
        }
        StepCause::Message { message: Message::Accept { place, committed, .. }, .. } => {
            match after.committed - before.committed {
                0 => format!(
                    "{me} has promised nobody later than {from}: {me} accepts what {from} wants at place {place}."
                ),
                _ if place <= committed => {
                    format!("{from} sends what {me} had missed: {me} accepts it and carries it out.")
                }
                _ => format!(
                    "{from} says that place {} is chosen, and {me} accepts what {from} wants at place {place}.",
                    after.committed
                ),
            }
        }
        _ if step.ran_line(label::PROPOSE) => {
            format!("{from}’s command reaches the leader: {me} gives it place {last_place} and asks all to accept.")
        }
        _ if step.ran_line(label::ASK_AGAIN) => format!("Some have not accepted everything yet: {me} asks them again."),
        _ if step.ran_line(label::COMMIT) => {
            format!("The next sign is due: {me} tells all that {me} leads, and what is chosen.")
        }
        _ if step.ran_line(label::REPEAT) => {
            format!("{from} has missed something: {me} sends what is chosen once more.")
        }
        _ if step.ran_line(label::OVERTAKEN) && matches!(before.leadership, Leading::Yes { .. }) => {
            format!("{from} has promised a later leader: {me} stops leading.")
        }
        _ if step.ran_line(label::OVERTAKEN) => format!("{from} has promised a later leader: {me} gives up."),
        StepCause::Timer { timer: Timer::ResendDue, .. } => match after.leader {
            Some(leader) if leader == me => {
                format!("{me}’s client still waits: its command has a place, but is not chosen yet.")
            }
            Some(_) => format!("{me}’s client still waits: {me} sends the command to the leader again."),
            None => format!("{me}’s client still waits, because {me} knows no leader yet."),
        },
        _ => return tell_ignored(step),
    })
}

/// Sentence for a leader that hears that a process has accepted the entry at this place (log index).
fn tell_vote(step: &StepView<'_, MultiPaxos>, from: ProcessId, place: u32) -> Option<String> {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let Leading::Yes { votes, .. } = &step.before?.leadership else { return None };
    let voters = votes.get(&place)?;
    let vote_count = voters.len() + usize::from(!voters.contains(&from));
    Some(match after.stable.log.get(&place)?.command {
        _ if !step.ran_line(label::CHOSEN) => {
            format!("{from} has accepted place {place}: {me} knows of {vote_count} of {process_count} who have.")
        }
        None => {
            format!(
                "{vote_count} of {process_count} have accepted that place {place} stays empty: {me} goes on to the next."
            )
        }
        Some(command) if step.ran_line(label::EXECUTE) => {
            let command = command_text(&command);
            format!(
                "{vote_count} of {process_count} have accepted place {place}, a majority: {me} carries out {command}."
            )
        }
        Some(_) => {
            format!(
                "{vote_count} of {process_count} have accepted place {place}, but {me} has carried out that command before."
            )
        }
    })
}

/// Sentence for a process that hears from its leader what is chosen.
fn tell_commit(step: &StepView<'_, MultiPaxos>, from: ProcessId, before: &MultiPaxos) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let place = after.committed;
    let command = after.stable.log.get(&place).and_then(|slot| slot.command);
    Some(match (place - before.committed, command) {
        _ if step.ran_line(label::ASK_FOR) => {
            format!("{from} says that more places are chosen than {me} has: {me} asks {from} for them.")
        }
        (0, _) => format!("{from} leads: {me} starts to wait again."),
        (1, None) => format!("{from} says that place {place} stays empty: {me} goes on to the next."),
        (1, Some(command)) if step.ran_line(label::EXECUTE) => {
            format!("{from} says that place {place} is chosen: {me} carries out {}.", command_text(&command))
        }
        (1, Some(_)) => format!("{from} says that place {place} is chosen: {me} has carried that out before."),
        _ => format!("{from} says what is chosen up to place {place}: {me} carries it out."),
    })
}

fn tell_ignored(step: &StepView<'_, MultiPaxos>) -> Option<String> {
    let me = step.me;
    let StepCause::Message { from, message } = step.cause else { return None };
    Some(match (step.ignore_reason()?, message) {
        (reason::PROMISE_NOT_AWAITED, _) => {
            format!("{from}’s promise comes too late: {me} no longer needs it.")
        }
        (reason::SLOT_CHOSEN, Message::Accepted { place, .. }) => {
            format!("{from} has accepted place {place} too: it is chosen already.")
        }
        (reason::COMMAND_HAS_SLOT, _) => {
            format!("{from} sends a command that has its place already: {me} gives it no second one.")
        }
        (reason::BALLOT_ALREADY_SEEN, _) => {
            format!("{from} speaks of a later leader: {me} knows that already.")
        }
        (reason::NO_LONGER_LEADING_BALLOT, _) => {
            format!("{from}’s message comes too late: {me} no longer leads.")
        }
        (reason::NOT_LEADER, _) => format!("{me} does not lead: {from}’s message changes nothing."),
        _ => return None,
    })
}
