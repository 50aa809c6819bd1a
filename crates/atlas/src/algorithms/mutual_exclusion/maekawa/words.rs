//! Steps of Maekawa’s mutual exclusion in words, for somebody who watches a run.

use super::*;
use crate::algorithms::mutual_exclusion::words::tell_refusal;
use crate::algorithms::words::names;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Maekawa>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let from = step.sender().unwrap_or(me);
    let ran_all = |labels: &[&str]| labels.iter().all(|label| step.ran_line(label));
    let (vote_count, quorum_size) = (after.locked.len(), after.quorum.len());
    // Whose request has this process’s own vote.
    let new_holder = after.lock.map(|request| request.process);
    let old_holder = before.lock.map(|request| request.process);
    let members: Vec<&ProcessId> = after.quorum.iter().filter(|member| **member != me).collect();
    let members = if members.len() > 4 { "its group".to_owned() } else { names(members) };
    Some(match &step.cause {
        StepCause::Message { message: Message::Request(request), .. } => tell_request(step, before, *request)?,
        _ if ran_all(&[label::FAILED, label::YIELDED, label::LOCK]) => {
            format!(
                "{from}’s vote goes to another first, so {me} must wait, and gives its own vote to {}.",
                new_holder?
            )
        }
        _ if ran_all(&[label::YIELDED, label::LOCKED, label::ENTER]) => {
            format!(
                "{from} gives {me}’s vote back: {me} votes for itself, has {quorum_size} of {quorum_size} votes, and enters."
            )
        }
        _ if ran_all(&[label::RELEASE, label::LOCKED, label::ENTER]) => {
            format!("{from} has left: {me} votes for itself, has {quorum_size} of {quorum_size} votes, and enters.")
        }
        _ if ran_all(&[label::WANT, label::LOCKED]) => {
            format!("{me} wants to enter: {me} votes for itself, and asks {members} to vote for {me} too.")
        }
        _ if ran_all(&[label::YIELDED, label::LOCKED]) => {
            format!(
                "{from} gives {me}’s vote back: {me} votes for itself, and has {vote_count} of {quorum_size} votes."
            )
        }
        _ if ran_all(&[label::RELEASE, label::LOCKED]) => {
            format!("{from} has left: {me} votes for itself, and has {vote_count} of {quorum_size} votes.")
        }
        _ if ran_all(&[label::LEAVE, label::RELEASE, label::LOCK]) => {
            format!("{me} leaves, and gives all votes back. {me}’s own vote goes to {}.", new_holder?)
        }
        _ if ran_all(&[label::LOCKED, label::ENTER]) => {
            format!("{from} votes for {me}: {me} has {quorum_size} of {quorum_size} votes, and enters.")
        }
        _ if ran_all(&[label::FAILED, label::YIELD]) => {
            let yielded_to = names(step.sent().map(|(to, _)| to));
            format!("{from}’s vote goes to another first: {me} must wait, and gives back the vote of {yielded_to}.")
        }
        _ if ran_all(&[label::INQUIRED, label::YIELD]) => {
            format!("{from} wants its vote back, and {me} cannot enter yet: {me} gives {from}’s vote back.")
        }
        _ if ran_all(&[label::YIELDED, label::LOCK]) => {
            format!("{from} gives {me}’s vote back: {me} votes for {}, the first in its queue.", new_holder?)
        }
        _ if ran_all(&[label::RELEASE, label::LOCK]) => {
            format!("{from} has left, so {me} has its vote back: {me} votes for {}.", new_holder?)
        }
        _ if ran_all(&[label::LEAVE]) => {
            format!("{me} leaves, and gives all votes back: {members} can vote for others now.")
        }
        _ if ran_all(&[label::WANT]) => {
            format!("{me} wants to enter, and asks {members}. {me} has given its own vote to {}.", old_holder?)
        }
        _ if ran_all(&[label::LOCKED]) => {
            format!("{from} votes for {me}: {me} has {vote_count} of {quorum_size} votes.")
        }
        _ if ran_all(&[label::FAILED]) => format!("{from}’s vote goes to another request first: {me} must wait."),
        _ if ran_all(&[label::INQUIRED]) => {
            format!("{from} wants its vote back, but {me} may still get all votes: {me} keeps the vote.")
        }
        _ if ran_all(&[label::RELEASE]) => {
            format!("{from} has left, and {me}’s queue is empty: {me} can vote for the next who asks.")
        }
        _ => match step.ignore_reason()? {
            reason::REQUEST_NOT_WAITING => {
                format!("{me} is not waiting for votes any more: nothing changes.")
            }
            reason::NOT_LOCKED_FOR_REQUEST => format!("{me}’s vote is not with {from}: nothing changes."),
            reason => return tell_refusal(me, reason),
        },
    })
}

/// Sentence for a REQUEST: whether the process gives its vote.
fn tell_request(step: &StepView<'_, Maekawa>, before: &Maekawa, request: LamportTimestamp) -> Option<String> {
    let (me, from) = (step.me, request.process);
    let Some(locked_for) = before.lock else { return Some(format!("{me}’s vote is free: {me} votes for {from}.")) };
    let holder = locked_for.process;
    let queue_head = step.after.queue.first().map_or(holder, |queue_head| queue_head.process);
    Some(match (step.ran_line(label::FAIL), step.ran_line(label::INQUIRE)) {
        _ if step.ran_line(label::YIELDED) => {
            format!("{from}’s request is older, and {me} must wait anyway: {me} gives its own vote to {from}.")
        }
        _ if step.after.lock == Some(request) => {
            format!("{me} has voted for {holder} already, and votes for {from} too.")
        }
        (true, _) if locked_for < request => match holder == me {
            true => format!("{me} has voted for itself, and its own request is older: {from} must wait."),
            false => format!("{me} has voted for {holder}, whose request is older: {from} must wait."),
        },
        (true, _) => format!("{me}’s vote is given, and {queue_head} is the next in its queue: {from} must wait."),
        (_, true) if holder != me => {
            format!("{from}’s request is older than {holder}’s: {me} asks {holder} to give the vote back.")
        }
        (_, true) if step.ran_line(label::INQUIRED) => {
            format!("{from}’s request is older, but {me} may still get all votes: {me} keeps its own.")
        }
        (_, true) => format!("{me} is inside, and its vote is its own: {from} must wait until {me} leaves."),
        _ if step.ran_line(label::DISPLACE) => {
            let displaced = before.queue.first()?.process;
            format!("{from}’s request is older than {displaced}’s: {me} tells {displaced} to wait longer.")
        }
        _ => format!("{me} has given its vote already: {from} must wait for it."),
    })
}
