//! Calvin's steps in words, for somebody who watches a run.

use super::transaction::account;
use super::*;
use crate::algorithms::words::{listed, names};

type Told<'a> = StepView<'a, Calvin>;

/// Sentence for a step; none where general words do.
pub fn tell(step: &Told<'_>) -> Option<String> {
    let (me, is) = (step.me, step.after);
    if step.ran_line("recover") && !is.place.is_spare() {
        return Some(format!("{me} has only its input log: it starts over, and asks for all that it was sent."));
    }
    let was = step.before?;
    let cause = match &step.cause {
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            return Some(format!("{me} is no master: it takes no transactions."));
        }
        StepCause::Request(_) => return Some(collected(me, *is.collected.last()?)),
        StepCause::Message { from, message: Message::Batch { batch } } if batch.epoch <= was.scheduled => {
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
                let read = format!("{from} has read {}={balance}", account(from.0 % is.place.partitions));
                if was.queue.first() != Some(transaction) {
                    return Some(format!(
                        "{read} for {transaction}: {me} keeps that until {transaction} has its lock."
                    ));
                }
                read
            }
            Message::Replicate { .. } => format!("{me} logs {from}’s batch and passes it on"),
            Message::Batch { .. } if step.ran_line("close") && was.collected.is_empty() => {
                format!("{me} answers with an empty batch")
            }
            Message::Batch { .. } if step.ran_line("close") => format!("{me} answers with its own batch"),
            Message::Batch { .. } if step.ran_line("schedule") => {
                format!("{me} has all batches of epoch {}", is.scheduled)
            }
            Message::Batch { .. } => format!("{me} keeps {from}’s batch"),
        },
        StepCause::Timer { timer: Timer::EpochEnds, .. } => {
            format!("Epoch {} ends: {me} logs and sends its batch", was.current_epoch())
        }
        StepCause::Timer { .. } => format!("{me} takes the late batch for empty"),
        _ => return None,
    };
    Some(format!("{cause}. {}.", consequence(step, was)))
}

fn collected(me: ProcessId, transaction: Transaction) -> String {
    let (home, next) = (account(transaction.home), account(transaction.next));
    let purpose = match transaction.request {
        Request::Transfer(amount) => format!("move {amount} from {home} to {next}"),
        Request::Deposit(amount) => format!("add {amount} to {home}"),
        Request::CopyNext => format!("copy {next} to {home}"),
    };
    format!("Transaction {transaction} is to {purpose}. {me} keeps it until the epoch ends.")
}

/// What the scheduler has done in the step, or what it waits for.
fn consequence(step: &Told<'_>, was: &Calvin) -> String {
    let (me, is) = (step.me, step.after);
    let here = is.place.partition;
    let (name, balance) = (account(here), is.balance);
    let ran: Vec<Transaction> = is.finished.iter().skip(was.finished.len()).map(|&(ran, _)| ran).collect();
    let next = is.queue.first().map_or(String::new(), |next| format!(". {next} is next"));
    match (&ran[..], &is.queue[..]) {
        (&[one], _) if !one.writes(here) => format!("{one} only reads {name}: {me} sends it, and is done"),
        (&[one], _) => match one.balance_after(here, was.balance, is.remote_read(one).unwrap_or(0)) {
            None => format!("{me} aborts {one}, as {} has too little{next}", account(one.home)),
            Some(due) if due > balance => format!("{me} runs {one}, and draws a fee of {}", due - balance),
            Some(_) if step.ran_line("reads") => {
                format!("{me} knows both, and commits {one} without a vote: {name}={balance}{next}")
            }
            Some(_) => format!("{me} runs {one}: {name}={balance}{next}"),
        },
        ([_, ..], _) => format!("{me} runs {} in order: {name}={balance}", transactions(&ran)),
        ([], [first, second, ..]) if was.queue.is_empty() => format!("{first} comes before {second}, and locks {name}"),
        ([], [first]) if step.ran_line("serve") => format!("{first} locks {name}, and {me} sends {name}={balance}"),
        ([], [first]) if was.queue.is_empty() => format!("{first} locks {name}, and waits for a read"),
        ([], [first, .., last]) if is.queue.len() > was.queue.len() => {
            format!("{last} has to wait: {first} has locked {name}")
        }
        _ if is.batches.is_empty() => format!("Nothing new concerns {name}"),
        _ => {
            let is_missing =
                |partition: &Partition| is.next_batches().iter().all(|batch| batch.sequencer != *partition);
            let source = |partition| if partition == here { ProcessId(here) } else { is.place.node_of(partition) };
            let missing = names((0..is.place.partitions).filter(is_missing).map(source));
            format!("For epoch {} it still waits for {missing}", is.scheduled + 1)
        }
    }
}

/// “A1 and B1”, or their number where they are many.
pub fn transactions(all: &[Transaction]) -> String {
    match all.len() {
        0 => "nothing".to_owned(),
        1..=3 => listed(&all.iter().map(ToString::to_string).collect::<Vec<_>>()),
        count => format!("{count} transactions"),
    }
}
