//! Steps of SWIM in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{names, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Swim>) -> Option<String> {
    let (me, after, waited) = (step.me, step.after, timer_duration(step));
    if let Some(reason) = step.ignore_reason() {
        return (reason == reason::NO_LONGER_MEMBER).then(|| format!("{me} has been removed: {me} answers nobody."));
    }
    let target = after.probe.map(|probe| probe.target);
    Some(match &step.cause {
        StepCause::Start => "All members are up, and each pings one other to see whether it answers.".to_owned(),
        StepCause::Recovery => format!("{me} is back: {me} pings {}.", target?),
        StepCause::Timer { timer: Timer::Period, .. } => match (step.ran_line(label::SUSPECT), target) {
            (true, _) => tell_unanswered(step)?,
            (false, Some(target)) => format!("{me} begins a new round and pings {target}."),
            (false, None) => format!("{me} begins a new round, but nobody is left to ping."),
        },
        StepCause::Timer { timer: Timer::Suspicion(member), .. } if step.ran_line(label::ADOPT_FAILED) => {
            format!(
                "{me} has suspected {member} for {waited}, and hears nothing newer of {member}: {me} removes {member}."
            )
        }
        StepCause::Timer { timer: Timer::AnswerDue, .. } => {
            let (helpers, silent) = (names(step.sent().map(|(to, _)| to)), target?);
            match helpers.is_empty() {
                true => format!("{me} has no answer from {silent} after {waited}, and there is nobody else to ask."),
                false => format!("{me} has no answer from {silent} after {waited}: {me} asks {helpers} to try."),
            }
        }
        StepCause::Message { from, message } => {
            tell_membership_change(step, *from).or_else(|| tell_message(step, *from, message))?
        }
        _ => return None,
    })
}

/// Sentence for the end of a period whose ping was not answered.
fn tell_unanswered(step: &StepView<'_, Swim>) -> Option<String> {
    let (me, before) = (step.me, step.before?);
    let member = before.probe?.target;
    Some(match before.members.get(&member)?.status {
        _ if step.ran_line(label::ADOPT_FAILED) => {
            format!("{me} has no answer from {member}: {me} removes {member} at once.")
        }
        _ if step.ran_line(label::ADOPT_SUSPECT) => {
            format!("{me} has no answer from {member}: {me} suspects {member}.")
        }
        Status::Failed => {
            format!("{me} has no answer from {member}, which it has removed already: nothing changes.")
        }
        _ => format!("{me} has no answer from {member} this time either: {me} still suspects {member}."),
    })
}

/// Sentence for a change of membership that a message caused; of several, the gravest.
fn tell_membership_change(step: &StepView<'_, Swim>, from: ProcessId) -> Option<String> {
    let (me, after, state_before) = (step.me, step.after, step.before?);
    let inc = after.incarnation;
    if step.ran_line(label::REFUTE) {
        return Some(match inc == state_before.incarnation {
            true => {
                format!("{me} hears that others suspect it: {me} says that it is alive, but with its old number {inc}.")
            }
            false => {
                format!("{me} hears that others suspect it: {me} says that it is alive, with the new number {inc}.")
            }
        });
    }
    if step.ran_line(label::LEAVE) {
        return Some(format!("{me} hears that the others have removed it: {me} stops."));
    }
    let changed = after.members.iter().filter_map(|(member, belief)| {
        let before = state_before.members.get(member)?;
        (before != belief).then_some((belief.status, before.status, member))
    });
    // A failure is told before a suspicion.
    let (status, before, member) = changed.max_by_key(|(status, ..)| *status as u8)?;
    Some(match status {
        Status::Failed => format!("{from} tells {me} that {member} has failed: {me} removes {member} too."),
        Status::Suspect => format!("{from} tells {me} that {member} is suspected: {me} suspects {member} too."),
        Status::Alive if before == Status::Suspect => {
            format!("{from} tells {me} that {member} is alive, with a newer number: {me} trusts {member} again.")
        }
        Status::Alive => {
            format!("{from} tells {me} that {member} is alive. {me} never doubted that, and notes the new number.")
        }
    })
}

fn tell_message(step: &StepView<'_, Swim>, from: ProcessId, message: &Message) -> Option<String> {
    let me = step.me;
    let target = step.after.probe.map(|probe| probe.target);
    Some(match message {
        Message::PingRequest { target, .. } => {
            format!("{from} gets no answer from {target} and asks {me} to try: {me} pings {target}.")
        }
        Message::Ping { asker: None, .. } => format!("{from} pings {me} to see whether {me} is up: {me} answers."),
        Message::Ping { asker: Some(asker), .. } => format!("{from} pings {me} for {asker}: {me} answers."),
        Message::Ack { asker: Some(asker), .. } if *asker != me => {
            format!("{from} has answered {me}, which had asked for {asker}: {me} passes the answer on.")
        }
        Message::Ack { .. } if step.ran_line(label::LATE) => {
            format!("{me} does not wait for this answer any more: only the news in it counts.")
        }
        Message::Ack { .. } => match target? {
            target if target == from => format!("{from} has answered {me} in time: nothing changes."),
            target => format!("{from} passes on {target}’s answer: {target} is up, and nothing changes."),
        },
    })
}
