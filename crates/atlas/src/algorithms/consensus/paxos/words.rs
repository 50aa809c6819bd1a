//! Steps of Paxos in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{join_with_and, possessives};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Paxos>) -> Option<String> {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let before = step.before.unwrap_or(after);
    let from = step.sender().unwrap_or(me);
    let is_flexible = after.quorums.intersect(process_count) && !after.quorums.are_majorities(process_count);
    if let Some(reason) = step.ignore_reason() {
        return tell_ignored(me, step.sender(), reason);
    }
    Some(match step.cause {
        StepCause::Recovery => match (after.stable.promised, after.stable.accepted) {
            (Some(_), Some(_)) => format!("{me} is back and still knows its promise and what it has accepted."),
            (Some(_), None) => format!("{me} is back and still knows its promise."),
            (None, _) => format!("{me} is back and knows of no promise and of nothing accepted."),
        },
        _ if step.ran_line(label::CHOSEN) => {
            let value = after.chosen?;
            let Quorums { promises, votes: reply_count, .. } = *after.quorums;
            match 2 * reply_count > process_count {
                _ if is_flexible && reply_count == 1 => {
                    format!("One vote is enough here, and {me} knows of one for {value}: {value} is chosen.")
                }
                _ if is_flexible && reply_count == process_count => format!(
                    "It takes all {process_count} votes, and {me} knows that all have accepted {value}: {value} is chosen."
                ),
                _ if is_flexible => format!(
                    "{me} knows that {reply_count} of {process_count} accepted {value}, and no {promises} promises can miss that: {value} is chosen."
                ),
                true => format!(
                    "{reply_count} of {process_count} have accepted {value}, a majority, and {me} knows it: {value} is chosen."
                ),
                false => {
                    let verb = if reply_count == 1 { "has" } else { "have" };
                    format!(
                        "{reply_count} of {process_count} {verb} accepted {value}. Here that is enough: to {me}, {value} is chosen."
                    )
                }
            }
        }
        StepCause::Request(Propose(own)) if step.ran_line(label::PICK) => {
            let value = after.attempt.as_ref()?.value?;
            format!("{me} wants {own}, and needs no promise but its own: {me} at once asks all to accept {value}.")
        }
        StepCause::Request(Propose(own)) => {
            format!("{me} wants {own} to be chosen: {me} first asks all to promise to refuse lower ballots.")
        }
        _ if step.ran_line(label::RETRY) => {
            format!("{me} knows of no chosen value yet: {me} tries again with a higher ballot.")
        }
        _ if step.ran_line(label::PICK) => tell_pick(step, after.attempt.as_ref()?)?,
        _ if step.ran_line(label::COUNT) => {
            let promises = &after.attempt.as_ref()?.promises;
            let (reply_count, Quorums { promises: promise_quorum, votes, .. }) = (promises.len(), *after.quorums);
            // This reason holds only if the quorum of promises is the smallest that meets every quorum of votes.
            if is_flexible && promise_quorum + votes == process_count + 1 {
                return Some(format!(
                    "{me} has {reply_count} of {process_count} promises and needs {promise_quorum}, because any {votes} may have chosen a value."
                ));
            }
            format!("{me} has {reply_count} of {process_count} promises: {}.", possessives(me, promises.keys()))
        }
        StepCause::Message { message, .. } if step.ran_line(label::REFUSE) => {
            let promised_to = after.stable.promised?.proposer;
            match message {
                _ if promised_to == me => format!("{me} has a higher ballot of its own: {me} refuses {from}."),
                Message::Accept(_) => {
                    format!(
                        "{me} has promised {promised_to} to refuse lower ballots: {me} does not accept {from}’s value."
                    )
                }
                _ => format!("{me} has promised {promised_to} to refuse lower ballots: {me} gives {from} no promise."),
            }
        }
        _ if step.ran_line(label::PROMISE) => match (step.ran_line(label::OVERTAKEN), after.stable.accepted) {
            (true, Some(Vote { value, .. })) => {
                format!("{from}’s ballot is higher: {me} gives up its own and tells {from} that {me} accepted {value}.")
            }
            (true, None) => {
                format!("{from}’s ballot is higher: {me} gives up its own and promises to refuse lower ones.")
            }
            (false, Some(Vote { value, .. })) => {
                format!("{me} promises {from} to refuse lower ballots, and says that {me} accepted {value}.")
            }
            (false, None) => format!("{me} has accepted nothing yet: {me} promises {from} to refuse lower ballots."),
        },
        StepCause::Message { message: Message::Accept(Vote { ballot, value }), .. } => {
            match before.stable.promised.filter(|promised| promised > ballot) {
                Some(Ballot { proposer, .. }) => {
                    format!("{me} has promised {proposer} to refuse this, but accepts {value} anyway.")
                }
                None => format!("{me} has promised nothing higher: {me} accepts {value} and tells all."),
            }
        }
        StepCause::Message { message: Message::Accepted(Vote { ballot, value }), .. } => {
            let reply_count = after.votes.get(ballot)?.len();
            format!("{from} has accepted {value}: {me} knows of {reply_count} of {process_count} who have.")
        }
        _ if step.ran_line(label::OVERTAKEN) && after.own.is_none() => {
            format!("{from} has promised a higher ballot: {me} gives up its own.")
        }
        _ if step.ran_line(label::OVERTAKEN) => {
            format!("{from} has promised a higher ballot: {me} gives up its own and will try again.")
        }
        _ => return None,
    })
}

/// Sentence for a proposer that has enough promises and picks its value.
fn tell_pick(step: &StepView<'_, Paxos>, attempt: &Attempt) -> Option<String> {
    let (me, process_count) = (step.me, step.process_count);
    let (value, promise_count) = (attempt.value?, attempt.promises.len());
    let votes: Set<Vote> = attempt.promises.values().flatten().copied().collect();
    let reported_values: Set<u32> = votes.iter().map(|vote| vote.value).collect();
    let values_text = join_with_and(&reported_values.iter().map(u32::to_string).collect::<Vec<_>>());
    Some(match reported_values.len() {
        _ if 2 * promise_count <= usize::from(process_count) && !step.after.quorums.intersect(process_count) => {
            format!(
                "{me} has {promise_count} of {process_count} promises. Here that is enough: {me} asks all to accept {value}."
            )
        }
        0 => format!(
            "{me} has {promise_count} of {process_count} promises, and none names a value: {me} asks for its own {value}."
        ),
        _ if !reported_values.contains(&value) => {
            format!("The promises name {values_text}, but {me} asks all to accept its own {value}.")
        }
        1 => match step.after.own.filter(|own| *own != value) {
            Some(own) => format!(
                "{me} has {promise_count} of {process_count} promises, and they name {value}: {me} must ask for {value}, not for {own}."
            ),
            None => {
                format!(
                    "{me} has {promise_count} of {process_count} promises, and they name {value}: {me} asks all to accept {value}."
                )
            }
        },
        _ if votes.last()?.value == value => {
            format!("The promises name {values_text}: {me} must take {value}, which has the higher ballot.")
        }
        _ => format!("The promises name {values_text}, but {me} takes {value}, which has the lower ballot."),
    })
}

fn tell_ignored(me: ProcessId, from: Option<ProcessId>, reason: &str) -> Option<String> {
    let Some(from) = from else {
        return Some(format!("{me} wants a value already, or knows the chosen one: {me} refuses the request."));
    };
    Some(match reason {
        reason::PROMISE_NOT_AWAITED => {
            format!("{from}’s promise comes too late: {me} no longer needs it.")
        }
        reason::KNOWS_CHOSEN => {
            format!("{from} has accepted a value too, but {me} knows already what is chosen.")
        }
        reason::BALLOT_ABANDONED => {
            format!("{from} refuses, but {me} has given up that ballot already.")
        }
        _ => return None,
    })
}
