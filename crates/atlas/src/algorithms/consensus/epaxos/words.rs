//! Steps of Egalitarian Paxos in words, for somebody who watches a run.

use super::appearance::{dependencies_text, replies_needed};
use super::*;
use crate::algorithms::words::timer_duration;

type EPaxosStep<'a> = StepView<'a, EPaxos>;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &EPaxosStep<'_>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    Some(match &step.cause {
        StepCause::Start => "There is no leader: any replica may take a write.".to_owned(),
        StepCause::Recovery => format!("{me} is back, with the commands and promises on its disk."),
        StepCause::Request(request) => {
            let (instance, command) = (after.leading.last()?.instance, request.command());
            let proposal = &after.vote(instance)?.proposal;
            match proposal.deps.is_empty() {
                true => format!(
                    "{me} names the write {command} “{instance}”. It knows of no conflict, and asks the others."
                ),
                false => format!(
                    "{me} names the write {command} “{instance}”, and proposes it after {}.",
                    dependencies_text(proposal)
                ),
            }
        }
        StepCause::Timer { timer: Timer::RecoveryDue, .. } => {
            format!(
                "No commit of {} for {}: {me} begins a higher ballot, and asks what all know.",
                after.awaited?,
                timer_duration(step)
            )
        }
        StepCause::Timer { timer: Timer::SlowPathDue, .. } => {
            format!("Too few have answered for the fast path: {me} takes the slow one, with a majority.")
        }
        StepCause::Message { from, message } => tell_arrival(step, *from, message)?,
    })
}

fn tell_arrival(step: &EPaxosStep<'_>, from: ProcessId, message: &Message) -> Option<String> {
    let (me, instance) = (step.me, message.instance());
    if let Some(reason) = step.ignore_reason() {
        return Some(format!("{me} ignores {from}’s message about {instance}: {reason}."));
    }
    if step.ran_line(label::COMMIT) {
        let cause = match message {
            Message::PreAcceptOk { vote, .. } if vote.status == Status::PreAcceptedChanged => {
                format!("{from} reports a conflict, yet {instance} is committed")
            }
            Message::PreAcceptOk { .. } => {
                format!(
                    "{} of {} agree: {instance} is committed on the fast path",
                    fast_quorum(step.process_count),
                    step.process_count
                )
            }
            Message::AcceptOk { .. } => format!("With a majority, {instance} is committed"),
            _ => format!("{me} learns that {instance} is committed"),
        };
        return Some(format!("{cause}. {}.", execution_text(step, instance)));
    }
    let vote = step.after.vote(instance);
    let deps = vote.map(|vote| dependencies_text(&vote.proposal)).unwrap_or_default();
    Some(match message {
        Message::PreAccept { proposal, .. } if vote?.proposal.deps != proposal.deps => {
            format!("{me} knows of a conflict: it answers that {instance} comes after {deps}.")
        }
        Message::PreAccept { proposal, .. } if vote?.proposal.seq != proposal.seq => {
            format!("{me} knows a conflict with a higher sequence number, and raises that of {instance}.")
        }
        Message::PreAccept { .. } => {
            format!("{me} knows of no conflict that {from} has missed: it agrees to {instance} as it is.")
        }
        Message::Accept { .. } => {
            format!("{me} has promised no higher ballot: it accepts that {instance} depends on {deps}.")
        }
        Message::Prepare { .. } if vote.is_none() => {
            format!("{me} joins {from}’s ballot, and answers that it has never seen {instance}.")
        }
        Message::Prepare { .. } => {
            let status = match vote?.status {
                Status::PreAcceptedUnchanged | Status::PreAcceptedChanged => "pre-accepted",
                Status::Accepted => "accepted",
                Status::Committed => return Some(format!("{me} answers {from} that {instance} is committed already.")),
            };
            format!("{me} joins {from}’s ballot: it has {status} that {instance} depends on {deps}.")
        }
        _ if step.ran_line(label::SLOW_PATH) && vote?.ballot.round > 0 => {
            format!("Recovery has no fast path: {me} asks all to accept {instance} after {deps}.")
        }
        _ if step.ran_line(label::SLOW_PATH) => {
            format!("The answers differ, so the slow path: {me} asks all to accept {instance} after {deps}.")
        }
        _ if step.ran_line(label::FOUND_ACCEPTED) => {
            format!("The accepted vote with the highest ballot has {instance} after {deps}: {me} proposes that.")
        }
        _ if step.ran_line(label::MAYBE_FAST) => {
            format!("{} may have committed {instance} on the fast path: {me} proposes it unchanged.", instance.leader)
        }
        _ if step.ran_line(label::START_OVER) => {
            format!(
                "No earlier ballot can have committed {instance}: {me} starts over, with {}.",
                vote?.proposal.command
            )
        }
        _ => {
            let attempt = step.after.attempt(instance)?;
            let (reply_count, quorum_size) = (attempt.replies.len(), replies_needed(attempt, step.process_count));
            format!(
                "{from} answers about {instance}: with its own, {me} has {reply_count} of the {quorum_size} answers that it needs."
            )
        }
    })
}

/// What a commit lets the replica execute, or what it has to wait for.
fn execution_text(step: &EPaxosStep<'_>, instance: Instance) -> String {
    let (me, after) = (step.me, step.after);
    if let Err(missing) = after.dependency_closure(instance) {
        let verb = if after.has_executed(instance) { "does not wait" } else { "must wait" };
        return format!("{me} {verb} for {missing}");
    }
    let newly_executed = after.executed.iter().skip(step.before.map_or(0, |before| before.executed.len()));
    let newly_executed: Vec<String> = newly_executed.map(Instance::to_string).collect();
    let order = match newly_executed.len() {
        1 => "it".to_owned(),
        2 | 3 => newly_executed.join(", then "),
        many => format!("{many} commands"),
    };
    format!("{me} executes {}{order}", if step.ran_line(label::CYCLE) { "a cycle: " } else { "" })
}
