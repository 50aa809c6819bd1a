//! What Calvin promises.

use super::transaction::account_name;
use super::*;

pub fn all() -> &'static [Property<Calvin>] {
    const {
        &[
            Property::always(
                "replicas agree",
                "All replicas of a partition run the same transactions in the same order, with the same results.",
                replicas_agree,
            )
            .with_label("replicas agree")
            .with_evidence(|view| Evidence::find_conflict(view, results_differ)),
            Property::always(
                "serializable",
                "Every node gets the same results as a single machine that runs the logged transactions in order.",
                serializable,
            )
            .with_label("execution follows the log order"),
            Property::eventually(
                "every transaction ends",
                "Every logged transaction is run by all its participants, in every replica.",
                every_transaction_ends,
            )
            .with_label("every transaction finishes"),
        ]
    }
}

type Global<'a> = GlobalState<'a, Calvin>;

fn results_differ(one: &Calvin, other: &Calvin) -> bool {
    one.placement.partition == other.placement.partition
        && one.finished.iter().zip(&other.finished).any(|(a, b)| a != b)
}

fn replicas_agree(view: &Global<'_>) -> Option<Violation> {
    let (id, node) = view.touched()?;
    let (other, _) = view.live().find(|(_, other)| results_differ(node, other))?;
    let sentence = format!("{other} and {id} have different results for {}", account_name(node.placement.partition));
    Some(Violation { process: Some(id), variable: "balance", sentence })
}

/// The serial run of the masters' logs, as far as it concerns one partition: each transaction with the balance after
/// it.
fn serial_run(view: &Global<'_>, placement: Placement) -> Vec<(Transaction, u32)> {
    let logs: Vec<InputLog> = ProcessId::all(placement.partition_count).map(|master| view.stable(master)).collect();
    let mut balances = vec![OPENING_BALANCE; logs.len()];
    let mut run = Vec::new();
    for epoch in 0..logs.iter().map(|log| log.batches.len()).max().unwrap_or(0) {
        for &transaction in logs.iter().filter_map(|log| log.batches.get(epoch)).flat_map(|batch| &batch.transactions) {
            let (home, next) = (usize::from(transaction.home), usize::from(transaction.next_partition));
            match transaction.request {
                Request::Transfer(amount) if balances[home] < amount => {}
                Request::Transfer(amount) => {
                    balances[home] -= amount;
                    balances[next] = balances[next].saturating_add(amount);
                }
                Request::Deposit(amount) => balances[home] = balances[home].saturating_add(amount),
                Request::CopyNext => balances[home] = balances[next],
            }
            if transaction.reads(placement.partition) {
                run.push((transaction, balances[usize::from(placement.partition)]));
            }
        }
    }
    run
}

fn serializable(view: &Global<'_>) -> Option<Violation> {
    let (id, node) = view.touched().filter(|(_, node)| !node.finished.is_empty())?;
    let serial = serial_run(view, node.placement);
    let (index, (ran, balance)) =
        node.finished.iter().enumerate().find(|&(index, entry)| serial.get(index) != Some(entry))?;
    let sentence = match serial.get(index) {
        None => format!("{id} ran {ran} even though the log had no transactions left for it"),
        Some((due, expected)) if due == ran => format!(
            "{id} has a balance of {balance} after running {ran}, but following the \
            log would give {expected}"
        ),
        Some((due, _)) => format!("{id} has run {ran} ahead of {due}, which comes first in the log"),
    };
    Some(Violation { process: Some(id), variable: "balance", sentence })
}

/// A node depends on the masters and on its own replica, so no other crash excuses it.
fn every_transaction_ends(view: &Global<'_>) -> LivenessProgress {
    let mut progress = LivenessProgress::Reached;
    for (id, node) in view.live().filter(|(_, node)| !node.placement.is_spare()) {
        let next_logged =
            serial_run(view, node.placement).get(node.finished.len()).map(|&(transaction, _)| transaction);
        let Some(unfinished) = next_logged.or(node.collected.first().copied()) else { continue };
        let is_needed =
            |other: ProcessId| other.0 < node.placement.partition_count || node.placement.shares_replica_with(other);
        match ProcessId::all(view.count()).find(|&other| is_needed(other) && !view.is_up(other)) {
            Some(down) => progress = LivenessProgress::Blocked(format!("{id} is waiting for {down}, which is down")),
            None => return LivenessProgress::NotYet(format!("{id} hasn’t finished transaction {unfinished}")),
        }
    }
    progress
}
