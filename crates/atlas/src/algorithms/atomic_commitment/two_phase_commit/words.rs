//! Steps of two-phase commit in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{all_others_have, names, timer_duration};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, TwoPhaseCommit>) -> Option<String> {
    match step.after {
        _ if step.ignore_reason().is_some() => tell_ignored(step),
        TwoPhaseCommit::Coordinator(after) => tell_coordinator(step, after),
        TwoPhaseCommit::Cohort(after) => tell_cohort(step, after),
    }
}

fn tell_coordinator(step: &StepView<'_, TwoPhaseCommit>, after: &Coordinator) -> Option<String> {
    let (me, cohort_count) = (step.me, step.process_count - 1);
    let from = step.sender().unwrap_or(me);
    let all_have = all_others_have(step.process_count);
    // Participants whose answer would still count.
    let missing = |state: &TwoPhaseCommit, answer: &Message| -> Vec<ProcessId> {
        ProcessId::all(step.process_count).skip(1).filter(|other| state.counts_for(*other, answer).is_some()).collect()
    };
    Some(match &step.cause {
        _ if step.ran_line(label::BEGIN) => {
            format!("The client wants to commit: {me} asks all others for their votes.")
        }
        _ if step.ran_line(label::PRESUME) => {
            format!("{me} is back and finds no decision in its log: {me} decides to abort.")
        }
        _ if step.ran_line(label::RESEND) => {
            let outcome = sent_outcome(step)?.name();
            format!("{me} is back and finds “{outcome}” in its log: {me} tells all once more.")
        }
        _ if step.ran_line(label::COMMIT) => format!("{all_have} voted yes: {me} decides to commit."),
        _ if step.ran_line(label::VOTES_DUE) => {
            let vote = Message::Vote { transaction: after.latest_transaction(), yes: true };
            let silent = names(missing(step.before?, &vote));
            format!("No vote from {silent} after {}: {me} decides to abort.", timer_duration(step))
        }
        StepCause::Message { message: Message::Vote { yes, .. }, .. } if step.ran_line(label::ABORT) => match yes {
            false => format!("{from} votes no, and one no is enough: {me} decides to abort."),
            true => format!("{all_have} voted yes, but {me} ignores the votes here: {me} decides to abort."),
        },
        StepCause::Message { message: vote @ Message::Vote { .. }, .. } if step.ran_line(label::VOTE) => {
            if step.before?.counts_for(from, vote).is_none() {
                return Some(format!("{from}’s yes comes a second time: it counts only once."));
            }
            let vote_count = usize::from(cohort_count) - missing(step.after, vote).len();
            format!("{from} votes yes: {me} has {vote_count} of {cohort_count} votes and needs them all.")
        }
        _ if step.ran_line(label::END) => {
            format!("{from} is the last to confirm the decision: {me} notes that all is done.")
        }
        StepCause::Message { message: ack @ Message::Ack(_), .. } if step.ran_line(label::ACK) => {
            match &missing(step.after, ack)[..] {
                [] => format!("{from} confirms an earlier decision."),
                missing => format!("{from} confirms the decision: {me} still waits for {}.", names(missing)),
            }
        }
        _ if step.ran_line(label::ANSWER) => {
            format!("{me} knows the decision and tells {from}: {}.", sent_outcome(step)?.name())
        }
        _ => return None,
    })
}

fn tell_cohort(step: &StepView<'_, TwoPhaseCommit>, after: &Cohort) -> Option<String> {
    let me = step.me;
    let from = step.sender().unwrap_or(me);
    let previous = |transaction| match step.before {
        Some(TwoPhaseCommit::Cohort(previous)) => previous.phase(transaction),
        _ => Phase::Init,
    };
    Some(match step.cause {
        _ if step.ran_line(label::VOTE_YES) => {
            format!("{me} can commit and votes yes: now {me} waits for {COORDINATOR}’s decision.")
        }
        _ if step.ran_line(label::VOTE_NO) => format!("{me} cannot commit: {me} votes no and aborts at once."),
        StepCause::Message { message: &Message::Decision { transaction, outcome }, .. } => {
            let (verb, previous) = (outcome.name(), previous(transaction));
            match previous {
                Phase::Decided(own_outcome) if own_outcome != outcome => {
                    format!("{from} says “{verb}”, but {me} has done the opposite: that is final.")
                }
                Phase::Decided(_) => format!("{me} knows this decision already and only confirms it."),
                _ if from == COORDINATOR => format!("{from} has decided to {verb}: {me} {verb}s too."),
                Phase::Prepared => format!("{from} knows the decision: {me} {verb}s and is no longer in doubt."),
                Phase::Init => format!("{from} knows the decision: {me} {verb}s too."),
            }
        }
        _ if step.ran_line(label::RECOVER) => {
            format!("{me} is back and finds its yes in the log: {me} asks all for the decision.")
        }
        _ if step.ran_line(label::INQUIRE) && after.in_doubt().next().is_none() => {
            format!("No decision after {}: {me} gives up and aborts without asking anybody.", timer_duration(step))
        }
        _ if step.ran_line(label::INQUIRE) => {
            format!("No decision after {}: {me} is in doubt and asks all others.", timer_duration(step))
        }
        _ if step.ran_line(label::ANSWER_INIT) => {
            format!("{me} has not voted, so nobody can have committed: {me} aborts and tells {from}.")
        }
        _ if step.ran_line(label::ANSWER) => {
            format!("{me} knows the decision and tells {from}: {}.", sent_outcome(step)?.name())
        }
        StepCause::Request(Request::Refuse) => {
            format!("Something goes wrong at {me}: {me} will vote no next time.")
        }
        _ => return None,
    })
}

/// Decision that the process tells somebody in this step.
fn sent_outcome(step: &StepView<'_, TwoPhaseCommit>) -> Option<Outcome> {
    step.sent().find_map(|(_, message)| match message {
        Message::Decision { outcome, .. } => Some(*outcome),
        _ => None,
    })
}

fn tell_ignored(step: &StepView<'_, TwoPhaseCommit>) -> Option<String> {
    let me = step.me;
    if step.ignore_reason()? == reason::VOTING_IN_PROGRESS {
        return Some(format!("{me} still collects votes: a new request must wait."));
    }
    let StepCause::Message { from, message } = step.cause else { return None };
    Some(match (step.ignore_reason()?, message) {
        (reason::ALSO_IN_DOUBT, _) => format!("{me} is in doubt too: {me} cannot help {from}."),
        (reason::ALREADY_DECIDED, _) => format!("{from}’s vote comes too late: {me} has decided already."),
        (reason::ALREADY_ENDED | reason::ALREADY_ACKNOWLEDGED, _) => {
            format!("{from} confirms the decision once more: {me} knows that already.")
        }
        (reason::NOT_DECIDED, Message::Inquire(_)) => {
            format!("{me} has not decided yet: {from} must go on waiting.")
        }
        (reason::NOT_DECIDED, _) => format!("{from} has aborted already, while {me} still collects votes."),
        (reason::ALREADY_VOTED, _) => format!("{from}’s question comes a second time: {me} has voted already."),
        (reason::OUTCOME_KNOWN, _) => {
            format!("{from} asks for a vote, but {me} knows the outcome already: nothing changes.")
        }
        _ => return None,
    })
}
