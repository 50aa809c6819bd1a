//! Calvin's steps in words, for somebody who watches a run.

use super::transaction::account_name;
use super::*;
use crate::algorithms::words::{join_with_and, names};

type CalvinStep<'a> = StepView<'a, Calvin>;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &CalvinStep<'_>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    if step.ran_line(label::RECOVER) && !after.placement.is_spare() {
        return Some(format!("{me} has only its input log: it starts over, and asks for all that it was sent."));
    }
    let before = step.before?;
    let cause = match &step.cause {
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            return Some(format!("{me} is no master: it takes no transactions."));
        }
        StepCause::Request(_) => return Some(tell_collected(me, *after.collected.last()?)),
        StepCause::Message { from, message: Message::Batch { batch } } if batch.epoch <= before.scheduled_epoch => {
            return Some(format!("{me} has ordered epoch {} already, and ignores {from}’s batch.", batch.epoch));
        }
        StepCause::Message { from, .. } if step.ignore_reason().is_some() => {
            return Some(format!("{me} has this from {from} already: nothing is run twice."));
        }
        StepCause::Message { from, message } => match message {
            Message::Recover if step.sent().next().is_none() => {
                return Some(format!("{from} is back, and has missed nothing from {me}."));
            }
            Message::Recover => {
                return Some(format!("{from} is back: {me} repeats what it had sent, so that {from} can replay."));
            }
            Message::Reads { transaction, balance } => {
                let read =
                    format!("{from} has read {}={balance}", account_name(from.0 % after.placement.partition_count));
                if before.lock_queue.first() != Some(transaction) {
                    return Some(format!(
                        "{read} for {transaction}: {me} keeps that until {transaction} has its lock."
                    ));
                }
                read
            }
            Message::Replicate { .. } => format!("{me} logs {from}’s batch and passes it on"),
            Message::Batch { .. } if step.ran_line(label::CLOSE) && before.collected.is_empty() => {
                format!("{me} answers with an empty batch")
            }
            Message::Batch { .. } if step.ran_line(label::CLOSE) => format!("{me} answers with its own batch"),
            Message::Batch { .. } if step.ran_line(label::SCHEDULE) => {
                format!("{me} has all batches of epoch {}", after.scheduled_epoch)
            }
            Message::Batch { .. } => format!("{me} keeps {from}’s batch"),
        },
        StepCause::Timer { timer: Timer::EpochEnds, .. } => {
            format!("Epoch {} ends: {me} logs and sends its batch", before.current_epoch())
        }
        StepCause::Timer { .. } => format!("{me} takes the late batch for empty"),
        _ => return None,
    };
    Some(format!("{cause}. {}.", tell_scheduler(step, before)))
}

fn tell_collected(me: ProcessId, transaction: Transaction) -> String {
    let (home, next) = (account_name(transaction.home), account_name(transaction.next_partition));
    let purpose = match transaction.request {
        Request::Transfer(amount) => format!("move {amount} from {home} to {next}"),
        Request::Deposit(amount) => format!("add {amount} to {home}"),
        Request::CopyNext => format!("copy {next} to {home}"),
    };
    format!("Transaction {transaction} is to {purpose}. {me} keeps it until the epoch ends.")
}

/// What the scheduler has done in the step, or what it waits for.
fn tell_scheduler(step: &CalvinStep<'_>, before: &Calvin) -> String {
    let (me, after) = (step.me, step.after);
    let own_partition = after.placement.partition;
    let (account, balance) = (account_name(own_partition), after.balance);
    let ran: Vec<Transaction> = after.finished.iter().skip(before.finished.len()).map(|&(ran, _)| ran).collect();
    let next = after.lock_queue.first().map_or(String::new(), |next| format!(". {next} is next"));
    match (&ran[..], &after.lock_queue[..]) {
        (&[one], _) if !one.writes(own_partition) => format!("{one} only reads {account}: {me} sends it, and is done"),
        (&[one], _) => match one.balance_after(own_partition, before.balance, after.remote_read(one).unwrap_or(0)) {
            None => format!("{me} aborts {one}, as {} has too little{next}", account_name(one.home)),
            Some(expected) if expected > balance => {
                format!("{me} runs {one}, and draws a fee of {}", expected - balance)
            }
            Some(_) if step.ran_line(label::READS) => {
                format!("{me} knows both, and commits {one} without a vote: {account}={balance}{next}")
            }
            Some(_) => format!("{me} runs {one}: {account}={balance}{next}"),
        },
        ([_, ..], _) => format!("{me} runs {} in order: {account}={balance}", transactions_text(&ran)),
        ([], [first, second, ..]) if before.lock_queue.is_empty() => {
            format!("{first} comes before {second}, and locks {account}")
        }
        ([], [first]) if step.ran_line(label::SERVE) => {
            format!("{first} locks {account}, and {me} sends {account}={balance}")
        }
        ([], [first]) if before.lock_queue.is_empty() => format!("{first} locks {account}, and waits for a read"),
        ([], [first, .., last]) if after.lock_queue.len() > before.lock_queue.len() => {
            format!("{last} has to wait: {first} has locked {account}")
        }
        _ if after.batches.is_empty() => format!("Nothing new concerns {account}"),
        _ => {
            let is_missing =
                |partition: &Partition| after.next_batches().iter().all(|batch| batch.sequencer != *partition);
            let source = |partition| {
                if partition == own_partition { ProcessId(own_partition) } else { after.placement.node_of(partition) }
            };
            let missing = names((0..after.placement.partition_count).filter(is_missing).map(source));
            format!("For epoch {} it still waits for {missing}", after.scheduled_epoch + 1)
        }
    }
}

/// “A1 and B1”, or their number where they are many.
pub fn transactions_text(transactions: &[Transaction]) -> String {
    match transactions.len() {
        0 => "nothing".to_owned(),
        1..=3 => join_with_and(&transactions.iter().map(ToString::to_string).collect::<Vec<_>>()),
        count => format!("{count} transactions"),
    }
}
