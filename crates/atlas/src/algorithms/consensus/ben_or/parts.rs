//! What Network draws for a process: its value, and the reports and proposals of its round.

use super::*;
use crate::algorithms::replication::parts::{SLATE};
use crate::sim::{PartItem, PartSymbol, ProcessParts};

pub(super) fn declare(process: &BenOr, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    let round = process.round;
    parts.fill(match process.decided {
        Some(value) => PartItem::new(format!("decided {value}")).color(value).symbol(PartSymbol::Check),
        None => PartItem::new(format!("has {} in round {round}", process.value)).color(process.value),
    });

    let needs = u32::from(env.process_count).saturating_sub(options.failures as u32);
    let mut tally = |label: &'static str, values: Vec<Option<u32>>| {
        let pip = |value: &Option<u32>| match *value {
            Some(value) => PartItem::new(value).color(value),
            None => PartItem::new("?").color(SLATE),
        };
        let missing = (values.len()..usize::from(env.process_count)).map(|_| PartItem::new("").pending(true));
        parts.tally(label, values.iter().map(pip).chain(missing), needs);
    };
    if process.halted {
        return;
    }
    tally("reports", process.reports.get(&round).into_iter().flat_map(Map::values).copied().map(Some).collect());
    tally("proposals", process.proposals.get(&round).into_iter().flat_map(Map::values).copied().collect());
}
