//! What Network draws for a process: the values that it knows, with the smallest one in color.

use super::*;
use crate::algorithms::replication::parts::{value_color};
use crate::sim::{PartItem, PartSymbol, ProcessParts};

pub(super) fn declare(process: &FloodSet, parts: &mut ProcessParts, options: &Options) {
    let smallest = process.values.iter().next().copied();
    let rounds = options.failures + u32::from(!options.one_round_less);
    match (process.decided, smallest) {
        (Some(value), _) => {
            parts.fill(PartItem::new(format!("decided {value}")).color(value_color(value)).symbol(PartSymbol::Check));
        }
        (None, Some(value)) if process.round > 0 => {
            parts.fill(PartItem::new(format!("round {} of {rounds}", process.round)).color(value_color(value)));
        }
        _ => {}
    }

    let item = |value: &u32| {
        let item = PartItem::new(value);
        if Some(*value) == smallest { item.color(value_color(*value)).under("min") } else { item }
    };
    parts.cells("knows", process.values.iter().map(item));
}
