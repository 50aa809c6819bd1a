//! What the Network picture draws for each role.

use super::transaction::account_name;
use super::*;
use crate::sim::{PartItem, PartStyle, ProcessParts};

pub(super) fn declare(parts: &mut ProcessParts, node: &Calvin, options: &Options) {
    parts.place(node.placement.replica.into());
    if node.placement.is_spare() {
        return;
    }
    let balance = PartItem::new(format!("{} = {}", account_name(node.placement.partition), node.balance));
    parts.gauge("", balance, (node.balance.into(), 0), None);

    // The log continues with the transactions that are waiting for the lock, for their epoch, or for their batch.
    let batched = node.batches.iter().flat_map(|batch| &batch.transactions);
    let waiting: Vec<&Transaction> = node.lock_queue.iter().chain(batched).chain(&node.collected).collect();
    parts.log("input log", node.finished.len() + waiting.len(), |index| {
        let item = match index.checked_sub(node.finished.len()) {
            Some(place) => waiting.get(place).map(|next| cell(next).style(PartStyle::Waiting).pending(true)),
            None => finished_cell(node, index, options),
        };
        item.unwrap_or_else(|| PartItem::new(""))
    });

    let blocker = node.lock_queue.first().and_then(|first| first.other_participant(node.placement.partition));
    if let Some(partition) = blocker {
        parts.fill(PartItem::new(format!("needs {}", account_name(partition))).style(PartStyle::Waiting));
    } else if !node.batches.is_empty() {
        parts.fill(PartItem::new("needs a batch").style(PartStyle::Waiting));
    }
}

/// Without fees, a transfer that left the balance unchanged was aborted.
fn finished_cell(node: &Calvin, index: usize, options: &Options) -> Option<PartItem> {
    let (transaction, after) = node.finished.get(index)?;
    let before = index.checked_sub(1).and_then(|earlier| node.finished.get(earlier)).map_or(OPENING_BALANCE, |it| it.1);
    Some(match transaction.request {
        _ if options.random_fee => cell(transaction),
        Request::Transfer(_) if before == *after => cell(transaction).under("aborted").style(PartStyle::Bad),
        _ => cell(transaction).under("done").style(PartStyle::Good),
    })
}

fn cell(transaction: &Transaction) -> PartItem {
    let text = match transaction.request {
        Request::Transfer(amount) => format!("move {amount}"),
        Request::Deposit(amount) => format!("add {amount}"),
        Request::CopyNext => "copy".to_owned(),
    };
    PartItem::new(text).under(transaction)
}
