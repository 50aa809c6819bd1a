//! What the Network picture draws for each role.

use super::client::Phase;
use super::*;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn account(parts: &mut ProcessParts, account: &Account, me: ProcessId) {
    // The last two committed balances come first, followed by the one that is waiting behind the lock.
    let committed = |(age, (commit, start)): (usize, (&Timestamp, &Timestamp))| {
        let style = if age == 0 { PartStyle::Good } else { PartStyle::Faint };
        Some(PartItem::new(account.data.get(start)?).under(format!("time {commit}")).style(style))
    };
    let mut balances: Vec<PartItem> = account.write.iter().rev().take(2).enumerate().filter_map(committed).collect();
    balances.reverse();
    let locked = account.lock.and_then(|start| account.data.get(&start));
    balances.extend(locked.map(|value| PartItem::new(value).under("locked").style(PartStyle::Waiting).pending(true)));
    parts.cells(if me == PRIMARY { "primary balance" } else { "secondary balance" }, balances);

    if account.lock.is_some() {
        parts.fill(PartItem::new("locked").style(PartStyle::Waiting).symbol(PartSymbol::Lock));
        if me != PRIMARY {
            parts.belief(PRIMARY, PartItem::new("primary decides").style(PartStyle::Waiting), Claim::Unjudged);
        }
    }
}

pub(super) fn client(parts: &mut ProcessParts, client: &Client) {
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
