//! What the Network picture draws for each role.

use super::client::Phase;
use super::*;
use crate::model::process_parts::MAX_CELLS;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn account(parts: &mut ProcessParts, account: &Account, me: ProcessId) {
    // The committed balances come first, followed by the one that is waiting behind the lock.
    let count = account.write.len();
    let newest: Vec<(&Timestamp, &Timestamp)> = account.write.iter().rev().take(MAX_CELLS).collect();
    let locked = account.lock.and_then(|start| account.data.get(&start));
    let cell = |index: usize| {
        let Some(age) = count.checked_sub(index + 1) else {
            return Some(PartItem::new(locked?).under("locked").style(PartStyle::Waiting).pending(true));
        };
        let (commit, start) = newest.get(age)?;
        let style = if age == 0 { PartStyle::Good } else { PartStyle::Faint };
        Some(PartItem::new(account.data.get(start)?).under(format!("time {commit}")).style(style))
    };
    parts.log("", count + usize::from(locked.is_some()), |index| cell(index).unwrap_or_else(|| PartItem::new("")));

    let role = if me == PRIMARY { "primary" } else { "secondary" };
    parts.fill(match account.lock {
        Some(_) => PartItem::new(format!("{role}, locked")).style(PartStyle::Waiting).symbol(PartSymbol::Lock),
        None => PartItem::new(format!("{role} account")),
    });
}

pub(super) fn client(parts: &mut ProcessParts, client: &Client) {
    if client.phase == Phase::Idle {
        parts.column("", "");
    } else {
        let read = |(account, balance)| PartItem::new(balance).under(format!("read at {account}"));
        parts.cells("", client.balances.iter().map(read));
    }
    let active = |text: String| PartItem::new(text).style(PartStyle::Active).symbol(PartSymbol::Play);
    let fill = match client.phase {
        Phase::Idle => return,
        _ if client.blocked_by.is_some() => PartItem::new("blocked by a lock").style(PartStyle::Waiting),
        Phase::Starting | Phase::Reading => active("reading".to_owned()),
        Phase::Locking(row) => active(format!("locking {row}")),
        Phase::AwaitingCommitTs | Phase::Committing(_) => active("committing".to_owned()),
    };
    parts.fill(fill);
}
