//! What Calvin promises.

use super::serial::serial_run;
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
        && !one.finished.starts_with(&other.finished)
        && !other.finished.starts_with(&one.finished)
}

fn replicas_agree(view: &Global<'_>) -> Option<Violation> {
    let (id, node) = view.touched()?;
    let (other, _) = view.live().find(|(_, other)| results_differ(node, other))?;
    let sentence = format!("{other} and {id} have different results for {}", account_name(node.placement.partition));
    Some(Violation { process: Some(id), variable: "balance", sentence })
}

fn serializable(view: &Global<'_>) -> Option<Violation> {
    let (id, node) = view.touched().filter(|(_, node)| !node.finished.is_empty())?;
    let (skipped, serial) = serial_run(view, node);
    let unverified = (skipped..).map_while(|index| node.finished.get(index));
    let (index, (ran, balance)) = unverified.enumerate().find(|&(index, entry)| serial.get(index) != Some(entry))?;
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
        let (skipped, serial) = serial_run(view, node);
        let next_logged = serial.get(node.finished.len() - skipped).map(|&(transaction, _)| transaction);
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
