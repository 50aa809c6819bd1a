//! The narration of Percolator.

use super::view::{COMMITTING_PRIMARY, COMMITTING_SECONDARY, PREWRITING, READING, RESOLVING};
use super::*;
use crate::algorithms::words::receiver_names;

type Step<'a> = StepView<'a, Percolator>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let (narration, client) = match (step.after, step.before) {
        (Percolator::Oracle(_), None) if matches!(step.cause, StepCause::Start) => {
            return Some(Narration::new(
                format!("{me} is the timestamp oracle, and {PRIMARY} and {SECONDARY} each store one account."),
                "Percolator has no central coordinator. Each client runs two-phase commit itself and keeps the state \
                 of its transaction in the rows.",
            ));
        }
        (Percolator::Oracle(last), _) => {
            let from = step.sender()?;
            let narration = Narration::new(
                format!("{me} issues timestamp {last} to {from} in a TIMESTAMP message."),
                "The timestamp oracle hands out strictly increasing timestamps, so all start and commit timestamps \
                 are totally ordered.",
            );
            (narration, from)
        }
        (Percolator::Account(after), Some(Percolator::Account(before))) => {
            (server(step, before, after)?, step.sender()?)
        }
        (Percolator::Client(after), Some(Percolator::Client(before))) => {
            (with_result(step, client(step, before, after)?), me)
        }
        _ => return None,
    };
    Some(narration.scope(format!("{client}’s transaction")))
}

fn server(step: &Step<'_>, before: &Account, after: &Account) -> Option<Narration> {
    let me = step.me;
    let StepCause::Message { from, message } = step.cause else { return None };
    Some(match *message {
        Message::Get { start } if step.ran_line(label::LOCKED) => Narration::new(
            format!("{me} answers {from}’s GET with a LOCKED message because the row is locked."),
            format!(
                "The lock belongs to a transaction with start timestamp {}. As far as {me} knows, that transaction \
                 could commit before timestamp {start}, which would put its write in {from}’s snapshot.",
                before.lock?
            ),
        )
        .compares(me, "lock", None),
        Message::Get { start } => Narration::new(
            format!(
                "{me} answers {from}’s GET with a VALUE message that reports a balance of {}.",
                before.value_at(start)
            ),
            match before.write.iter().rev().find(|(commit, _)| **commit <= start) {
                Some((commit, written)) => format!(
                    "The latest write record before {from}’s start timestamp, {start}, was committed at time {commit}. \
                     It points to the data that was written at time {written}, so {me} returns that balance."
                ),
                None => format!("{me} has no write record from before {from}’s start timestamp, {start}."),
            },
        )
        .compares(me, "write", None)
        .compares(me, "data", None),
        Message::Prewrite { start, value } => prewrite(step, before, from, start, value)?,
        Message::Commit { start, .. } => commit(step, before, after, from, start),
        Message::Resolve { by } => match after.commit_timestamp(by) {
            Some(commit) => Narration::new(
                format!("{me} answers {from}’s RESOLVE with a STATUS message saying that the transaction committed."),
                format!(
                    "{from} was blocked by another transaction’s lock. The primary has a write record for that \
                     transaction, with commit timestamp {commit}."
                ),
            ),
            None if before.lock == after.lock => Narration::new(
                format!(
                    "{me} answers {from}’s RESOLVE with a STATUS message saying that the transaction was rolled back."
                ),
                "The primary has neither a lock nor a write record for that transaction, so the transaction can \
                 never commit.",
            ),
            None => Narration::new(
                format!("{me} receives {from}’s RESOLVE and rolls back the primary lock."),
                format!(
                    "The primary was still locked, so {me} treats the transaction as uncommitted. Even if the \
                     lock’s owner was just slow, it can no longer commit here."
                ),
            )
            .key("Rolled back")
            .caption("rolls back"),
        },
        Message::Undo { .. } if before.lock == after.lock => {
            Narration::routine(format!("{me} ignores {from}’s ROLLBACK because it has no matching lock."))
        }
        Message::Undo { .. } => Narration::new(
            format!("{me} receives {from}’s ROLLBACK and removes the lock and its data."),
            format!(
                "No write record pointed to that data, so the balance is still {}.",
                after.value_at(Timestamp::MAX)
            ),
        )
        .caption("rolls back"),
        _ => return None,
    })
}

fn prewrite(step: &Step<'_>, before: &Account, from: ProcessId, start: Timestamp, value: u32) -> Option<Narration> {
    let (me, latest) = (step.me, *before.write.keys().next_back()?);
    if step.ran_line(label::CONFLICT) {
        let (cause, column, reason) = match before.lock {
            Some(_) => ("is locked", "lock", "Only one transaction at a time can lock a row.".to_owned()),
            None => (
                "has changed",
                "write",
                format!(
                    "Another transaction committed at timestamp {latest}, after {from} started at timestamp \
                         {start}."
                ),
            ),
        };
        let narration = Narration::new(
            format!("{me} rejects {from}’s PREWRITE because the row {cause}."),
            format!("{reason} This is a write-write conflict, so {from} has to abort."),
        );
        return Some(narration.key("Conflict").caption("conflict").compares(me, column, None));
    }
    let reason = match me {
        _ if latest >= start => format!(
            "Another transaction committed at timestamp {latest}, after {from} started at timestamp {start}. {me} should reject this \
             write, but its conflict check is disabled."
        ),
        PRIMARY => "This is the primary lock, which will decide the outcome of the whole transaction. Readers can’t \
                    see the new data until a write record points to it."
            .to_owned(),
        _ => format!("This secondary lock points to the primary, {PRIMARY}, where any client can look up the outcome."),
    };
    let narration = Narration::new(
        format!("{me} receives {from}’s PREWRITE, locks the row, and stores the new balance, {value}."),
        reason,
    );
    Some(narration.caption("locks the row").key(if me == PRIMARY { "" } else { "Rows locked" }))
}

fn commit(step: &Step<'_>, before: &Account, after: &Account, from: ProcessId, start: Timestamp) -> Narration {
    let me = step.me;
    match me {
        _ if step.ran_line(label::TOO_LATE) => Narration::new(
            format!("{me} rejects {from}’s COMMIT because the lock is gone."),
            format!(
                "The transaction with start timestamp {start} was rolled back, and it can’t commit without its lock."
            ),
        )
        .key("Commit rejected")
        .caption("lock is gone")
        .compares(me, "lock", None),
        _ if before.lock == after.lock => Narration::routine(format!(
            "{me} has already applied this commit, so {from}’s COMMIT message changes nothing."
        )),
        PRIMARY => Narration::new(
            format!("{me} receives COMMIT and replaces the primary lock with a write record."),
            format!(
                "This is the commit point: the transfer has now happened. If {from} crashes and leaves a lock at \
                 {SECONDARY}, the next reader can check the primary and roll the transaction forward."
            ),
        )
        .key("Commit point")
        .caption("commit point"),
        _ => Narration::new(
            format!("{me} receives COMMIT and replaces the secondary lock with a write record."),
            format!(
                "Readers can now see a balance of {} at {me}. Only the primary’s write record determines whether the \
                 transaction has committed.",
                after.value_at(Timestamp::MAX)
            ),
        )
        .caption("unlocks the row"),
    }
}

/// Keeps the result of a finished transaction in the client's row.
fn with_result(step: &Step<'_>, narration: Narration) -> Narration {
    let result = match step.indications().next() {
        Some(Indication::Read(primary, secondary)) => format!("has read {primary} and {secondary}"),
        Some(Indication::Transferred(amount)) => format!("transferred {amount}"),
        Some(Indication::Refused) => "canceled its transfer".to_owned(),
        _ => return narration,
    };
    narration.counts("", StateCell::value(result))
}

fn client(step: &Step<'_>, before: &Client, after: &Client) -> Option<Narration> {
    let (me, to) = (step.me, receiver_names(step));
    Some(match step.cause {
        StepCause::Message { from, message } if step.ignore_reason().is_some() => Narration::routine(match message {
            Message::Reply { .. } => format!("{me} receives {from}’s REPLY but doesn’t need to act on it."),
            _ => format!("{me} ignores a late message from {from}."),
        }),
        _ if step.ignore_reason().is_some() => return None,
        StepCause::Request(request) => {
            let task = match request {
                Request::Transfer(amount) => format!("a transfer of {amount} from {PRIMARY} to {SECONDARY}"),
                Request::Read => "reading both accounts".to_owned(),
            };
            Narration::new(
                format!("{me} starts {task} and sends GET-TIMESTAMP to {to}."),
                "Every transaction begins by getting a start timestamp from the timestamp oracle.",
            )
            .phase(READING)
        }
        StepCause::Timer { .. } if after.blocked_by.is_none() => Narration::new(
            format!("{me} times out and sends ROLLBACK to {SECONDARY} without checking the primary."),
            "This is unsafe, because a secondary lock doesn’t show whether its transaction has committed.",
        )
        .phase(RESOLVING),
        StepCause::Timer { .. } => Narration::new(
            format!("{me} times out waiting for the lock and sends RESOLVE to {to}."),
            format!(
                "{me} suspects that the lock’s owner has crashed. Only the primary knows whether the owner’s \
                 transaction committed."
            ),
        ),
        StepCause::Message { from, message } => match *message {
            Message::Timestamp { ts } if before.phase == Phase::Starting => Narration::new(
                format!("{me} receives its start timestamp, {ts}, and sends GET to {to}."),
                "Under snapshot isolation, a transaction sees exactly the writes that committed before its start \
                 timestamp.",
            ),
            Message::Timestamp { ts } => {
                let (phase, reason) = match step.sent().next() {
                    Some((SECONDARY, _)) => (
                        COMMITTING_SECONDARY,
                        "This client commits the secondary first, so part of the transfer becomes visible before the \
                         commit point.",
                    ),
                    _ => (
                        COMMITTING_PRIMARY,
                        "The primary commits first. Until the COMMIT message reaches the primary, another client \
                         can still roll the transaction back.",
                    ),
                };
                Narration::new(format!("{me} receives its commit timestamp, {ts}, and sends COMMIT to {to}."), reason)
                    .phase(phase)
            }
            Message::Value { value, .. } => value_received(step, before, from, value),
            Message::Locked { .. } => Narration::new(
                format!("{me} receives a LOCKED reply from {from} and waits for the lock to be released."),
                format!(
                    "{me} can’t tell whether the lock’s owner has crashed, so it waits before trying to \
                         clean up the lock."
                ),
            )
            .key("Read blocked")
            .caption("must wait"),
            Message::Fate { commit: Some(_), .. } => Narration::new(
                format!("The STATUS reply says that the transaction committed, so {me} sends COMMIT to {SECONDARY}."),
                format!(
                    "The primary has committed, so {me} rolls the transaction forward on behalf of the original \
                     client and retries the read."
                ),
            )
            .phase(RESOLVING)
            .key("Roll forward")
            .caption("rolls forward"),
            Message::Fate { .. } => Narration::new(
                format!(
                    "The STATUS reply says that the transaction was rolled back, so {me} sends ROLLBACK to \
                    {SECONDARY}."
                ),
                format!("The primary didn’t commit, so {me} removes any secondary lock and retries the read."),
            )
            .phase(RESOLVING),
            Message::Reply { done, .. } => reply_received(step, before, from, done),
            _ => return None,
        },
        StepCause::Start | StepCause::Recovery => return None,
    })
}

fn value_received(step: &Step<'_>, before: &Client, from: ProcessId, value: u32) -> Narration {
    let (me, amount) = (step.me, before.amount);
    match step.indications().next() {
        Some(&Indication::Read(primary, secondary)) => Narration::new(
            format!("{me} receives {from}’s VALUE reply, so it now has both balances, {primary} and {secondary}."),
            format!(
                "The balances add up to {}. Any consistent snapshot adds up to {}, because transfers only move money.",
                primary + secondary,
                OPENING_BALANCES.iter().sum::<u32>()
            ),
        )
        .key("Snapshot read")
        .caption(format!("reads {primary}, {secondary}")),
        Some(_) => Narration::new(
            format!("{me} receives {from}’s VALUE reply and cancels the transfer."),
            format!("{PRIMARY}’s balance is less than {amount}, so {me} writes nothing."),
        ),
        None if step.ran_line(label::PREWRITE) => Narration::new(
            format!("{me} receives a balance of {value} from {from} and sends PREWRITE to {PRIMARY}."),
            format!(
                "{me} has read both balances. In the prewrite phase, it locks each row, starting with the primary."
            ),
        )
        .phase(PREWRITING),
        None => Narration::new(
            format!("{me} receives a balance of {value} from {from} and waits for the other account’s balance."),
            format!("Both GETs carry {me}’s start timestamp, so the two balances come from the same snapshot."),
        ),
    }
}

fn reply_received(step: &Step<'_>, before: &Client, from: ProcessId, done: bool) -> Narration {
    let (me, to) = (step.me, receiver_names(step));
    match before.phase {
        _ if !done => Narration::new(
            format!("{from}’s REPLY reports a failure, so {me} aborts and retries."),
            format!("{me} rolls back any lock that it may still hold and starts over with a new start timestamp."),
        )
        .phase(READING)
        .caption("aborts"),
        Phase::Locking(PRIMARY) => Narration::new(
            format!("{me} receives {from}’s REPLY and sends PREWRITE to {to}."),
            "The client now holds the primary lock, so it can lock the secondary.",
        ),
        Phase::Locking(_) => Narration::new(
            format!("{me} receives {from}’s REPLY and sends GET-TIMESTAMP to {to}."),
            "Both rows are locked, so the prewrite phase is complete. The client now needs a commit timestamp.",
        )
        .phase(PREWRITING),
        _ if from == PRIMARY => Narration::new(
            format!("{me} receives {from}’s REPLY, reports success, and sends COMMIT to {to}."),
            format!(
                "The transfer committed when {from} stored its write record, so {me} doesn’t wait for the secondary."
            ),
        )
        .phase(COMMITTING_SECONDARY)
        .caption("transfer done"),
        _ => Narration::new(
            format!("{me} receives {from}’s REPLY, reports success, and sends COMMIT to {to}."),
            "It is too early to report success, because another client can still roll back the primary lock.",
        )
        .phase(COMMITTING_PRIMARY),
    }
}
