//! Steps of the bully algorithm in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{names_or, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Bully>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let before = step.before.unwrap_or(after);
    let from = step.sender().unwrap_or(me);
    if let Some(reason) = step.ignore_reason() {
        return tell_ignored(step, from, reason);
    }
    let is_highest = me.0 + 1 == step.process_count;
    let higher = names_or((me.0 + 1..step.process_count).map(ProcessId), &format!("all above {me}"));
    let lower = names_or((0..me.0).map(ProcessId), &format!("all below {me}"));
    let (starts_election, wins, waited) =
        (step.ran_line(label::START), step.ran_line(label::WIN), timer_duration(step));
    Some(match step.cause {
        _ if step.ran_line(label::TAKE_OVER) && wins && !is_highest => {
            format!("{me} replies to {from}, asks {higher}, but does not wait for a reply: {me} leads.")
        }
        _ if step.ran_line(label::TAKE_OVER) && wins && before.is_leader() => {
            format!("{me} replies to {from}: {me} is up and leads, and tells {lower} so once more.")
        }
        _ if step.ran_line(label::TAKE_OVER) && wins => {
            format!("{me} replies to {from}, and nobody is above {me}: {me} leads, and tells {lower}.")
        }
        _ if step.ran_line(label::TAKE_OVER) => {
            format!("{me} is above {from}: {me} replies, and now asks {higher} itself.")
        }
        _ if starts_election && wins && !is_highest => {
            format!("{me} asks {higher} for a reply, but does not wait for one: {me} leads.")
        }
        StepCause::Recovery if wins => {
            format!("{me} is back, and nobody is above {me}: {me} leads, and tells {lower}.")
        }
        StepCause::Recovery if starts_election => {
            format!("{me} is back and knows of no leader: {me} asks {higher} for a reply.")
        }
        StepCause::Recovery => format!("{me} is back, knows of no leader, and asks nobody."),
        _ if starts_election && wins => {
            format!("{me} knows of no leader, and nobody is above {me}: {me} leads, and tells {lower}.")
        }
        _ if step.ran_line(label::NOTICE) => match before.leader {
            Some(leader) => format!("{me} believes that its leader {leader} is down, and asks {higher} for a reply."),
            None => format!("{me} knows of no leader, and asks {higher} for a reply."),
        },
        _ if step.ran_line(label::AGAIN) => {
            format!("No new leader has come within {waited}: {me} asks {higher} again.")
        }
        _ if step.ran_line(label::ANSWER) && before.state == State::Normal => {
            format!("{me} replies to {from} that it is up, and does nothing more.")
        }
        _ if step.ran_line(label::ANSWER) => {
            format!("{me} replies to {from}, and asks nobody again: {me} is taking part already.")
        }
        _ if step.ran_line(label::ALIVE) => {
            format!("{from} has replied and is above {me}: {me} does not lead, and waits for a new leader.")
        }
        _ if wins && me.0 > 0 => {
            format!("Nobody above {me} has replied within {waited}: {me} leads, and tells {lower}.")
        }
        _ if wins => format!("Nobody above {me} has replied within {waited}: {me} leads."),
        _ if step.ran_line(label::FOLLOW) => format!("{from} says that it leads: {me} follows {from}."),
        _ => return None,
    })
}

fn tell_ignored(step: &StepView<'_, Bully>, from: ProcessId, reason: &str) -> Option<String> {
    let me = step.me;
    Some(match reason {
        reason::OTHER_ANSWERED_FIRST => {
            format!("{from} has replied too: {me} is waiting for a new leader already.")
        }
        reason::ELECTION_OVER if step.after.is_leader() => {
            format!("{from}’s reply comes too late: {me} leads already.")
        }
        reason::ELECTION_OVER => format!("{from}’s reply comes too late: {me} is not asking any more."),
        _ => return None,
    })
}
