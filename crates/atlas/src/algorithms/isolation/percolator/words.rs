//! Steps of Percolator's transactions in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::timer_duration;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Percolator>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match (step.after, step.before?) {
        (Percolator::Oracle(last), _) => match step.cause {
            StepCause::Message { .. } => {
                Some(format!("{from} gets the next timestamp, {last}: greater than all before."))
            }
            _ => Some(format!("{} only gives timestamps: clients begin transactions.", step.me)),
        },
        (Percolator::Account(after), Percolator::Account(before)) => tell_account(step, from, before, after),
        (Percolator::Client(after), Percolator::Client(before)) => tell_client(step, from, before, after),
        _ => None,
    }
}

fn tell_account(step: &StepView<'_, Percolator>, from: ProcessId, before: &Account, after: &Account) -> Option<String> {
    let me = step.me;
    let StepCause::Message { message, .. } = &step.cause else {
        return Some(format!("{me} has an account: only clients begin transactions."));
    };
    let balance = after.value_at(Timestamp::MAX);
    Some(match message {
        _ if step.ran_line(label::LOCKED) => {
            format!("{me} is locked by somebody else, who may be about to change it: {from} must wait.")
        }
        Message::Get { start } => {
            format!("{from} began at time {start}, and {me} says what was there then: {}.", before.value_at(*start))
        }
        Message::Prewrite { value, .. } if step.ran_line(label::LOCK) => {
            format!("{me} is locked for {from}, and has the new amount {value}, which nobody sees yet.")
        }
        Message::Prewrite { .. } if before.lock.is_some() => {
            format!("{me} is locked by somebody else: {from} has to begin again.")
        }
        Message::Prewrite { .. } => format!("{me} has changed since {from} began: {from} has to begin again."),
        Message::Commit { .. } if step.ran_line(label::TOO_LATE) => {
            format!("{from} comes too late: somebody has undone its transaction.")
        }
        Message::Commit { .. } if before.lock == after.lock => format!("That change is visible at {me} already."),
        Message::Commit { .. } if me == PRIMARY => {
            format!("{me} shows {balance} and is free again: by this the transfer counts.")
        }
        Message::Commit { .. } => format!("{me} shows {balance}, and is free again."),
        Message::Resolve { .. } if before.lock != after.lock => {
            format!("That transfer does not count yet: {me} undoes it, and tells {from}.")
        }
        Message::Resolve { .. } => format!("{me} tells {from} what has become of that transfer."),
        Message::Undo { .. } if step.ignore_reason().is_some() => {
            format!("{me} has no such lock: there is nothing to undo.")
        }
        Message::Undo { .. } => format!("{me} gives up the lock, and keeps {balance}."),
        _ => return None,
    })
}

fn tell_client(step: &StepView<'_, Percolator>, from: ProcessId, before: &Client, after: &Client) -> Option<String> {
    let me = step.me;
    let outcome = step.indications().next();
    Some(match (&step.cause, outcome) {
        (StepCause::Request(_), _) if step.ignore_reason().is_some() => {
            format!("{me} is at a transaction, and does one at a time.")
        }
        (StepCause::Request(Request::Transfer(amount)), _) => {
            format!("{me} wants to move {amount} from {PRIMARY} to {SECONDARY}, and asks {ORACLE} for the time.")
        }
        (StepCause::Request(Request::Read), _) => {
            format!("{me} wants to read both accounts, and asks {ORACLE} for the time.")
        }
        (StepCause::Timer { .. }, _) if step.sent().any(|(_, message)| matches!(message, Message::Undo { .. })) => {
            format!("{me} has waited {} for the lock to go: {me} undoes it, and asks nobody.", timer_duration(step))
        }
        (StepCause::Timer { .. }, _) => {
            format!(
                "{me} has waited {} for the lock to go: {me} asks {PRIMARY} what became of it.",
                timer_duration(step)
            )
        }
        (_, Some(Indication::Aborted)) => format!("{from} says no: {me} undoes what it has done, and begins again."),
        (_, Some(Indication::Refused)) => format!("There is too little money at {PRIMARY}: {me} changes nothing."),
        (_, Some(Indication::Read(primary, secondary))) => {
            format!("{me} has read {primary} and {secondary}, which is {} in all.", primary + secondary)
        }
        (_, Some(Indication::Transferred(_))) => {
            format!("{from} shows the change, so the transfer counts: {me} has the other account follow.")
        }
        (StepCause::Message { message, .. }, None) => match message {
            Message::Reply { done: true, .. } if step.ignore_reason().is_some() => {
                format!("{from} shows that transfer too. It had counted before, so {me} did not wait for this.")
            }
            _ if step.ignore_reason().is_some() => format!("{from}’s answer comes late: {me} no longer waits for it."),
            Message::Timestamp { ts } if before.phase == Phase::Starting => {
                format!("{me} begins at time {ts}, and reads both accounts as they were then.")
            }
            Message::Timestamp { ts } => format!("{me} may commit at time {ts}, and asks to make the change visible."),
            Message::Value { value, .. } if after.phase == Phase::Reading => {
                format!("{from} has {value}: {me} waits for the other one.")
            }
            Message::Value { value, .. } => {
                format!("{from} has {value}, so {me} knows both: {me} locks {PRIMARY} first.")
            }
            Message::Locked { .. } => format!("Somebody has locked {from}: {me} gives it some time."),
            Message::Reply { .. } if before.phase == Phase::Locking(PRIMARY) => {
                format!("{me} has locked {from}, and now locks {SECONDARY}.")
            }
            Message::Reply { .. } => {
                format!("{me} has locked both accounts, and asks {ORACLE} for the time of the commit.")
            }
            Message::Fate { commit: Some(_), .. } => {
                format!("That transfer counts: {me} finishes it at {SECONDARY}, and reads again.")
            }
            Message::Fate { .. } => format!("That transfer is undone: {me} clears {SECONDARY} too, and reads again."),
            _ => return None,
        },
        _ => return None,
    })
}
