//! Steps of Chord in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::timer_duration;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Chord>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let to = step.sent().next().map(|(to, _)| to);
    Some(match &step.cause {
        StepCause::Timer { timer, .. } => tell_timer(step, *timer, to)?,
        StepCause::Request(Request::Join) if step.ran_line(label::JOIN) => {
            let place = sought_key(step)?;
            format!("{me} wants to join at place {place}: {me} asks {} which nodes stand around that place.", to?)
        }
        StepCause::Request(Request::LookUp(_)) if step.ran_line(label::FOUND) => {
            let (key, owner) = after.last_result?;
            tell_owner(step, key, owner, "")?
        }
        StepCause::Request(Request::LookUp(_)) if step.ran_line(label::FORWARD) => {
            let (key, next) = (after.lookup_key?, to?);
            format!(
                "{me} looks for key {key}: {next} is the last node before {key} that {me} knows, so {me} asks {next}."
            )
        }
        StepCause::Message { from, message } => match step.ignore_reason() {
            Some(reason) if !step.ran_line(label::ENTER) => return tell_ignored(me, *from, reason),
            _ => tell_message(step, *from, message, to)?,
        },
        _ => return None,
    })
}

/// Key of the FIND that the step sends.
fn sought_key(step: &StepView<'_, Chord>) -> Option<u32> {
    step.sent().find_map(|(_, message)| match message {
        Message::Find { key, .. } => Some(*key),
        _ => None,
    })
}

/// Why a key belongs to this node.
fn tell_owner(step: &StepView<'_, Chord>, key: u32, owner: ProcessId, asker: &str) -> Option<String> {
    let me = step.me;
    let next = *step.after.successors.first()?;
    Some(match (owner == next, asker) {
        (false, _) => format!("Key {key} is at {next}’s own place, but here the node after {next} gets it: {owner}."),
        (true, "") => format!("Key {key} lies after {me} and not after the next node, {owner}: {owner} has it."),
        (true, asker) => format!("Key {key} comes after {me}, and {owner} is the next node: {me} tells {asker} so."),
    })
}

fn tell_message(
    step: &StepView<'_, Chord>,
    from: ProcessId,
    message: &Message,
    to: Option<ProcessId>,
) -> Option<String> {
    let (me, after, state_before) = (step.me, step.after, step.before?);
    let next = after.successors.first().copied();
    Some(match message {
        Message::Find { key, asker, purpose } => match (purpose, to?) {
            (Purpose::Lookup(_), next) if step.ran_line(label::FORWARD) => {
                format!("{next} is the last node before {key} that {me} knows: {me} passes the question on to {next}.")
            }
            (Purpose::Join, next) if step.ran_line(label::FORWARD) => {
                format!("{next} is the last node before place {key} that {me} knows: {me} sends {asker}’s question on.")
            }
            (Purpose::Finger(_), _) if step.ran_line(label::FORWARD) => {
                format!("{me} passes on {asker}’s question who comes next after place {key}.")
            }
            (purpose, _) => {
                let owner = step.sent().find_map(|(_, message)| match message {
                    Message::Found { owner, .. } => Some(*owner),
                    _ => None,
                })?;
                match purpose {
                    Purpose::Lookup(_) => tell_owner(step, *key, owner, &asker.to_string())?,
                    Purpose::Join => {
                        format!("{owner} is the next node after place {key}: {me} tells {asker} to join there.")
                    }
                    Purpose::Finger(_) => format!("{me} tells {asker} that {owner} comes next after place {key}."),
                }
            }
        },
        Message::Found { key, owner, .. } => match next {
            _ if step.ran_line(label::FOUND) => {
                format!("{from} tells {me} that {owner} has key {key}: the search is over.")
            }
            Some(next) if step.ran_line(label::ENTER) => {
                format!("{me} has learned its place from {from}: {me} joins between {from} and {next}.")
            }
            _ => {
                format!("{from} tells {me} that {owner} comes next after place {key}: {me} can use that as a shortcut.")
            }
        },
        Message::Neighbours => match after.predecessor {
            Some(predecessor) => format!("{from} asks who stands before {me}: {me} answers that {predecessor} does."),
            None => format!("{from} asks who stands before {me}: {me} knows nobody there."),
        },
        Message::Known { .. } if step.ran_line(label::NEARER) => {
            let nearer = after.asked_node?;
            format!("{from} names {nearer}, which stands between {me} and {from}: {me} asks {nearer} too.")
        }
        Message::Known { .. } if next != Some(from) => {
            let next = next?;
            format!("{from} names {next}, which is nearer: {next} is {me}’s next node now, and {me} forgets {from}.")
        }
        Message::Known { .. } if state_before.successors.first() != Some(&from) => {
            format!("{from} has answered: {from} is {me}’s next node now, and {me} tells {from} so.")
        }
        Message::Known { .. } => {
            format!("Nobody stands between {me} and {from}: {me} tells {from} that {me} is the one before it.")
        }
        Message::Notify if state_before.predecessor == Some(from) => {
            format!("{from} tells {me} again that {from} stands before {me}: nothing changes.")
        }
        Message::Notify => format!("{from} tells {me} that {from} stands before {me}: {me} notes that."),
    })
}

fn tell_timer(step: &StepView<'_, Chord>, timer: Timer, to: Option<ProcessId>) -> Option<String> {
    let (me, after, state_before, waited) = (step.me, step.after, step.before?, timer_duration(step));
    let next = after.successors.first();
    Some(match timer {
        Timer::StabiliseDue if step.ran_line(label::STABILISE) => {
            let next = next?;
            format!("{waited} are over: {me} asks its next node, {next}, who stands before {next}.")
        }
        Timer::StabiliseDue => match after.asked_node {
            Some(asked) => {
                format!("{asked} has not answered yet: meanwhile {me} looks for a shortcut on the ring.")
            }
            None => format!("{me} knows no other node any more: {me} can ask nobody."),
        },
        Timer::AnswerDue if step.ran_line(label::DROP) => {
            let silent = state_before.asked_node?;
            let silence = format!("{silent} does not answer {me} within {waited}");
            match next {
                Some(next) => format!("{silence}: {next} is {me}’s next node now."),
                None => format!("{silence}, and {me} knows no other node after it."),
            }
        }
        Timer::AnswerDue => format!("The nearer node does not answer {me}: {} stays {me}’s next node.", next?),
        Timer::PredecessorSilent => {
            let predecessor = state_before.predecessor?;
            format!("{me} has heard nothing from {predecessor} for {waited}: {me} forgets who stands before it.")
        }
        Timer::RetryDue if step.ran_line(label::JOIN) => {
            format!("{me} has no answer and is not on the ring yet: {me} asks {} instead.", to?)
        }
        Timer::RetryDue => match (after.lookup_key?, after.avoided_hop, to?) {
            (key, Some(avoided), next) if avoided != next => {
                format!("{me} has no answer about key {key}: {me} leaves out {avoided} and asks {next}.")
            }
            (key, _, next) => format!("{me} has no answer about key {key}: {me} asks {next} again."),
        },
    })
}

fn tell_ignored(me: ProcessId, from: ProcessId, reason: &str) -> Option<String> {
    Some(match reason {
        reason::KNOWS_NEARER => {
            format!("{from} tells {me} that {from} stands before {me}, but {me} knows a nearer node.")
        }
        reason::NOT_ON_RING => format!("{me} is not on the ring: {me} cannot answer {from}."),
        reason::NOT_REQUESTED | reason::NOT_AWAITED => {
            format!("{me} does not wait for {from}’s answer any more: nothing changes.")
        }
        _ => return None,
    })
}
