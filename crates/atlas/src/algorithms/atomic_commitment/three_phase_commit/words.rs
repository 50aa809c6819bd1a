//! Steps of three-phase commit in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{all_others_have, timer_duration};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, ThreePhaseCommit>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let before = step.before.unwrap_or(after);
    if let Some(reason) = step.ignore_reason() {
        return tell_ignored(me, step.sender()?, reason);
    }
    let from = step.sender().unwrap_or(me);
    let (all_have, timeout) = (all_others_have(step.process_count), timer_duration(step));
    let follower_count = step.process_count - 1 - me.0;
    let (answer_count, is_committed, was_prepared) =
        (after.answered.len(), after.state == Phase::Committed, before.state == Phase::Prepared);
    let outcome = if is_committed { "commit" } else { "abort" };
    let old_coordinator = before.coordinator;
    Some(match &step.cause {
        _ if step.ran_line(label::VOTE) && step.ran_line(label::COMMIT) => {
            format!("{all_have} voted yes: {me} commits at once, before the others know it.")
        }
        _ if step.ran_line(label::VOTE) && step.ran_line(label::ABORT) => {
            format!("{from} votes no, and one no is enough: {me} aborts and tells the others.")
        }
        _ if step.ran_line(label::ACK) && step.ran_line(label::COMMIT) => {
            format!("All whom {me} has asked know that all voted yes: {me} commits.")
        }
        _ if step.ran_line(label::ACK) && step.ran_line(label::ABORT) => {
            format!("All whom {me} has asked now wait like {me}: {me} decides to abort.")
        }
        _ if step.ran_line(label::TAKE_OVER) && after.is_decided() => match (follower_count, is_committed) {
            (0, true) => format!("{me} is the last in line and knows that all voted yes: {me} commits."),
            (0, false) => format!("{me} is the last in line and does not know that all voted yes: {me} aborts."),
            (_, true) => format!("{me} takes over, knows that all voted yes, and commits at once without asking."),
            (_, false) => format!("{me} takes over, does not know that all voted yes, and aborts at once."),
        },
        _ if step.ran_line(label::BEGIN) => {
            format!("The client wants to commit: {me} asks all others for their votes.")
        }
        _ if step.ran_line(label::VOTE_YES) => {
            format!("{me} can commit and votes yes: now {me} waits for word from {from}.")
        }
        _ if step.ran_line(label::VOTE_NO) => format!("{me} cannot commit: {me} votes no and aborts at once."),
        _ if step.ran_line(label::PRE_COMMIT) => {
            format!("{all_have} voted yes: {me} tells them so before anyone commits.")
        }
        _ if step.ran_line(label::VOTE) => {
            format!("{from} votes yes: {me} has {answer_count} of {follower_count} votes and needs them all.")
        }
        _ if step.ran_line(label::ANSWERS_DUE) => {
            format!("Some have not answered after {timeout}: {me} believes that they are down, and {outcome}s.")
        }
        _ if step.ran_line(label::ACK) => {
            format!("{from} confirms: {me} has {answer_count} of {follower_count} answers.")
        }
        _ if step.ran_line(label::MOVE) && after.state == Phase::Prepared => {
            format!("{from} says that all voted yes: {me} is ready to commit and says so.")
        }
        _ if step.ran_line(label::MOVE) => {
            format!("{from} has taken over and is in doubt: {me} now listens to {from}.")
        }
        _ if step.ran_line(label::OUTCOME) => format!("{from} has decided to {outcome}: {me} {outcome}s too."),
        StepCause::Timer { .. } if step.ran_line(label::TAKE_OVER) => {
            format!(
                "No word from {old_coordinator} for {timeout}: {me} believes that {old_coordinator} is down, and takes over."
            )
        }
        _ if step.ran_line(label::TAKE_OVER) && was_prepared => {
            format!("{from} asks {me} for help: {me} takes over and tells the others that all voted yes.")
        }
        _ if step.ran_line(label::TAKE_OVER) => {
            format!("{from} asks {me} for help: {me} takes over and is in doubt too.")
        }
        _ if step.ran_line(label::HELP) => {
            let next = after.coordinator;
            format!(
                "No word from {old_coordinator} for {timeout}: {me} believes that {old_coordinator} is down, and asks {next} for help."
            )
        }
        _ if step.ran_line(label::COORDINATOR_DUE) => match is_committed {
            true => format!("{me} knows that all voted yes and waits no longer: {me} commits alone."),
            false => format!("{me} does not know that all voted yes and waits no longer: {me} aborts alone."),
        },
        _ if step.ran_line(label::ANSWER) => format!("{me} has decided already and tells {from}: {outcome}."),
        StepCause::Request(Request::Refuse) => format!("Something goes wrong at {me}: {me} will vote no."),
        _ => return None,
    })
}

fn tell_ignored(me: ProcessId, from: ProcessId, reason: &str) -> Option<String> {
    Some(match reason {
        reason::ALREADY_DECIDED => format!("{from}’s vote comes too late: {me} has decided already."),
        reason::HAS_DECIDED => format!("{me} has decided already: {from}’s message changes nothing."),
        reason::ALREADY_COORDINATING => format!("{from} asks {me} for help, but {me} has taken over already."),
        reason::NOT_AWAITED => format!("{from}’s answer comes too late: {me} no longer needs it."),
        reason::COORDINATOR_SUSPECTED => {
            format!("{me} believes that {from} is down, and no longer listens to {from}.")
        }
        reason::OTHER_COORDINATOR_FASTER => {
            format!("{from} asks for a vote too late: another server has taken over.")
        }
        reason::TRANSACTION_FORGOTTEN => {
            format!("{me} has forgotten everything in its crash and cannot answer {from}.")
        }
        _ => return None,
    })
}
