//! What Network draws for a replica: how far each of its newest blocks has come, and a leader’s votes.

use super::*;

use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(replica: &HotStuff, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    let view = replica.view;
    let voted = replica.voted.view();
    let led_view = match replica.part {
        ReplicaRole::Gone => return,
        ReplicaRole::Collecting | ReplicaRole::Leader => Some(view),
        ReplicaRole::Replica => {
            (voted > 0 && voted + 1 == view && options.leader(voted, env.process_count) == env.me).then_some(voted)
        }
    };
    parts.fill(match led_view {
        Some(led) if led < view => PartItem::new(format!("led view {led}")).symbol(PartSymbol::Flag),
        Some(led) => PartItem::new(format!("leads view {led}")).color(1).symbol(PartSymbol::Flag),
        None => PartItem::new(format!("in view {view}")),
    });

    let chain = &replica.tip().chain;
    let [committed, locked, certified] =
        [&replica.committed, &replica.locked, &replica.highest].map(|block| chain.common_len(&block.chain));
    let block = |index: usize| {
        let name =
            |entry: &block::Entry| entry.command.map_or(format!("#{}", entry.view), |value| format!("x={value}"));
        let item = PartItem::new(chain.get(index).map(name).unwrap_or_default());
        // The QC of a block also counts for its ancestors.
        let certificates = match certified.saturating_sub(index) {
            0 => "no QC".to_owned(),
            1 => "1 QC".to_owned(),
            count => format!("{count} QCs"),
        };
        if index + 1 < committed {
            item.style(PartStyle::Good).under("final")
        } else if index < committed {
            item.style(PartStyle::Good).under(certificates)
        } else if index < locked {
            item.style(PartStyle::Active).symbol(PartSymbol::Lock).under(certificates)
        } else if index < certified {
            item.under(certificates)
        } else {
            item.color(3).pending(true).under(certificates)
        }
    };
    parts.log("", chain.len(), block);
    if led_view.is_none() {
        parts.keep_room();
    } else {
        parts.column("", "votes");
    }
}
